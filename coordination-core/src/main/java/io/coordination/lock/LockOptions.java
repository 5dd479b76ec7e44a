package io.coordination.lock;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How to take and hold a lease. Immutable; {@code with...} methods return a copy.
 *
 * @param lease how long the lease outlives its holder's last successful renewal; default 30 s
 * @param waitAtMost how long to wait for it, zero to try once; null for {@code retryInterval * maxRetries}
 * @param retryInterval the least pause between two attempts of a waiter; default 100 ms
 * @param maxRetries with {@code retryInterval} the default wait; default 300
 * @param maximumHold when a lease ends although its holder goes on, if {@code minimumHold} is not longer; default 10 minutes
 * @param onLost what the loss of the lease does to the body under it; default {@link OnLost#REPORT}
 * @param renew whether the lease renews itself; if not, it ends after {@code lease}; default true
 * @param minimumHold for how long others are kept out at least, even if the holder finishes or crashes before; voters keep it for at most
 *     one lease after the holder has ended; default zero
 * @param permits how many callers may hold the resource at once, on all instances together; from 1 to {@value #MAXIMUM_PERMITS}, default 1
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
        int permits) {

    /** The longest duration that any option takes. */
    public static final Duration LONGEST = Duration.ofDays(365);

    /** The largest number of permits. */
    public static final int MAXIMUM_PERMITS = 1_000;

    private static final Duration SHORTEST_LEASE = Duration.ofMillis(1);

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
        requirePositive("lease", lease);
        if (lease.compareTo(SHORTEST_LEASE) < 0) {
            throw new IllegalArgumentException("lease is at least 1 ms, but was " + lease + ".");
        }
        requirePositive("retryInterval", retryInterval);
        requirePositive("maximumHold", maximumHold);
        Objects.requireNonNull(onLost, "onLost");
        if (waitAtMost != null) {
            requireAtMostLongest("waitAtMost", waitAtMost);
            if (waitAtMost.isNegative()) {
                throw new IllegalArgumentException("waitAtMost is not negative, but was " + waitAtMost
                        + ". Zero tries once; null means retryInterval times maxRetries.");
            }
        }
        requireAtMostLongest("minimumHold", minimumHold);
        if (minimumHold.isNegative()) {
            throw new IllegalArgumentException("minimumHold is not negative, but was " + minimumHold + ".");
        }
        if (maxRetries < 0) {
            throw new IllegalArgumentException("maxRetries is not negative, but was " + maxRetries + ".");
        }
        if (permits < 1 || permits > MAXIMUM_PERMITS) {
            throw new IllegalArgumentException(
                    "permits must be from 1 to " + MAXIMUM_PERMITS + ", but was " + permits + ".");
        }
    }

    /** Creates options with one permit. */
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

    /** {@return the defaults: lease 30 s, renewed; wait 30 s; hold at most 10 minutes; report a loss} */
    public static LockOptions defaults() {
        return DEFAULTS;
    }

    public LockOptions withLease(Duration value) {
        return new LockOptions(
                value, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, renew, minimumHold, permits);
    }

    public LockOptions withWaitAtMost(@Nullable Duration value) {
        return new LockOptions(
                lease, value, retryInterval, maxRetries, maximumHold, onLost, renew, minimumHold, permits);
    }

    public LockOptions withRetryInterval(Duration value) {
        return new LockOptions(lease, waitAtMost, value, maxRetries, maximumHold, onLost, renew, minimumHold, permits);
    }

    public LockOptions withMaxRetries(int value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, value, maximumHold, onLost, renew, minimumHold, permits);
    }

    public LockOptions withMaximumHold(Duration value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, maxRetries, value, onLost, renew, minimumHold, permits);
    }

    public LockOptions withOnLost(OnLost value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, maxRetries, maximumHold, value, renew, minimumHold, permits);
    }

    public LockOptions withRenew(boolean value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, value, minimumHold, permits);
    }

    public LockOptions withMinimumHold(Duration value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, renew, value, permits);
    }

    public LockOptions withPermits(int value) {
        return new LockOptions(
                lease, waitAtMost, retryInterval, maxRetries, maximumHold, onLost, renew, minimumHold, value);
    }

    /** The longest time for which a lease is held, if its holder goes on. */
    Duration longestHold() {
        return minimumHold.compareTo(maximumHold) > 0 ? minimumHold : maximumHold;
    }

    /** The wait in nanoseconds, whichever way it is given. */
    long waitNanos() {
        if (waitAtMost != null) {
            return waitAtMost.toNanos();
        }
        return Math.min(
                LONGEST.toNanos(), Math.multiplyExact(retryInterval.toNanos() / 1_000, (long) maxRetries) * 1_000);
    }

    private static void requirePositive(String what, Duration value) {
        requireAtMostLongest(what, value);
        if (value.isNegative() || value.isZero()) {
            throw new IllegalArgumentException(what + " is longer than zero, but was " + value + ".");
        }
    }

    private static void requireAtMostLongest(String what, Duration value) {
        Objects.requireNonNull(value, what);
        if (value.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(what + " is at most 365 days, but was " + value + ".");
        }
    }
}
