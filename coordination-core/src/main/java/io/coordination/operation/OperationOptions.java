package io.coordination.operation;

import io.coordination.runtime.internal.Bounds;
import io.coordination.runtime.internal.ExponentialBackoff;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Options for running an operation. Immutable; {@code with...} methods return a copy. If several time limits apply to
 * an operation, the earliest one wins.
 *
 * @param priority default {@link Priority#MEDIUM}
 * @param timeout how long the body may run, measured from the moment the operation starts; null for no limit; default
 *     30 s
 * @param queueTimeout how long the operation may wait for its turn, including the wait for dependencies; null, the
 *     default, for no limit
 * @param deadline the time allowed from submission to the end of the body; null, the default, for no limit. A nested
 *     operation is also limited by the remaining time of the outer operation.
 * @param interrupt whether a body that must stop is interrupted, in addition to being signaled through its context;
 *     default true
 * @param cancelGrace how long a body that was asked to stop may take to exit before it is considered abandoned; default
 *     5 s
 * @param onAbandoned what happens to the execution slot of an abandoned operation; default {@link OnAbandoned#HOLD}
 * @param retries how many times a body that threw is retried, in the same execution slot and before anything is rolled
 *     back; default 0
 * @param retryBackoff the delay before the first retry, doubled for each further retry; default 100 ms
 * @param rollbackTimeout how long one rollback may take, including all its attempts; default 30 s
 * @param rollbackAttempts the total number of attempts for a rollback that throws; default 3
 * @param whenDuplicate what happens if an unfinished operation has the same id; default {@link WhenDuplicate#REJECT}
 */
public record OperationOptions(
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

    /** The maximum duration that any option accepts. */
    public static final Duration LONGEST = Duration.ofDays(365);

    private static final int MAX_ATTEMPTS = 1_000;
    private static final int MAX_DOUBLINGS = 20;

    private static final OperationOptions DEFAULTS = new OperationOptions(
            Priority.MEDIUM,
            Duration.ofSeconds(30),
            null,
            null,
            true,
            Duration.ofSeconds(5),
            OnAbandoned.HOLD,
            0,
            Duration.ofMillis(100),
            Duration.ofSeconds(30),
            3,
            WhenDuplicate.REJECT);

    public OperationOptions {
        Objects.requireNonNull(priority, "priority");
        Objects.requireNonNull(onAbandoned, "onAbandoned");
        Objects.requireNonNull(whenDuplicate, "whenDuplicate");
        requirePositiveIfSet("timeout", timeout);
        requirePositiveIfSet("queueTimeout", queueTimeout);
        requirePositiveIfSet("deadline", deadline);
        Bounds.requireBetween("cancelGrace", cancelGrace, Duration.ZERO, LONGEST);
        Bounds.requireBetween("retryBackoff", retryBackoff, Duration.ZERO, LONGEST);
        Bounds.requirePositive("rollbackTimeout", rollbackTimeout, LONGEST);
        Bounds.requireBetween("retries", retries, 0, MAX_ATTEMPTS);
        Bounds.requireBetween("rollbackAttempts", rollbackAttempts, 1, MAX_ATTEMPTS);
    }

    /** {@return the defaults: medium priority, a timeout of 30 s for the body, and no queue timeout} No property changes them. To change one of the configured options, start from {@link AtomicOperationExecutor#optionsFor}. */
    public static OperationOptions defaults() {
        return DEFAULTS;
    }

    /** {@return a copy with the given {@link #priority()}} */
    public OperationOptions withPriority(Priority value) {
        return copyWith(draft -> draft.priority = value);
    }

    /** {@return a copy with the given {@link #timeout()}} */
    public OperationOptions withTimeout(@Nullable Duration value) {
        return copyWith(draft -> draft.timeout = value);
    }

    /** {@return a copy with the given {@link #queueTimeout()}} */
    public OperationOptions withQueueTimeout(@Nullable Duration value) {
        return copyWith(draft -> draft.queueTimeout = value);
    }

    /** {@return a copy with the given {@link #deadline()}} */
    public OperationOptions withDeadline(@Nullable Duration value) {
        return copyWith(draft -> draft.deadline = value);
    }

    /** {@return a copy with the given {@link #interrupt()} setting} */
    public OperationOptions withInterrupt(boolean value) {
        return copyWith(draft -> draft.interrupt = value);
    }

    /** {@return a copy with the given {@link #cancelGrace()}} */
    public OperationOptions withCancelGrace(Duration value) {
        return copyWith(draft -> draft.cancelGrace = value);
    }

    /** {@return a copy with the given {@link #onAbandoned()} policy} */
    public OperationOptions withOnAbandoned(OnAbandoned value) {
        return copyWith(draft -> draft.onAbandoned = value);
    }

    /** {@return a copy with the given {@link #retries()} (0 for none) and {@link #retryBackoff()}} */
    public OperationOptions withRetries(int value, Duration backoff) {
        return copyWith(draft -> {
            draft.retries = value;
            draft.retryBackoff = backoff;
        });
    }

    /** {@return a copy with the given {@link #rollbackTimeout()}} */
    public OperationOptions withRollbackTimeout(Duration value) {
        return copyWith(draft -> draft.rollbackTimeout = value);
    }

    /** {@return a copy with the given {@link #rollbackAttempts()}} */
    public OperationOptions withRollbackAttempts(int value) {
        return copyWith(draft -> draft.rollbackAttempts = value);
    }

    /** {@return a copy with the given {@link #whenDuplicate()} policy} */
    public OperationOptions withWhenDuplicate(WhenDuplicate value) {
        return copyWith(draft -> draft.whenDuplicate = value);
    }

    /** Whether these options stem from the fixed defaults, and have kept a timeout that is configured otherwise. */
    // Compares by identity, because an equal duration was chosen on purpose
    boolean ignores(OperationOptions configured) {
        return cancelGrace == DEFAULTS.cancelGrace
                && configured.cancelGrace != cancelGrace
                && ((queueTimeout == null && configured.queueTimeout != null)
                        || (timeout == DEFAULTS.timeout && !Objects.equals(timeout, configured.timeout)));
    }

    private OperationOptions copyWith(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return draft.build();
    }

    /** Returns the delay after the given number of failed attempts. */
    long backoffNanos(int attempts) {
        return ExponentialBackoff.delay(retryBackoff, Math.min(attempts - 1, MAX_DOUBLINGS), LONGEST)
                .toNanos();
    }

    private static void requirePositiveIfSet(String option, @Nullable Duration value) {
        if (value != null) {
            Bounds.requirePositive(option, value, LONGEST);
        }
    }

    /** A mutable copy of these options. */
    private final class Draft {

        private Priority priority = OperationOptions.this.priority;
        private @Nullable Duration timeout = OperationOptions.this.timeout;
        private @Nullable Duration queueTimeout = OperationOptions.this.queueTimeout;
        private @Nullable Duration deadline = OperationOptions.this.deadline;
        private boolean interrupt = OperationOptions.this.interrupt;
        private Duration cancelGrace = OperationOptions.this.cancelGrace;
        private OnAbandoned onAbandoned = OperationOptions.this.onAbandoned;
        private int retries = OperationOptions.this.retries;
        private Duration retryBackoff = OperationOptions.this.retryBackoff;
        private Duration rollbackTimeout = OperationOptions.this.rollbackTimeout;
        private int rollbackAttempts = OperationOptions.this.rollbackAttempts;
        private WhenDuplicate whenDuplicate = OperationOptions.this.whenDuplicate;

        OperationOptions build() {
            return new OperationOptions(
                    priority,
                    timeout,
                    queueTimeout,
                    deadline,
                    interrupt,
                    cancelGrace,
                    onAbandoned,
                    retries,
                    retryBackoff,
                    rollbackTimeout,
                    rollbackAttempts,
                    whenDuplicate);
        }
    }
}
