package io.coordination.lock;

import io.coordination.runtime.LogText;
import io.coordination.runtime.internal.Bounds;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options for acquiring and holding a lease. Immutable; the {@code with...} methods return a copy.
 *
 * @param lease how long the lease remains valid after the last successful renewal; default 30 s
 * @param waitAtMost how long to wait for the lease; zero to try once, or null for {@code retryInterval * maxRetries}
 * @param retryInterval the minimum delay between a waiter's attempts; default 100 ms
 * @param maxRetries multiplied by {@code retryInterval} to give the default wait; default 300
 * @param maximumHold the time after which the lease ends even if its holder is still running, unless
 *     {@code minimumHold} is longer; default 10 minutes
 * @param onLost what happens to the code running under the lease if the lease is lost; default {@link OnLost#REPORT}
 * @param renew whether the lease is renewed automatically; if not, it ends after {@code lease}; default true
 * @param minimumHold the minimum time the lock is held, even if the holder finishes or crashes earlier; with the peers
 *     store, it is kept for at most one lease duration after the holder has terminated; default zero
 * @param permits the maximum number of concurrent holders across all instances; from 1 to {@value #MAXIMUM_PERMITS},
 *     default 1
 * @param fenced whether the Spring Boot starter fences the database transactions under the lease, so that a holder that
 *     pauses past its lease cannot overwrite the work of the next one; default false
 */
public record LockOptions(
        Duration lease,
        @Nullable Duration waitAtMost,
        Duration retryInterval,
        int maxRetries,
        Duration maximumHold,
        OnLost onLost,
        boolean renew,
        Duration minimumHold,
        int permits,
        boolean fenced) {

    /** The maximum value of any duration option. */
    public static final Duration LONGEST = Duration.ofDays(365);

    /** The maximum number of permits. */
    public static final int MAXIMUM_PERMITS = 1_000;

    private static final Duration MIN_LEASE = Duration.ofMillis(1);

    private static final LockOptions DEFAULTS = new LockOptions(
            Duration.ofSeconds(30),
            null,
            Duration.ofMillis(100),
            300,
            Duration.ofMinutes(10),
            OnLost.REPORT,
            true,
            Duration.ZERO);

    public LockOptions {
        Bounds.requireBetween("lease", lease, MIN_LEASE, LONGEST);
        Bounds.requirePositive("retryInterval", retryInterval, LONGEST);
        Bounds.requirePositive("maximumHold", maximumHold, LONGEST);
        Objects.requireNonNull(onLost, "onLost");
        if (waitAtMost != null && waitAtMost.isNegative()) {
            throw new IllegalArgumentException("waitAtMost must not be negative, but was " + LogText.of(waitAtMost)
                    + ". Zero tries once; null means retryInterval times maxRetries.");
        } else if (waitAtMost != null) {
            Bounds.requireBetween("waitAtMost", waitAtMost, Duration.ZERO, LONGEST);
        }
        Bounds.requireBetween("minimumHold", minimumHold, Duration.ZERO, LONGEST);
        Bounds.requireNotNegative("maxRetries", maxRetries);
        Bounds.requireBetween("permits", permits, 1, MAXIMUM_PERMITS);
    }

    /** Creates options without fencing. */
    public LockOptions(
            Duration lease,
            @Nullable Duration waitAtMost,
            Duration retryInterval,
            int maxRetries,
            Duration maximumHold,
            OnLost onLost,
            boolean renew,
            Duration minimumHold,
            int permits) {
        this(lease, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, renew, minimumHold, permits, false);
    }

    /** Creates options with one permit and without fencing. */
    public LockOptions(
            Duration lease,
            @Nullable Duration waitAtMost,
            Duration retryInterval,
            int maxRetries,
            Duration maximumHold,
            OnLost onLost,
            boolean renew,
            Duration minimumHold) {
        this(lease, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, renew, minimumHold, 1);
    }

    /**
     * {@return the fixed defaults: lease 30 s, renewed; wait 30 s; hold at most 10 minutes; report a loss; not fenced}
     * No property changes them, not even {@code coordination.defaults}. To change one of the configured options, start
     * from {@link DistributedLockManager#optionsFor}.
     */
    public static LockOptions defaults() {
        return DEFAULTS;
    }

    public LockOptions withLease(Duration value) {
        return new LockOptions(
                value, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, renew, minimumHold, permits, fenced);
    }

    public LockOptions withWaitAtMost(@Nullable Duration value) {
        return new LockOptions(
                lease, value, retryInterval, maxRetries, maximumHold, onLost, renew, minimumHold, permits, fenced);
    }

    public LockOptions withRetryInterval(Duration value) {
        return new LockOptions(
                lease, waitAtMost, value, maxRetries, maximumHold, onLost, renew, minimumHold, permits, fenced);
    }

    /**
     * {@return a copy with the given number of retries} They replace the configured {@code waitAtMost} of the lock, but
     * not a different one.
     */
    public LockOptions withMaxRetries(int value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, value, maximumHold, onLost, renew, minimumHold, permits, fenced);
    }

    public LockOptions withMaximumHold(Duration value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, maxRetries, value, onLost, renew, minimumHold, permits, fenced);
    }

    public LockOptions withOnLost(OnLost value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, maxRetries, maximumHold, value, renew, minimumHold, permits, fenced);
    }

    public LockOptions withRenew(boolean value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, value, minimumHold, permits, fenced);
    }

    public LockOptions withMinimumHold(Duration value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, renew, value, permits, fenced);
    }

    public LockOptions withPermits(int value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, renew, minimumHold, value, fenced);
    }

    public LockOptions withFenced(boolean value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, renew, minimumHold, permits, value);
    }

    /** Drops a wait that only stems from the configuration, if the caller has chosen a number of retries. */
    LockOptions preferringOwnRetries(LockOptions configured) {
        boolean hasOwnRetries = maxRetries != configured.maxRetries && maxRetries != DEFAULTS.maxRetries;
        return hasOwnRetries && Objects.equals(waitAtMost, configured.waitAtMost) ? withWaitAtMost(null) : this;
    }

    /** Whether these options have kept the lease of the fixed defaults, although another one is configured. */
    // Compares by identity, because an equal duration was chosen on purpose
    boolean ignores(LockOptions configured) {
        return lease == DEFAULTS.lease && !lease.equals(configured.lease);
    }

    /** Returns the maximum time for which a lease is held while its holder is still running. */
    Duration effectiveMaximumHold() {
        return minimumHold.compareTo(maximumHold) > 0 ? minimumHold : maximumHold;
    }

    /** Returns the wait in nanoseconds, from either {@code waitAtMost} or the retry settings. */
    long waitNanos() {
        if (waitAtMost != null) {
            return waitAtMost.toNanos();
        }
        return Math.min(
                LONGEST.toNanos(), Math.multiplyExact(retryInterval.toNanos() / 1_000, (long) maxRetries) * 1_000);
    }
}
