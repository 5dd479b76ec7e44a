package io.coordination.operation;

import io.coordination.operation.InterceptedCall.Commit;
import io.coordination.operation.OperationInterceptor.Result;
import io.coordination.operation.OwnCommit.Kind;
import io.coordination.operation.OwnCommit.Outcome;
import io.coordination.operation.RollbackContext.Reason;
import io.coordination.operation.RollbackStack.Compensation;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks an operation from the moment it starts. A pure state machine: it receives events and returns
 * the next action. An outcome never changes once decided, and nothing is rolled back while the body is running.
 */
final class OperationRun {

    /** Timer-driven actions that can become due in addition to the next step. */
    enum DueAction {
        NOTIFY_CALLER,
        STOP_BODY,
        STOP_ROLLBACK,
        ABANDON
    }

    private enum Phase {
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

    private final OperationTask task;
    private final OperationOptions options;

    long startedAt;
    /** The time at which the body times out. */
    long bodyDeadline = Alarm.NEVER;

    int attempt;
    BodyOutcome body = BodyOutcome.NOT_STARTED;

    @Nullable
    Object result;

    @Nullable
    Throwable failure;

    boolean isCallerNotified;

    final RollbackStack rollbackStack = new RollbackStack();

    private Phase phase = Phase.BODY;
    private long bodyExitedAt = -1;
    private Outcome ended = new Outcome(Kind.FAILED, BodyOutcome.NOT_STARTED, new Result(null, null));
    private @Nullable OperationOutcome outcome;
    /** The time at which a body or rollback that was asked to stop is considered abandoned. */
    private long abandonAt = Alarm.NEVER;

    OwnCommit commit = new OwnCommit();

    boolean isInTransaction;

    private boolean abandoned;
    /** The failure that invalidated an earlier success; null if there is none. */
    private @Nullable Throwable lateFailure;

    private Reason reason = Reason.FAILED;
    private boolean shouldRetryAfterRollback;

    OperationRun(OperationTask task) {
        this.task = task;
        this.options = task.options;
    }

    /**
     * Starts the operation. A nested operation times out no later than {@code outerDeadline}, the deadline of the outer
     * operation.
     */
    Step begin(long now, long outerDeadline) {
        startedAt = now;
        bodyDeadline = Math.min(outerDeadline, Alarm.after(now, options.timeout()));
        bodyDeadline = Math.min(bodyDeadline, Alarm.after(task.submittedAt, options.deadline()));
        return startNextAttempt();
    }

    private Step startNextAttempt() {
        phase = Phase.BODY;
        commit = new OwnCommit();
        attempt++;
        return new Step.Attempt(attempt);
    }

    /** Records that the body has exited. Further calls have no effect. */
    Step onBodyExited(int attemptNumber, Outcome attemptOutcome, long now) {
        if (phase != Phase.BODY || attemptNumber != attempt) {
            return new Step.Nothing();
        }
        bodyExitedAt = now;
        ended = attemptOutcome;
        result = ended.result().value();
        // An earlier attempt may have left something to roll back
        body = ended.body() == BodyOutcome.NOT_STARTED ? body : ended.body();
        commit = ended.thrown() == null ? commit : new OwnCommit();
        phase = Phase.NESTED;
        return onNestedExited(now);
    }

    Step onNestedExited(long now) {
        if (phase == Phase.TRANSACTION && !isInTransaction) {
            return leaveTransaction(now);
        }
        if (phase != Phase.NESTED) {
            return new Step.Nothing();
        }
        // The body does not wait for the transaction of a nested operation.
        if (task.hasNested(other -> !other.awaitsTransaction)) {
            return new Step.AwaitNested();
        }
        abandoned = false;
        abandonAt = Alarm.NEVER;
        Throwable thrown = ended.thrown();
        if (outcome != null) {
            if (thrown != null && failure != null && thrown != failure && !(thrown instanceof InterruptedException)) {
                failure.addSuppressed(thrown);
            }
            return conclude(stopReason(), now);
        }
        if (thrown == null) {
            outcome = OperationOutcome.SUCCEEDED;
            lateFailure = ended.result().failure();
            return conclude(Reason.OUTER_FAILED, now);
        }
        if (mayRetry(now)) {
            // Nested operations are rolled back with the failed attempt, so that the next attempt starts from the same
            // state.
            shouldRetryAfterRollback = true;
            reason = Reason.OUTER_FAILED;
            return startNextRollback(now);
        }
        outcome = OperationOutcome.FAILED;
        failure = thrown;
        return conclude(Reason.FAILED, now);
    }

    private Reason stopReason() {
        return outcome == OperationOutcome.TIMED_OUT ? Reason.TIMED_OUT : Reason.CANCELLED;
    }

    private boolean mayRetry(long now) {
        return attempt <= options.retries()
                && body != BodyOutcome.NOT_STARTED
                && ended.kind() != Kind.IN_DOUBT
                && now + options.backoffNanos(attempt) < bodyDeadline;
    }

    /**
     * Concludes the body by ending the operation or starting its rollback. Inside the caller's transaction, both are
     * deferred until that transaction has ended: the transaction could otherwise discard the effects of the rollback,
     * and the key must not be released before the changes are visible to other operations.
     */
    private Step conclude(Reason cause, long now) {
        reason = cause;
        boolean holdsKeyOrLease = task.operation.lock() != null || task.key != null || !task.keysOfSteps.isEmpty();
        if (isInTransaction
                && (holdsKeyOrLease || hasRollbacks() || task.hasNested(other -> other.awaitsTransaction))) {
            phase = Phase.TRANSACTION;
            return new Step.Nothing();
        }
        if (hasSucceeded() || ended.kind() == Kind.IN_DOUBT) {
            return end(now);
        }
        shouldRetryAfterRollback = false;
        if (task.operation.rollback() != null && body != BodyOutcome.NOT_STARTED && !task.needsNoRollback) {
            addRollbackOf(this);
        }
        return startNextRollback(now);
    }

    boolean hasRollbacks() {
        return task.operation.rollback() != null || !rollbackStack.compensations.isEmpty();
    }

    Step leaveTransaction(long now) {
        isInTransaction = false;
        if (phase != Phase.TRANSACTION) {
            return new Step.Nothing();
        }
        // A failed step may still be undone on another thread, under this operation's key and lock
        return task.hasNested(other -> !other.awaitsTransaction) ? new Step.AwaitNested() : conclude(reason, now);
    }

    /**
     * Records that the transaction was rolled back or the outer operation failed. A successful body is then rolled back
     * after the transaction ends.
     */
    void invalidateSuccess(Throwable cause) {
        if ((phase == Phase.TRANSACTION || phase == Phase.END) && hasSucceeded()) {
            lateFailure = cause;
        }
    }

    boolean hasFinished() {
        return phase == Phase.END;
    }

    boolean awaitsTransaction() {
        return phase == Phase.TRANSACTION;
    }

    /** Whether the operation succeeded and the success has not been invalidated. */
    boolean hasSucceeded() {
        return outcome == OperationOutcome.SUCCEEDED && lateFailure == null;
    }

    /** Whether the success is final, so that the operation has no further steps. */
    boolean hasEnded() {
        return commit.isRecorded || !isInTransaction && commit.state == Commit.COMMITTED && commit.isSucceeding();
    }

    /** Whether the operation has failed, or must be rolled back although its caller has got a result. */
    boolean hasFailed() {
        return outcome != null && !hasSucceeded();
    }

    Step onPauseElapsed(long now) {
        if (phase == Phase.UNDO_PAUSE) {
            return attemptRollback();
        }
        if (phase != Phase.PAUSE) {
            return new Step.Nothing();
        }
        return outcome == null ? startNextAttempt() : conclude(stopReason(), now);
    }

    private Step startNextRollback(long now) {
        if (rollbackStack.advance(now)) {
            return attemptRollback();
        }
        if (!shouldRetryAfterRollback) {
            return end(now);
        }
        shouldRetryAfterRollback = false;
        phase = Phase.PAUSE;
        return outcome != null ? onPauseElapsed(now) : new Step.Pause(now + options.backoffNanos(attempt), true);
    }

    private Step attemptRollback() {
        phase = Phase.UNDO;
        Throwable cause = lateFailure != null ? lateFailure : failure;
        return rollbackStack.attempt(
                task, reason, cause != null ? cause : ended.result().failure());
    }

    /** Records that the rollback has exited. {@code ran} is false if its lease could not be acquired. */
    Step onRollbackExited(@Nullable Throwable thrown, boolean ran, long now) {
        if (phase != Phase.UNDO) {
            return new Step.Nothing();
        }
        long pause = rollbackStack.recordAttemptAndGetBackoff(thrown, ran, now);
        if (pause >= 0) {
            phase = Phase.UNDO_PAUSE;
            return new Step.Pause(now + pause, false);
        }
        rollbackStack.end(thrown, now);
        if (thrown != null && failure != null && thrown != failure) {
            failure.addSuppressed(thrown);
        }
        abandoned = false;
        abandonAt = Alarm.NEVER;
        return startNextRollback(now);
    }

    /** Records that the rollback has got no connection. Returns null if that counts as a failed attempt. */
    @Nullable
    Step delayRollback(long now) {
        if (phase != Phase.UNDO || !rollbackStack.tryRestart(now)) {
            return null;
        }
        abandoned = false;
        abandonAt = Alarm.NEVER;
        phase = Phase.UNDO_PAUSE;
        return new Step.Pause(now + RollbackStack.POOL_PAUSE.toNanos(), false);
    }

    private Step end(long now) {
        phase = Phase.END;
        abandonAt = Alarm.NEVER;
        if (bodyExitedAt < 0) {
            bodyExitedAt = now;
        }
        return new Step.Done();
    }

    /**
     * Marks the running attempt as committing, so that it can no longer be cancelled or time out. Returns false if the
     * outcome is already decided.
     */
    boolean beginCommit(Result method) {
        if (outcome == null) {
            commit.begin(method);
        }
        return outcome == null;
    }

    private boolean isUndecided() {
        return outcome == null && commit.method == null;
    }

    /** Cancels the operation with the given outcome. Returns false if the outcome is already decided. */
    boolean cancel(OperationOutcome newOutcome, Throwable cause, long now) {
        if (!isUndecided() || phase == Phase.END) {
            return false;
        }
        outcome = newOutcome;
        failure = cause;
        abandonAt = Alarm.after(now, options.cancelGrace());
        return true;
    }

    List<DueAction> tick(long now) {
        if (isUndecided() && now >= bodyDeadline && phase != Phase.END) {
            Duration ran = Duration.ofNanos(now - startedAt);
            cancel(
                    OperationOutcome.TIMED_OUT,
                    OperationTimeoutException.running(task.operation.name(), task.id, ran, hasRollbacks()),
                    now);
            return List.of(DueAction.NOTIFY_CALLER, DueAction.STOP_BODY);
        }
        if (phase == Phase.UNDO && rollbackStack.shouldStop(now)) {
            abandonAt = Alarm.after(now, options.cancelGrace());
            return List.of(DueAction.STOP_ROLLBACK);
        }
        if (now >= abandonAt && !abandoned && isExecuting()) {
            abandoned = true;
            if (outcome == null) {
                outcome = OperationOutcome.FAILED;
                failure = ended.thrown();
            }
            return isCallerNotified ? List.of(DueAction.ABANDON) : List.of(DueAction.NOTIFY_CALLER, DueAction.ABANDON);
        }
        return List.of();
    }

    long wakeAt() {
        if (phase == Phase.END) {
            return Alarm.NEVER;
        }
        long next = isUndecided() ? bodyDeadline : Alarm.NEVER;
        if (phase == Phase.UNDO) {
            next = Math.min(next, rollbackStack.stopAt());
        }
        return abandoned || !isExecuting() ? next : Math.min(next, abandonAt);
    }

    private boolean isExecuting() {
        return phase == Phase.BODY || phase == Phase.NESTED || phase == Phase.UNDO && rollbackStack.isStopped;
    }

    /**
     * Adopts a successful nested operation. Adopted operations are rolled back with this one, in reverse order of
     * adoption.
     */
    void adopt(OperationRun nested) {
        rollbackStack.compensations.addAll(nested.rollbackStack.compensations);
        Operation<?> operation = nested.task.operation;
        if (operation.rollback() != null || operation.id() != null) {
            addRollbackOf(nested);
        }
    }

    private void addRollbackOf(OperationRun run) {
        rollbackStack.compensations.add(new Compensation(run.task, run.body, run.result));
    }

    /** Ends the run without waiting for the body or the rollback, because the executor is closed. */
    void forceEnd(Throwable cause, long now) {
        if (outcome == null) {
            outcome = OperationOutcome.CANCELLED;
            failure = cause;
        }
        if (phase == Phase.BODY) {
            body = BodyOutcome.STILL_RUNNING;
        } else if (phase == Phase.UNDO || phase == Phase.UNDO_PAUSE) {
            rollbackStack.forceEnd(cause, now);
        }
        end(now);
    }

    /** Marks the caller as notified. Returns false if it was already notified. */
    boolean markCallerNotified() {
        boolean first = !isCallerNotified;
        isCallerNotified = true;
        return first;
    }

    boolean isBodyRunning() {
        return phase == Phase.BODY || phase == Phase.PAUSE || phase == Phase.NESTED;
    }

    /** Whether a rollback is running and has not been abandoned. Includes a rollback that precedes a retry. */
    boolean isRollingBack() {
        return phase == Phase.UNDO && !abandoned;
    }

    @Nullable
    RollbackReport reportRunningRollback(long now) {
        return phase == Phase.UNDO ? rollbackStack.interimReport(now) : null;
    }

    OperationState state() {
        if (abandoned) {
            return OperationState.ABANDONED;
        }
        return switch (phase) {
            case BODY, PAUSE, NESTED, TRANSACTION -> OperationState.RUNNING;
            case UNDO, UNDO_PAUSE -> shouldRetryAfterRollback ? OperationState.RUNNING : OperationState.ROLLING_BACK;
            case END -> OperationState.SETTLED;
        };
    }

    @Nullable
    OperationOutcome outcome() {
        return outcome;
    }

    Completion createCompletion(long now) {
        return new Completion(Objects.requireNonNull(outcome()), failure, now);
    }

    Duration ran() {
        return Duration.ofNanos(Math.max(0, bodyExitedAt - startedAt));
    }
}
