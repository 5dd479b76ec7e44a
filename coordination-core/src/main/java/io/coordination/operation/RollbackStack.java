package io.coordination.operation;

import io.coordination.lock.LockSet;
import io.coordination.operation.RollbackContext.Reason;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rollbacks of one operation, run in reverse order of completion. Tracks which rollback is running,
 * and how each has ended.
 */
final class RollbackStack {

    static final Duration POOL_PAUSE = Duration.ofMillis(100);

    /** For so long, an attempt that finds the pool exhausted does not count. */
    private static final Duration MAX_POOL_DELAY = Duration.ofMinutes(10);

    /**
     * An operation that may have to be rolled back. If it has no rollback, the only effect is that its dependents learn
     * that it did not succeed.
     */
    record Compensation(
            OperationTask task, BodyOutcome body, @Nullable Object result) {}

    /** The operations to roll back, in order of completion. */
    final List<Compensation> compensations = new ArrayList<>();

    final List<RollbackReport> reports = new ArrayList<>();

    private @Nullable Compensation current;
    private Step.@Nullable Undo lastAttempt;
    private int attempt;
    private int runCount;
    private long startedAt;
    private long deadline = Alarm.NEVER;
    boolean isStopped;

    boolean advance(long now) {
        attempt = 0;
        runCount = 0;
        startedAt = now;
        isStopped = false;
        current = compensations.isEmpty() ? null : compensations.removeLast();
        deadline = current == null ? Alarm.NEVER : Alarm.after(now, options().rollbackTimeout());
        return current != null;
    }

    Step.Undo attempt(OperationTask owner, Reason reason, @Nullable Throwable cause) {
        Compensation compensation = Objects.requireNonNull(current);
        OperationTask task = compensation.task();
        Reason effectiveReason = task == owner ? reason : Reason.OUTER_FAILED;
        attempt++;
        lastAttempt = new Step.Undo(
                task,
                new RollbackContext(
                        task.id,
                        task.operation.name(),
                        effectiveReason,
                        compensation.body(),
                        cause,
                        compensation.result(),
                        attempt,
                        null,
                        task.id));
        return lastAttempt;
    }

    /** Records an attempt. Returns the delay before the next attempt, or -1 if there is no further attempt. */
    long recordAttemptAndGetBackoff(@Nullable Throwable thrown, boolean wasRun, long now) {
        runCount += wasRun ? 1 : 0;
        long backoff = options().backoffNanos(attempt);
        boolean shouldRetry = thrown != null && attempt < options().rollbackAttempts() && now + backoff < deadline;
        return shouldRetry ? backoff : -1;
    }

    /** Discounts the last attempt, and restarts the timeout. A durable rollback needs neither, because the journal retries it. */
    boolean tryRestart(long now) {
        if (isDurable() || now - startedAt >= MAX_POOL_DELAY.toNanos()) {
            return false;
        }
        attempt--;
        isStopped = false;
        deadline = Alarm.after(now + POOL_PAUSE.toNanos(), options().rollbackTimeout());
        return true;
    }

    void end(@Nullable Throwable thrown, long now) {
        if (task().operation.hasRollback()) {
            // For an intercepted operation, the journal retries the rollback and decides whether that is allowed
            boolean mayRetry = thrown != null && !isDurable();
            reports.add(createReport(runCount, isStopped, thrown, mayRetry ? createRetryOperation() : null, now));
        }
    }

    void forceEnd(Throwable failure, long now) {
        reports.add(createReport(runCount, true, failure, null, now));
    }

    RollbackReport interimReport(long now) {
        return createReport(attempt, true, null, null, now);
    }

    private RollbackReport createReport(
            int attempts, boolean timedOut, @Nullable Throwable failure, @Nullable Operation<?> retry, long now) {
        OperationTask task = task();
        return new RollbackReport(
                task.id,
                task.operation.name(),
                attempts,
                Duration.ofNanos(now - startedAt),
                timedOut,
                failure,
                retry,
                isDurable(),
                null);
    }

    private boolean isDurable() {
        return task().operation.interceptor() != null;
    }

    private Operation<?> createRetryOperation() {
        OperationTask task = task();
        Rollback rollback = Objects.requireNonNull(task.operation.rollback());
        RollbackContext context = Objects.requireNonNull(lastAttempt).context();
        Operation<Boolean> retry = Operation.of(
                        "repeated-rollback",
                        new RollbackRetry(task.inCallerContext(rollback), context, task.surrounding))
                .withTimeout(options().rollbackTimeout());
        for (OperationTask enclosing = task; enclosing != null; enclosing = enclosing.outer) {
            String key = enclosing.operation.key();
            LockSet lock = enclosing.operation.lock();
            retry = key != null && retry.key() == null ? retry.withKey(key) : retry;
            retry = lock != null && retry.lock() == null ? retry.withLocks(lock) : retry;
        }
        return retry;
    }

    /** Returns whether the current rollback has timed out. Returns true only once. */
    boolean shouldStop(long now) {
        boolean hasTimedOut = now >= deadline && !isStopped;
        isStopped |= hasTimedOut;
        return hasTimedOut;
    }

    /** Returns the deadline of the current rollback, or {@link Alarm#NEVER} if it has already been asked to stop. */
    long stopAt() {
        return isStopped ? Alarm.NEVER : deadline;
    }

    private OperationTask task() {
        return Objects.requireNonNull(current).task();
    }

    private OperationOptions options() {
        return task().options;
    }
}
