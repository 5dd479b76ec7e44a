package io.coordination.operation;

import io.coordination.operation.RollbackContext.Reason;
import io.coordination.operation.Undoing.Compensation;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks an operation from the start of its turn. A pure state machine: it receives events and returns the next action.
 * An outcome never changes once decided, and nothing is rolled back while the body is running.
 */
final class Run {

    /** Timer-driven actions that can become due in addition to the next step. */
    enum Due {
        TELL,
        STOP_BODY,
        STOP_ROLLBACK,
        ABANDON
    }

    private enum At {
        BODY,
        PAUSE,
        /** The body has exited, and nested operations are still running. */
        NESTED,
        /** The caller has been notified, and the outcome of its transaction determines the next step. */
        TRANSACTION,
        UNDO,
        UNDO_PAUSE,
        END
    }

    private final Turn turn;
    private final OperationOptions options;

    long begunAt;
    /** The time at which the body times out. */
    long bodyBy = Alarm.NEVER;

    int attempt;
    BodyOutcome body = BodyOutcome.NOT_STARTED;

    @Nullable
    Object result;

    @Nullable
    Throwable failure;

    boolean isTold;

    final Undoing undoing = new Undoing();

    private At at = At.BODY;
    private long leftAt = -1;
    private @Nullable Throwable bodyFailure;
    private @Nullable OperationOutcome outcome;
    /** The time at which a body or rollback that was asked to stop is considered abandoned. */
    private long leaveBy = Alarm.NEVER;

    /** Whether the attempt is recording its success in a journal, in which case the journal decides the outcome. */
    private boolean isCommitting;

    private boolean abandoned;
    private boolean isInTransaction;
    private boolean hasLease;
    /** The failure that invalidated an earlier success; null if there is none. */
    private @Nullable Throwable loss;

    private Reason reason = Reason.FAILED;
    private boolean triesAgainAfterUndo;

    Run(Turn turn) {
        this.turn = turn;
        this.options = turn.options;
    }

    /**
     * Starts the turn. A nested operation times out no later than {@code latest}, the deadline of the outer operation.
     */
    Step begin(long now, long latest) {
        begunAt = now;
        bodyBy = Math.min(latest, Alarm.after(now, options.timeout()));
        bodyBy = Math.min(bodyBy, Alarm.after(turn.submittedAt, options.deadline()));
        return nextAttempt();
    }

    private Step nextAttempt() {
        at = At.BODY;
        attempt++;
        return new Step.Attempt(attempt);
    }

    /**
     * Records that the body has exited. If it was never {@code reached}, there is nothing to undo. Further calls have
     * no effect.
     */
    Step bodyLeft(int ofAttempt, boolean reached, @Nullable Object returned, @Nullable Throwable thrown, long now) {
        if (at != At.BODY || ofAttempt != attempt) {
            return new Step.Nothing();
        }
        leftAt = now;
        isCommitting = false;
        bodyFailure = thrown;
        result = returned;
        if (reached) {
            body = thrown == null ? BodyOutcome.SUCCEEDED : BodyOutcome.FAILED;
        }
        at = At.NESTED;
        return nestedLeft(now);
    }

    Step nestedLeft(long now) {
        if (at != At.NESTED) {
            return new Step.Nothing();
        }
        // The body does not wait for the transaction of a nested operation.
        if (turn.hasNested(other -> !other.awaitsTransaction)) {
            return new Step.AwaitNested();
        }
        abandoned = false;
        leaveBy = Alarm.NEVER;
        Throwable thrown = bodyFailure;
        if (outcome != null) {
            if (thrown != null && failure != null && thrown != failure && !(thrown instanceof InterruptedException)) {
                failure.addSuppressed(thrown);
            }
            return conclude(reasonOfEnd(), now);
        }
        if (thrown == null) {
            outcome = OperationOutcome.SUCCEEDED;
            return conclude(Reason.OUTER_FAILED, now);
        }
        if (mayTryAgain(now)) {
            // Nested operations are rolled back with the failed attempt, so that the next attempt starts from the same
            // state.
            triesAgainAfterUndo = true;
            reason = Reason.OUTER_FAILED;
            return nextUndo(now);
        }
        outcome = OperationOutcome.FAILED;
        failure = thrown;
        return conclude(Reason.FAILED, now);
    }

    private Reason reasonOfEnd() {
        return outcome == OperationOutcome.TIMED_OUT ? Reason.TIMED_OUT : Reason.CANCELLED;
    }

    private boolean mayTryAgain(long now) {
        return attempt <= options.retries()
                && body != BodyOutcome.NOT_STARTED
                && now + options.backoffNanos(attempt) < bodyBy;
    }

    /**
     * Defers the rollback until the caller's transaction has ended, because that transaction could roll back the
     * rollback itself. The key is released only when the changes are visible to other operations.
     */
    private Step conclude(Reason why, long now) {
        reason = why;
        boolean holds = hasLease || turn.key != null || !turn.keys.isEmpty();
        if (isInTransaction && (holds || mayBeUndone() || turn.hasNested(other -> other.awaitsTransaction))) {
            at = At.TRANSACTION;
            return new Step.Nothing();
        }
        if (hasSucceeded()) {
            return end(now);
        }
        triesAgainAfterUndo = false;
        if (turn.operation.rollback() != null && body != BodyOutcome.NOT_STARTED) {
            add(new Compensation(turn, body, result));
        }
        return nextUndo(now);
    }

    private boolean mayBeUndone() {
        return turn.operation.rollback() != null || !undoing.compensations.isEmpty();
    }

    void joinTransaction(boolean underLease) {
        isInTransaction = true;
        hasLease = underLease;
    }

    Step leaveTransaction(long now) {
        isInTransaction = false;
        return at == At.TRANSACTION ? conclude(reason, now) : new Step.Nothing();
    }

    /**
     * Records that the transaction was rolled back or the outer operation failed. A successful body is then undone
     * after the transaction ends.
     */
    void lose(Throwable why) {
        if (at == At.TRANSACTION && hasSucceeded()) {
            loss = why;
        }
    }

    boolean awaitsTransaction() {
        return at == At.TRANSACTION;
    }

    /** Whether the operation succeeded and the success has not been invalidated. */
    boolean hasSucceeded() {
        return outcome == OperationOutcome.SUCCEEDED && loss == null;
    }

    Step pauseOver(long now) {
        if (at == At.UNDO_PAUSE) {
            return tryUndo();
        }
        if (at != At.PAUSE) {
            return new Step.Nothing();
        }
        if (outcome != null) {
            return conclude(reasonOfEnd(), now);
        }
        bodyFailure = null;
        return nextAttempt();
    }

    private Step nextUndo(long now) {
        if (undoing.next(now)) {
            return tryUndo();
        }
        if (!triesAgainAfterUndo) {
            return end(now);
        }
        triesAgainAfterUndo = false;
        at = At.PAUSE;
        return outcome != null ? pauseOver(now) : new Step.Pause(now + options.backoffNanos(attempt), true);
    }

    private Step tryUndo() {
        at = At.UNDO;
        Throwable cause = loss != null ? loss : failure;
        return undoing.attempt(turn, reason, cause != null ? cause : bodyFailure);
    }

    /** Records that the rollback has exited. {@code ran} is false if its lease could not be acquired. */
    Step undone(@Nullable Throwable thrown, boolean ran, long now) {
        if (at != At.UNDO) {
            return new Step.Nothing();
        }
        long pause = undoing.pauseAfter(thrown, ran, now);
        if (pause >= 0) {
            at = At.UNDO_PAUSE;
            return new Step.Pause(now + pause, false);
        }
        undoing.end(thrown, now);
        if (thrown != null && failure != null && thrown != failure) {
            failure.addSuppressed(thrown);
        }
        abandoned = false;
        leaveBy = Alarm.NEVER;
        return nextUndo(now);
    }

    private Step end(long now) {
        at = At.END;
        leaveBy = Alarm.NEVER;
        if (leftAt < 0) {
            leftAt = now;
        }
        return new Step.Done();
    }

    /** Lets the running attempt decide the outcome. Returns false if the outcome is already decided. */
    boolean beginCommit() {
        isCommitting = outcome == null;
        return isCommitting;
    }

    private boolean isUndecided() {
        return outcome == null && !isCommitting;
    }

    /** Sets the outcome. Returns false if it is already decided. */
    boolean cancel(OperationOutcome how, Throwable why, long now) {
        if (!isUndecided() || at == At.END) {
            return false;
        }
        outcome = how;
        failure = why;
        leaveBy = Alarm.after(now, options.cancelGrace());
        return true;
    }

    List<Due> tick(long now) {
        if (isUndecided() && now >= bodyBy && at != At.END) {
            Duration ran = Duration.ofNanos(now - begunAt);
            cancel(
                    OperationOutcome.TIMED_OUT,
                    OperationTimeoutException.running(turn.operation.name(), turn.id, ran, mayBeUndone()),
                    now);
            return List.of(Due.TELL, Due.STOP_BODY);
        }
        if (at == At.UNDO && undoing.isToStop(now)) {
            leaveBy = Alarm.after(now, options.cancelGrace());
            return List.of(Due.STOP_ROLLBACK);
        }
        if (now >= leaveBy && !abandoned && isInside()) {
            abandoned = true;
            if (outcome == null) {
                outcome = OperationOutcome.FAILED;
                failure = bodyFailure;
            }
            return isTold ? List.of(Due.ABANDON) : List.of(Due.TELL, Due.ABANDON);
        }
        return List.of();
    }

    long wakeAt() {
        if (at == At.END) {
            return Alarm.NEVER;
        }
        long next = isUndecided() ? bodyBy : Alarm.NEVER;
        if (at == At.UNDO) {
            next = Math.min(next, undoing.stopAt());
        }
        return abandoned || !isInside() ? next : Math.min(next, leaveBy);
    }

    private boolean isInside() {
        return at == At.BODY || at == At.NESTED || at == At.UNDO && undoing.isStopped;
    }

    /**
     * Adopts a successful nested operation. Adopted operations are rolled back with this one, in reverse order of
     * adoption.
     */
    void adopt(Run nested) {
        List<Compensation> toUndo = new ArrayList<>(nested.undoing.compensations);
        Operation<?> operation = nested.turn.operation;
        if (operation.rollback() != null || operation.id() != null) {
            toUndo.add(new Compensation(nested.turn, nested.body, nested.result));
        }
        toUndo.forEach(this::add);
    }

    private void add(Compensation compensation) {
        undoing.compensations = Turn.with(undoing.compensations, compensation);
    }

    /** Ends the run without waiting for the body or the rollback, because the executor is closed. */
    void giveUp(Throwable why, long now) {
        if (outcome == null) {
            outcome = OperationOutcome.CANCELLED;
            failure = why;
        }
        if (at == At.BODY) {
            body = BodyOutcome.STILL_RUNNING;
        } else if (at == At.UNDO || at == At.UNDO_PAUSE) {
            undoing.giveUp(why, now);
        }
        end(now);
    }

    /** Marks the caller as notified. Returns false if it was already notified. */
    boolean tell() {
        boolean first = !isTold;
        isTold = true;
        return first;
    }

    boolean isBodyInside() {
        return at == At.BODY || at == At.PAUSE || at == At.NESTED;
    }

    /** Whether a rollback is running and has not been abandoned. Includes a rollback that precedes a retry. */
    boolean isUndoing() {
        return at == At.UNDO && !abandoned;
    }

    @Nullable
    RollbackReport rollbackInside(long now) {
        return at == At.UNDO ? undoing.soFar(now) : null;
    }

    OperationState state() {
        if (abandoned) {
            return OperationState.ABANDONED;
        }
        return switch (at) {
            case BODY, PAUSE, NESTED, TRANSACTION -> OperationState.RUNNING;
            case UNDO, UNDO_PAUSE -> triesAgainAfterUndo ? OperationState.RUNNING : OperationState.ROLLING_BACK;
            case END -> OperationState.SETTLED;
        };
    }

    @Nullable
    OperationOutcome outcome() {
        return outcome;
    }

    Ending ending(long now) {
        return new Ending(Objects.requireNonNull(outcome()), failure, now);
    }

    Duration ran() {
        return Duration.ofNanos(Math.max(0, leftAt - begunAt));
    }
}
