package io.coordination.lock;

import io.coordination.Internal;
import io.coordination.runtime.LogText;
import io.coordination.runtime.internal.Bounds;
import io.coordination.runtime.internal.OptionValues;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options for acquiring and holding a lease. Immutable; the {@code with...} methods return a copy. An option that was
 * not set takes the value that is configured for the lock.
 */
public final class LockOptions {

    /** The maximum value of any duration option. */
    public static final Duration LONGEST = Duration.ofDays(365);

    /** The maximum number of permits. */
    public static final int MAXIMUM_PERMITS = 1_000;

    private static final Duration MIN_LEASE = Duration.ofMillis(1);

    private static final LockOptions DEFAULTS = new LockOptions(new LockOptions(
                    Duration.ofSeconds(10),
                    null,
                    Duration.ofMillis(100),
                    300,
                    Duration.ofMinutes(10),
                    OnLost.REPORT,
                    true,
                    Duration.ZERO,
                    1,
                    true)
            .values.asDefaults());

    private enum Option {
        LEASE,
        WAIT_AT_MOST,
        RETRY_INTERVAL,
        MAX_RETRIES,
        MAXIMUM_HOLD,
        ON_LOST,
        RENEW,
        MINIMUM_HOLD,
        PERMITS,
        FENCED,
        USE
    }

    private final OptionValues<Option> values;

    /** Creates options that set every value, so that no configured value applies. */
    public LockOptions(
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
        this(OptionValues.empty(Option.class)
                .with(Option.LEASE, lease)
                .with(Option.WAIT_AT_MOST, waitAtMost)
                .with(Option.RETRY_INTERVAL, retryInterval)
                .with(Option.MAX_RETRIES, maxRetries)
                .with(Option.MAXIMUM_HOLD, maximumHold)
                .with(Option.ON_LOST, onLost)
                .with(Option.RENEW, renew)
                .with(Option.MINIMUM_HOLD, minimumHold)
                .with(Option.PERMITS, permits)
                .with(Option.FENCED, fenced));
    }

    private LockOptions(OptionValues<Option> values) {
        this.values = values;
        Bounds.requireBetween("lease", lease(), MIN_LEASE, LONGEST);
        Bounds.requirePositive("retryInterval", retryInterval(), LONGEST);
        Bounds.requirePositive("maximumHold", maximumHold(), LONGEST);
        Objects.requireNonNull(onLost());
        Duration waitAtMost = waitAtMost();
        if (waitAtMost != null && waitAtMost.isNegative()) {
            throw new IllegalArgumentException("waitAtMost must not be negative, but was " + LogText.of(waitAtMost)
                    + ". Zero tries once; null means retryInterval times maxRetries.");
        } else if (waitAtMost != null) {
            Bounds.requireBetween("waitAtMost", waitAtMost, Duration.ZERO, LONGEST);
        }
        Bounds.requireBetween("minimumHold", minimumHold(), Duration.ZERO, LONGEST);
        Bounds.requireNotNegative("maxRetries", maxRetries());
        Bounds.requireBetween("permits", permits(), 1, MAXIMUM_PERMITS);
    }

    /**
     * {@return options of which none is set} A lock manager replaces their values by the configured ones, which
     * {@link DistributedLockManager#optionsFor} returns.
     */
    public static LockOptions defaults() {
        return DEFAULTS;
    }

    /** {@return how long the lease remains valid after the last successful renewal} Default 10 s. */
    public Duration lease() {
        return (Duration) get(Option.LEASE);
    }

    /**
     * {@return how long to wait for the lease} Zero tries once. Null, the default, stands for {@code retryInterval *
     * maxRetries}.
     */
    public @Nullable Duration waitAtMost() {
        return (Duration) values.get(Option.WAIT_AT_MOST);
    }

    /** {@return the minimum delay between a waiter's attempts} Default 100 ms. */
    public Duration retryInterval() {
        return (Duration) get(Option.RETRY_INTERVAL);
    }

    /** {@return the number of retry intervals to wait if there is no {@link #waitAtMost()}} Default 300. */
    public int maxRetries() {
        return (int) get(Option.MAX_RETRIES);
    }

    /**
     * {@return the time after which the lease ends even if its holder is still running} A longer {@link
     * #minimumHold()} takes precedence. Default 10 minutes.
     */
    public Duration maximumHold() {
        return (Duration) get(Option.MAXIMUM_HOLD);
    }

    /** {@return what happens to the code under the lease if the lease is lost} Default {@link OnLost#REPORT}. */
    public OnLost onLost() {
        return (OnLost) get(Option.ON_LOST);
    }

    /**
     * {@return whether the lease is renewed automatically} If not, it ends after {@link #lease()}. Default true.
     */
    public boolean renew() {
        return (boolean) get(Option.RENEW);
    }

    /**
     * {@return the minimum time the lock is held, even if the holder finishes or crashes earlier} With the peers
     * store, it is kept for at most one lease duration after the holder has terminated. Default zero.
     */
    public Duration minimumHold() {
        return (Duration) get(Option.MINIMUM_HOLD);
    }

    /**
     * {@return the maximum number of concurrent holders across all instances} From 1, the default, to {@value
     * #MAXIMUM_PERMITS}.
     */
    public int permits() {
        return (int) get(Option.PERMITS);
    }

    /**
     * {@return whether the Spring Boot starter fences the database transactions under the lease} A holder that pauses
     * past its lease then cannot overwrite the work of the next one. Default true.
     */
    public boolean fenced() {
        return (boolean) get(Option.FENCED);
    }

    public LockOptions withLease(Duration value) {
        return new LockOptions(values.with(Option.LEASE, value));
    }

    public LockOptions withWaitAtMost(@Nullable Duration value) {
        return new LockOptions(values.with(Option.WAIT_AT_MOST, value));
    }

    public LockOptions withRetryInterval(Duration value) {
        return new LockOptions(values.with(Option.RETRY_INTERVAL, value));
    }

    /** {@return a copy with the given number of retries} They replace a {@code waitAtMost} that is only configured. */
    public LockOptions withMaxRetries(int value) {
        OptionValues<Option> changed = values.with(Option.MAX_RETRIES, value);
        return new LockOptions(values.isSet(Option.WAIT_AT_MOST) ? changed : changed.with(Option.WAIT_AT_MOST, null));
    }

    public LockOptions withMaximumHold(Duration value) {
        return new LockOptions(values.with(Option.MAXIMUM_HOLD, value));
    }

    public LockOptions withOnLost(OnLost value) {
        return new LockOptions(values.with(Option.ON_LOST, value));
    }

    public LockOptions withRenew(boolean value) {
        return new LockOptions(values.with(Option.RENEW, value));
    }

    public LockOptions withMinimumHold(Duration value) {
        return new LockOptions(values.with(Option.MINIMUM_HOLD, value));
    }

    public LockOptions withPermits(int value) {
        return new LockOptions(values.with(Option.PERMITS, value));
    }

    public LockOptions withFenced(boolean value) {
        return new LockOptions(values.with(Option.FENCED, value));
    }

    /**
     * {@return the options that were set here, and the values of {@code fallback} for all others}
     *
     * @hidden
     */
    @Internal
    public LockOptions orElse(LockOptions fallback) {
        return values.isComplete() ? this : new LockOptions(values.orElse(fallback.values));
    }

    /**
     * {@return these values as configured ones, which no other configuration replaces}
     *
     * @hidden
     */
    @Internal
    public LockOptions asConfigured() {
        return new LockOptions(values.asConfigured());
    }

    /**
     * {@return the options of the starter's own locks} They ignore the configuration, and are not fenced.
     *
     * @hidden
     */
    @Internal
    public static LockOptions builtIn() {
        return DEFAULTS.withFenced(false).asConfigured();
    }

    /**
     * {@return a copy that tells the manager's listeners how the lease is used}
     *
     * @hidden
     */
    @Internal
    public LockOptions withUse(Object value) {
        return new LockOptions(values.with(Option.USE, value));
    }

    @Nullable
    Object use() {
        return values.get(Option.USE);
    }

    /** Returns the maximum time for which a lease is held while its holder is still running. */
    Duration effectiveMaximumHold() {
        return minimumHold().compareTo(maximumHold()) > 0 ? minimumHold() : maximumHold();
    }

    /** Returns the wait in nanoseconds, from either {@code waitAtMost} or the retry settings. */
    long waitNanos() {
        Duration waitAtMost = waitAtMost();
        if (waitAtMost != null) {
            return waitAtMost.toNanos();
        }
        return Math.min(
                LONGEST.toNanos(), Math.multiplyExact(retryInterval().toNanos() / 1_000, (long) maxRetries()) * 1_000);
    }

    private Object get(Option option) {
        return Objects.requireNonNull(values.get(option), option.name());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LockOptions that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return "LockOptions" + values;
    }
}
