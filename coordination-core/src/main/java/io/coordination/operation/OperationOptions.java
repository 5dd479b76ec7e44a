package io.coordination.operation;

import io.coordination.Internal;
import io.coordination.runtime.internal.Bounds;
import io.coordination.runtime.internal.ExponentialBackoff;
import io.coordination.runtime.internal.OptionValues;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options for running an operation. Immutable; {@code with...} methods return a copy. An option that was not set takes
 * the value that is configured for the executor. If several time limits apply to an operation, the earliest one wins.
 */
public final class OperationOptions {

    /** The maximum duration that any option accepts. */
    public static final Duration LONGEST = Duration.ofDays(365);

    private static final int MAX_ATTEMPTS = 1_000;
    private static final int MAX_DOUBLINGS = 20;

    private static final OperationOptions DEFAULTS = new OperationOptions(new OperationOptions(
                    Priority.MEDIUM,
                    Duration.ofSeconds(30),
                    Duration.ofSeconds(30),
                    null,
                    true,
                    Duration.ofSeconds(5),
                    OnAbandoned.HOLD,
                    0,
                    Duration.ofMillis(100),
                    Duration.ofSeconds(30),
                    3,
                    WhenDuplicate.REJECT)
            .values.asDefaults());

    private enum Option {
        PRIORITY,
        TIMEOUT,
        QUEUE_TIMEOUT,
        DEADLINE,
        INTERRUPT,
        CANCEL_GRACE,
        ON_ABANDONED,
        RETRIES,
        RETRY_BACKOFF,
        ROLLBACK_TIMEOUT,
        ROLLBACK_ATTEMPTS,
        WHEN_DUPLICATE
    }

    private final OptionValues<Option> values;

    /** Creates options that set every value, so that no configured value applies. */
    public OperationOptions(
            Priority priority,
            @Nullable Duration timeout,
            @Nullable Duration queueTimeout,
            @Nullable Duration deadline,
            boolean interrupt,
            Duration cancelGrace,
            OnAbandoned onAbandoned,
            int retries,
            Duration retryBackoff,
            Duration rollbackTimeout,
            int rollbackAttempts,
            WhenDuplicate whenDuplicate) {
        this(OptionValues.empty(Option.class)
                .with(Option.PRIORITY, priority)
                .with(Option.TIMEOUT, timeout)
                .with(Option.QUEUE_TIMEOUT, queueTimeout)
                .with(Option.DEADLINE, deadline)
                .with(Option.INTERRUPT, interrupt)
                .with(Option.CANCEL_GRACE, cancelGrace)
                .with(Option.ON_ABANDONED, onAbandoned)
                .with(Option.RETRIES, retries)
                .with(Option.RETRY_BACKOFF, retryBackoff)
                .with(Option.ROLLBACK_TIMEOUT, rollbackTimeout)
                .with(Option.ROLLBACK_ATTEMPTS, rollbackAttempts)
                .with(Option.WHEN_DUPLICATE, whenDuplicate));
    }

    private OperationOptions(OptionValues<Option> values) {
        this.values = values;
        Objects.requireNonNull(priority());
        Objects.requireNonNull(onAbandoned());
        Objects.requireNonNull(whenDuplicate());
        requirePositiveIfSet("timeout", timeout());
        requirePositiveIfSet("queueTimeout", queueTimeout());
        requirePositiveIfSet("deadline", deadline());
        Bounds.requireBetween("cancelGrace", cancelGrace(), Duration.ZERO, LONGEST);
        Bounds.requireBetween("retryBackoff", retryBackoff(), Duration.ZERO, LONGEST);
        Bounds.requirePositive("rollbackTimeout", rollbackTimeout(), LONGEST);
        Bounds.requireBetween("retries", retries(), 0, MAX_ATTEMPTS);
        Bounds.requireBetween("rollbackAttempts", rollbackAttempts(), 1, MAX_ATTEMPTS);
    }

    /**
     * {@return options of which none is set} An executor replaces their values by the configured ones, which
     * {@link AtomicOperationExecutor#defaultOptions} returns.
     */
    public static OperationOptions defaults() {
        return DEFAULTS;
    }

    /** {@return the priority in the queue} Default {@link Priority#MEDIUM}. */
    public Priority priority() {
        return (Priority) get(Option.PRIORITY);
    }

    /** {@return how long the body may run after the operation has started, or null for no limit} Default 30 s. */
    public @Nullable Duration timeout() {
        return (Duration) values.get(Option.TIMEOUT);
    }

    /**
     * {@return how long the operation may wait for its turn and its dependencies, or null for no limit} Default 30 s.
     */
    public @Nullable Duration queueTimeout() {
        return (Duration) values.get(Option.QUEUE_TIMEOUT);
    }

    /**
     * {@return the time allowed from submission to the end of the body} Null, the default, sets no limit. A nested
     * operation is also limited by the remaining time of the outer operation.
     */
    public @Nullable Duration deadline() {
        return (Duration) values.get(Option.DEADLINE);
    }

    /**
     * {@return whether a body that must stop is interrupted, in addition to being signaled through its context}
     * Default true.
     */
    public boolean interrupt() {
        return (boolean) get(Option.INTERRUPT);
    }

    /**
     * {@return how long a body that was asked to stop may take to exit before it is considered abandoned} Default 5 s.
     */
    public Duration cancelGrace() {
        return (Duration) get(Option.CANCEL_GRACE);
    }

    /** {@return what happens to the execution slot of an abandoned operation} Default {@link OnAbandoned#HOLD}. */
    public OnAbandoned onAbandoned() {
        return (OnAbandoned) get(Option.ON_ABANDONED);
    }

    /**
     * {@return how many times a body that threw is retried, in the same execution slot and before anything is rolled
     * back} Default 0.
     */
    public int retries() {
        return (int) get(Option.RETRIES);
    }

    /** {@return the delay before the first retry, which is doubled for each further retry} Default 100 ms. */
    public Duration retryBackoff() {
        return (Duration) get(Option.RETRY_BACKOFF);
    }

    /** {@return how long one rollback may take, including all its attempts} Default 30 s. */
    public Duration rollbackTimeout() {
        return (Duration) get(Option.ROLLBACK_TIMEOUT);
    }

    /** {@return the total number of attempts for a rollback that throws} Default 3. */
    public int rollbackAttempts() {
        return (int) get(Option.ROLLBACK_ATTEMPTS);
    }

    /** {@return what happens if an unfinished operation has the same id} Default {@link WhenDuplicate#REJECT}. */
    public WhenDuplicate whenDuplicate() {
        return (WhenDuplicate) get(Option.WHEN_DUPLICATE);
    }

    public OperationOptions withPriority(Priority value) {
        return new OperationOptions(values.with(Option.PRIORITY, value));
    }

    public OperationOptions withTimeout(@Nullable Duration value) {
        return new OperationOptions(values.with(Option.TIMEOUT, value));
    }

    public OperationOptions withQueueTimeout(@Nullable Duration value) {
        return new OperationOptions(values.with(Option.QUEUE_TIMEOUT, value));
    }

    public OperationOptions withDeadline(@Nullable Duration value) {
        return new OperationOptions(values.with(Option.DEADLINE, value));
    }

    public OperationOptions withInterrupt(boolean value) {
        return new OperationOptions(values.with(Option.INTERRUPT, value));
    }

    public OperationOptions withCancelGrace(Duration value) {
        return new OperationOptions(values.with(Option.CANCEL_GRACE, value));
    }

    public OperationOptions withOnAbandoned(OnAbandoned value) {
        return new OperationOptions(values.with(Option.ON_ABANDONED, value));
    }

    /** {@return a copy with the given {@link #retries()} (0 for none) and {@link #retryBackoff()}} */
    public OperationOptions withRetries(int value, Duration backoff) {
        return new OperationOptions(values.with(Option.RETRIES, value).with(Option.RETRY_BACKOFF, backoff));
    }

    public OperationOptions withRollbackTimeout(Duration value) {
        return new OperationOptions(values.with(Option.ROLLBACK_TIMEOUT, value));
    }

    public OperationOptions withRollbackAttempts(int value) {
        return new OperationOptions(values.with(Option.ROLLBACK_ATTEMPTS, value));
    }

    public OperationOptions withWhenDuplicate(WhenDuplicate value) {
        return new OperationOptions(values.with(Option.WHEN_DUPLICATE, value));
    }

    /**
     * {@return the options that were set here, and the values of {@code fallback} for all others}
     *
     * @hidden
     */
    @Internal
    public OperationOptions orElse(OperationOptions fallback) {
        return values.isComplete() ? this : new OperationOptions(values.orElse(fallback.values));
    }

    /**
     * {@return these values as configured ones, which no other configuration replaces}
     *
     * @hidden
     */
    @Internal
    public OperationOptions asConfigured() {
        return new OperationOptions(values.asConfigured());
    }

    /** Returns the delay after the given number of failed attempts. */
    long backoffNanos(int attempts) {
        return ExponentialBackoff.delay(retryBackoff(), Math.min(attempts - 1, MAX_DOUBLINGS), LONGEST)
                .toNanos();
    }

    private static void requirePositiveIfSet(String option, @Nullable Duration value) {
        if (value != null) {
            Bounds.requirePositive(option, value, LONGEST);
        }
    }

    private Object get(Option option) {
        return Objects.requireNonNull(values.get(option), option.name());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OperationOptions that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return "OperationOptions" + values;
    }
}
