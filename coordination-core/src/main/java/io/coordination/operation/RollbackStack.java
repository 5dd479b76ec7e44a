package io.coordination.operation;

import io.coordination.lock.LockSet;
import io.coordination.operation.RollbackContext.Reason;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rollbacks of one operation, run in reverse order of completion. Tracks which rollback is running, and how each
 * has ended.
 */
final class RollbackStack {

    /**
     * An operation that may have to be rolled back. If it has no rollback, the only effect is that its dependents learn
     * that it did not succeed.
     */
    record Compensation(
            Turn turn, BodyOutcome body, @Nullable Object result) {}

    /** The operations to roll back, in order of completion. */
    List<Compensation> compensations = List.of();

    List<RollbackReport> reports = List.of();

    private @Nullable Compensation current;
    private Step.@Nullable Undo last;
    private int attempt;
    private int runCount;
    private long startedAt;
    private long deadline = Alarm.NEVER;
    boolean isStopped;

    boolean next(long now) {
        attempt = 0;
        runCount = 0;
        startedAt = now;
        isStopped = false;
        deadline = Alarm.NEVER;
        current = compensations.isEmpty() ? null : compensations.remove(compensations.size() - 1);
        if (current != null) {
            deadline = Alarm.after(now, options().rollbackTimeout());
        }
        return current != null;
    }

    Step.Undo attempt(Turn self, Reason reason, @Nullable Throwable cause) {
        Compensation compensation = Objects.requireNonNull(current);
        Turn turn = compensation.turn();
        Reason effectiveReason = turn == self ? reason : Reason.OUTER_FAILED;
        attempt++;
        last = new Step.Undo(
                turn,
                new RollbackContext(
                        turn.id,
                        turn.operation.name(),
                        effectiveReason,
                        compensation.body(),
                        cause,
                        compensation.result(),
                        attempt,
                        null));
        return last;
    }

    /** Records an attempt. Returns the delay before the next attempt, or -1 if there is no further attempt. */
    long backoffAfter(@Nullable Throwable thrown, boolean wasRun, long now) {
        runCount += wasRun ? 1 : 0;
        long pause = options().backoffNanos(attempt);
        boolean retry = thrown != null && attempt < options().rollbackAttempts() && now + pause < deadline;
        return retry ? pause : -1;
    }

    void end(@Nullable Throwable thrown, long now) {
        OperationInterceptor.Factory interceptor = turn().operation.interceptor();
        if (interceptor == null ? turn().operation.rollback() != null : interceptor.hasRollback()) {
            // For an intercepted operation, the journal retries the rollback and decides whether that is allowed
            boolean mayRetry = thrown != null && !isDurable();
            reports = Turn.with(reports, report(runCount, isStopped, thrown, mayRetry ? retry() : null, now));
        }
    }

    void forceEnd(Throwable failure, long now) {
        reports = Turn.with(reports, report(runCount, true, failure, null, now));
    }

    RollbackReport interimReport(long now) {
        return report(attempt, true, null, null, now);
    }

    private RollbackReport report(
            int attempts, boolean timedOut, @Nullable Throwable failure, @Nullable Operation<?> retry, long now) {
        Turn turn = turn();
        return new RollbackReport(
                turn.id,
                turn.operation.name(),
                attempts,
                Duration.ofNanos(now - startedAt),
                timedOut,
                failure,
                retry,
                isDurable(),
                null);
    }

    private boolean isDurable() {
        return turn().operation.interceptor() != null;
    }

    @SuppressWarnings("try") // the scope is not referenced, only closed
    private Operation<?> retry() {
        Turn turn = turn();
        Rollback rollback = Objects.requireNonNull(turn.operation.rollback());
        RollbackContext context = Objects.requireNonNull(last).context();
        OperationSurroundings.Surrounding surrounding = turn.surrounding;
        Operation<Boolean> retry = Operation.of("repeated-rollback", running -> {
                    try (OperationSurroundings.Scope scope = surrounding.enter()) {
                        rollback.undo(running.lease().map(context::withLease).orElse(context));
                    }
                    return true;
                })
                .withTimeout(options().rollbackTimeout());
        for (Turn level = turn; level != null; level = level.outer) {
            String key = level.operation.key();
            LockSet lock = level.operation.lock();
            retry = key != null && retry.key() == null ? retry.withKey(key) : retry;
            retry = lock != null && retry.lock() == null ? retry.withLocks(lock) : retry;
        }
        return retry;
    }

    /** Returns whether the current rollback has timed out. Returns true only once. */
    boolean shouldStop(long now) {
        boolean stops = now >= deadline && !isStopped;
        isStopped |= stops;
        return stops;
    }

    /** Returns the deadline of the current rollback, or {@link Alarm#NEVER} if it has already been asked to stop. */
    long stopAt() {
        return isStopped ? Alarm.NEVER : deadline;
    }

    private Turn turn() {
        return Objects.requireNonNull(current).turn();
    }

    private OperationOptions options() {
        return turn().options;
    }
}
