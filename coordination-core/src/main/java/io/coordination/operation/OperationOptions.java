package io.coordination.operation;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How an operation is run. Immutable; {@code with...} methods return a copy. If several times limit an operation, the
 * earliest counts.
 *
 * @param priority default {@link Priority#MEDIUM}
 * @param timeout how long the body may take, from its turn; null for no limit; default 30 s
 * @param queueTimeout how long the turn may take to come, dependencies included; null, the default, for no limit
 * @param deadline how long everything up to the end of the body may take, from the submission; null, the default, for no limit.
 *     One that runs within another has no more time than that one has left.
 * @param interrupt whether a body that is to end is interrupted, beside being told by its context; default true
 * @param cancelGrace how long such a body may take to leave before it counts as abandoned; default 5 s
 * @param onAbandoned what then happens to its turn; default {@link OnAbandoned#HOLD}
 * @param retries how often a body that threw is tried again, in the same turn and before anything is undone; default 0
 * @param retryBackoff the pause before the first retry, doubled before each further one; default 100 ms
 * @param rollbackTimeout how long one rollback may take, with all its attempts; default 30 s
 * @param rollbackAttempts how often a rollback that throws is tried in all; default 3
 * @param whenDuplicate what happens if the id is that of an operation that is not over; default {@link WhenDuplicate#REJECT}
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

    /** The longest duration that any option takes. */
    public static final Duration LONGEST = Duration.ofDays(365);

    private static final int MOST_ATTEMPTS = 1_000;
    private static final int MOST_DOUBLINGS = 20;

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
        requirePositive("timeout", timeout);
        requirePositive("queueTimeout", queueTimeout);
        requirePositive("deadline", deadline);
        requireNotNegative("cancelGrace", cancelGrace);
        requireNotNegative("retryBackoff", retryBackoff);
        requirePositive("rollbackTimeout", Objects.requireNonNull(rollbackTimeout, "rollbackTimeout"));
        requireBetween("retries", retries, 0);
        requireBetween("rollbackAttempts", rollbackAttempts, 1);
    }

    /** {@return the defaults: medium priority, 30 s for the body, no limit for the wait} */
    public static OperationOptions defaults() {
        return DEFAULTS;
    }

    /** {@return a copy with another {@link #priority()}} */
    public OperationOptions withPriority(Priority value) {
        return with(draft -> draft.priority = value);
    }

    /** {@return a copy with another {@link #timeout()}} */
    public OperationOptions withTimeout(@Nullable Duration value) {
        return with(draft -> draft.timeout = value);
    }

    /** {@return a copy with another {@link #queueTimeout()}} */
    public OperationOptions withQueueTimeout(@Nullable Duration value) {
        return with(draft -> draft.queueTimeout = value);
    }

    /** {@return a copy with another {@link #deadline()}} */
    public OperationOptions withDeadline(@Nullable Duration value) {
        return with(draft -> draft.deadline = value);
    }

    /** {@return a copy with another {@link #interrupt()}} */
    public OperationOptions withInterrupt(boolean value) {
        return with(draft -> draft.interrupt = value);
    }

    /** {@return a copy with another {@link #cancelGrace()}} */
    public OperationOptions withCancelGrace(Duration value) {
        return with(draft -> draft.cancelGrace = value);
    }

    /** {@return a copy with another {@link #onAbandoned()}} */
    public OperationOptions withOnAbandoned(OnAbandoned value) {
        return with(draft -> draft.onAbandoned = value);
    }

    /** {@return a copy with other {@link #retries()}, 0 for none, and another {@link #retryBackoff()}} */
    public OperationOptions withRetries(int value, Duration backoff) {
        return with(draft -> {
            draft.retries = value;
            draft.retryBackoff = backoff;
        });
    }

    /** {@return a copy with another {@link #rollbackTimeout()}} */
    public OperationOptions withRollbackTimeout(Duration value) {
        return with(draft -> draft.rollbackTimeout = value);
    }

    /** {@return a copy with another {@link #rollbackAttempts()}} */
    public OperationOptions withRollbackAttempts(int value) {
        return with(draft -> draft.rollbackAttempts = value);
    }

    /** {@return a copy with another {@link #whenDuplicate()}} */
    public OperationOptions withWhenDuplicate(WhenDuplicate value) {
        return with(draft -> draft.whenDuplicate = value);
    }

    private OperationOptions with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return draft.options();
    }

    /** The pause after so many attempts that failed. */
    long backoffNanos(int attempts) {
        int doublings = Math.min(attempts - 1, MOST_DOUBLINGS);
        long first = retryBackoff.toNanos();
        long longest = LONGEST.toNanos();
        return first > longest >> doublings ? longest : first << doublings;
    }

    static void requirePositive(String what, @Nullable Duration value) {
        if (value != null && (value.isNegative() || value.isZero() || value.compareTo(LONGEST) > 0)) {
            throw new IllegalArgumentException(
                    what + " is positive and at most " + LONGEST.toDays() + " days, but was " + value + ".");
        }
    }

    static void requireNotNegative(String what, Duration value) {
        Objects.requireNonNull(value, what);
        if (value.isNegative() || value.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(
                    what + " is not negative and at most " + LONGEST.toDays() + " days, but was " + value + ".");
        }
    }

    private static void requireBetween(String what, int value, int least) {
        if (value < least || value > MOST_ATTEMPTS) {
            throw new IllegalArgumentException(
                    what + " is " + least + " to " + MOST_ATTEMPTS + ", but was " + value + ".");
        }
    }

    /** A copy of these options that can be changed. */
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

        OperationOptions options() {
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
