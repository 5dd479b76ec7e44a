package io.coordination.operation;

import io.coordination.lock.internal.LeaseOwner;
import io.coordination.operation.OperationRegistry.DroppedOperation;
import io.coordination.operation.OwnCommit.Outcome;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Drives operations from submission to completion. {@link OperationScheduler} decides
 * which operation runs next, {@link OperationRun} tracks the progress of that operation, and this class connects the
 * two. It is a pure state machine that receives the time and emits {@link LifecycleEffects}. Each caller is notified of
 * exactly one outcome, each operation ends once, and its execution slot is released once.
 */
final class OperationLifecycle {

    final OperationScheduler scheduler;
    final LockWaits lockWaits;
    private final StallDetector stallDetector;
    private final Set<OperationTask> runningOperations = new LinkedHashSet<>();

    OperationLifecycle(OperationScheduler scheduler, Duration stallThreshold, int maxLockWaitsWithoutSlot) {
        this.scheduler = scheduler;
        this.lockWaits = new LockWaits(scheduler, maxLockWaitsWithoutSlot);
        this.stallDetector = new StallDetector(stallThreshold);
    }

    /**
     * Starts an operation in the execution slot of another one, unless it must first wait for a dependency or a key.
     */
    Admission startNested(
            OperationTask task, OperationTask outer, LeaseOwner thread, Moment now, LifecycleEffects effects) {
        OperationTask duplicate = scheduler.registry.find(task.id);
        if (duplicate != null && task.replaces(duplicate)) {
            scheduler.endUnstarted(duplicate, OperationScheduler.createReplacedCompletion(duplicate, now.nanos()));
        }
        Admission.Refused refused = scheduler.validateNested(task, outer, now.nanos());
        if (refused != null) {
            return refused;
        }
        OperationTask unmetDependency = scheduler.findUnmetDependency(task, outer);
        if (unmetDependency != null) {
            return new Admission.Blocked(new Blocker.OnOperation(unmetDependency));
        }
        SkipCause skipCause = scheduler.findSkipCause(task, now.nanos());
        if (skipCause != null) {
            task.outer = outer;
            task.state = OperationTask.State.FINISHED;
            settle(task, new Completion(OperationOutcome.SKIPPED, skipCause.toException(), now.nanos()), now, effects);
            return new Admission.Accepted();
        }
        if (task.key != null && !scheduler.registry.queue.mayEnter(task, outer, thread)) {
            return new Admission.Blocked(new Blocker.OnKey(task.key));
        }
        scheduler.beginNested(task, outer);
        OperationRun outerRun = outer.requireRun();
        outer.nested.add(task);
        task.isForRollback = !outerRun.isBodyRunning() || outer.isRollback;
        task.saga = task.isForRollback || outer.saga == null && outerRun.hasEnded() ? null : outer;
        begin(task, task.saga == null ? Alarm.NEVER : outerRun.bodyDeadline, now, effects);
        return new Admission.Accepted();
    }

    /** Runs at the end of each step. Settles dropped operations, and starts queued ones in the free slots. */
    void endStep(Moment now, LifecycleEffects effects) {
        for (DroppedOperation dropped = scheduler.registry.dropped.poll();
                dropped != null;
                dropped = scheduler.registry.dropped.poll()) {
            settle(dropped.task(), dropped.completion(), now, effects);
        }
        lockWaits.freeSlots(now.nanos());
        for (OperationTask next = scheduler.grantNext(); next != null; next = scheduler.grantNext()) {
            begin(next, Alarm.NEVER, now, effects);
            lockWaits.onStarted(next, now.nanos());
        }
        stallDetector.recordQueueSize(scheduler.registry.queuedCount, now.nanos());
        if (scheduler.registry.unstartedCount() > 0) {
            effects.wakeAt(
                    Math.min(lockWaits.nextDue(), Math.min(scheduler.registry.nextExpiry(), stallDetector.dueAt())));
        }
    }

    void lendSlot(OperationTask task, OperationTask lender, Moment now, LifecycleEffects effects) {
        scheduler.lend(task, lender);
        begin(task, Alarm.NEVER, now, effects);
    }

    private void begin(OperationTask task, long latestDeadline, Moment now, LifecycleEffects effects) {
        OperationRun run = new OperationRun(task);
        task.run = run;
        runningOperations.add(task);
        task.firstStep = run.begin(now.nanos(), latestDeadline);
        effects.wakeAt(run.wakeAt());
        stallDetector.recordProgress(now.nanos());
        effects.onStarted(task, now);
    }

    /** Called when the body has returned or thrown; see {@link OperationRun#onBodyExited}. */
    Step onBodyExited(OperationTask task, int attempt, Outcome outcome, Moment now, LifecycleEffects effects) {
        lockWaits.onWaitEnded(task);
        if (outcome.thrown() != null) {
            cancelNested(task, now, effects);
        }
        return afterTransition(task, task.requireRun().onBodyExited(attempt, outcome, now.nanos()), now, effects);
    }

    Step onNestedExited(OperationTask task, Moment now, LifecycleEffects effects) {
        return afterTransition(task, task.requireRun().onNestedExited(now.nanos()), now, effects);
    }

    Step onPauseElapsed(OperationTask task, Moment now, LifecycleEffects effects) {
        return afterTransition(task, task.requireRun().onPauseElapsed(now.nanos()), now, effects);
    }

    /**
     * Called when the rollback of {@code target} has returned or thrown. The target is the operation itself or one
     * nested in it.
     */
    Step onRollbackExited(
            OperationTask task,
            OperationTask target,
            @Nullable Throwable thrown,
            boolean ran,
            Moment now,
            LifecycleEffects effects) {
        Step next = task.requireRun().onRollbackExited(thrown, ran, now.nanos());
        boolean isRetried = next instanceof Step.Pause pause && !pause.endsEarly();
        if (target != task && !isRetried) {
            scheduler.onRolledBack(target, new Completion(OperationOutcome.FAILED, thrown, now.nanos()));
        }
        return afterTransition(task, next, now, effects);
    }

    /**
     * Called when the caller's transaction has completed. If it was rolled back, a successful operation in it is rolled
     * back too.
     */
    Step onTransactionEnded(OperationTask task, boolean committed, Moment now, LifecycleEffects effects) {
        if (!committed) {
            onCallerRolledBack(task, now, effects);
        }
        task.awaitsTransaction = false;
        return afterTransition(task, task.requireRun().leaveTransaction(now.nanos()), now, effects);
    }

    /** Called when the caller's transaction is rolled back, even if only to a savepoint. */
    void onCallerRolledBack(OperationTask task, Moment now, LifecycleEffects effects) {
        boolean hadSucceeded = task.requireRun().hasSucceeded();
        invalidate(task, "the transaction in which it was called was rolled back", now, effects);
        if (hadSucceeded && scheduler.registry.find(task.id) == null) {
            Completion failure = new Completion(OperationOutcome.FAILED, null, now.nanos());
            task.withAdopted().forEach(undone -> scheduler.registry.retainOutcome(undone, failure));
        }
    }

    private Step afterTransition(OperationTask task, Step next, Moment now, LifecycleEffects effects) {
        OperationRun run = task.requireRun();
        if (run.awaitsTransaction() && run.isInTransaction && !task.awaitsTransaction) {
            notifyCaller(task, now, effects);
            effects.onAwaitingTransaction(task);
            scheduler.awaitTransaction(task, task.toDependents(run.createCompletion(now.nanos())));
            stallDetector.recordProgress(now.nanos());
        }
        effects.wakeAt(run.wakeAt());
        return next;
    }

    /** Performs the actions that are due for running operations. Returns the time of the next due action. */
    long tick(Moment now, LifecycleEffects effects) {
        lockWaits.freeSlots(now.nanos());
        long next = Math.min(scheduler.registry.nextExpiry(), lockWaits.nextDue());
        for (OperationTask task : runningOperations()) {
            for (OperationRun.DueAction due : task.requireRun().tick(now.nanos())) {
                switch (due) {
                    case NOTIFY_CALLER -> notifyCaller(task, now, effects);
                    case STOP_BODY -> stop(task, now, effects);
                    case STOP_ROLLBACK -> {
                        effects.stopRollback(task);
                        cancelNested(task, now, effects);
                    }
                    case ABANDON -> abandon(task, now, effects);
                }
            }
            next = Math.min(next, task.requireRun().wakeAt());
        }
        if (stallDetector.isDue(now.nanos()) && scheduler.registry.queuedCount > 0) {
            effects.onStalled(stallDetector.threshold, now);
        }
        return Math.min(next, stallDetector.dueAt());
    }

    void expire(Moment now) {
        for (OperationTask task = scheduler.registry.nextExpired(now.nanos());
                task != null;
                task = scheduler.registry.nextExpired(now.nanos())) {
            Throwable cause = OperationTimeoutException.queued(
                    task.operation.name(), task.id, OperationReports.waitTimeOf(task, now));
            scheduler.endUnstarted(task, new Completion(OperationOutcome.EXPIRED, cause, now.nanos()));
        }
    }

    private void abandon(OperationTask task, Moment now, LifecycleEffects effects) {
        effects.onAbandoned(task, now);
        OnAbandoned policy = task.options.onAbandoned();
        if (task.hasSlot && policy != OnAbandoned.HOLD) {
            scheduler.releaseSlot(task);
            if (policy == OnAbandoned.RELEASE_ALL) {
                scheduler.releaseKeys(task);
            }
        }
    }

    /** Cancels an operation, whether or not it is running. Returns false if its outcome has already been decided. */
    boolean cancel(OperationTask task, Throwable cause, Moment now, LifecycleEffects effects) {
        if (task.isPending()) {
            scheduler.endUnstarted(task, new Completion(OperationOutcome.CANCELLED, cause, now.nanos()));
            return true;
        }
        OperationRun run = task.run;
        if (run == null || !run.cancel(OperationOutcome.CANCELLED, cause, now.nanos())) {
            return false;
        }
        stop(task, now, effects);
        effects.wakeAt(run.wakeAt());
        return true;
    }

    private void stop(OperationTask task, Moment now, LifecycleEffects effects) {
        OperationRun run = task.requireRun();
        notifyCaller(task, now, effects);
        effects.stop(task, Objects.requireNonNull(run.failure));
        if (run.isBodyRunning()) {
            cancelNested(task, now, effects);
        }
    }

    void cancelNested(OperationTask task, Moment now, LifecycleEffects effects) {
        for (OperationTask nested : List.copyOf(task.nested)) {
            invalidate(nested, "the operation " + task.id + " is being stopped", now, effects);
        }
    }

    private void invalidate(OperationTask task, String reason, Moment now, LifecycleEffects effects) {
        Throwable cause = new OperationCancelledException(task, reason);
        task.requireRun().invalidateSuccess(cause);
        cancel(task, cause, now, effects);
    }

    /** Cancels the operations that have not started, and returns their number. */
    int cancelQueued(String reason, boolean keepCritical, Moment now, LifecycleEffects effects) {
        int count = 0;
        for (OperationTask task : scheduler.registry.listUnstarted()) {
            boolean isKept = keepCritical && task.priority == Priority.CRITICAL;
            if (!isKept && task.isPending()) {
                cancel(task, new OperationCancelledException(task, reason), now, effects);
                count++;
            }
        }
        return count;
    }

    void cancelAll(String reason, Moment now, LifecycleEffects effects) {
        cancelQueued(reason, false, now, effects);
        for (OperationTask task : runningOperations()) {
            if (!task.isWithinRollback()) {
                cancel(task, new OperationCancelledException(task, reason), now, effects);
            }
        }
    }

    /** Lets the caller go on before the rollback. Returns false if it must wait, because the body may be retried. */
    boolean releaseCaller(OperationTask task, Moment now, LifecycleEffects effects) {
        boolean isDecided = task.requireRun().outcome() != null;
        if (isDecided) {
            notifyCaller(task, now, effects);
        }
        return isDecided;
    }

    private void notifyCaller(OperationTask task, Moment now, LifecycleEffects effects) {
        OperationRun run = task.requireRun();
        if (!run.markCallerNotified()) {
            return;
        }
        Completion completion = run.createCompletion(now.nanos());
        effects.notifyCaller(task, completion, run.result);
        if (!completion.isSuccess()) {
            scheduler.dependencyResolver.onFailure(task, completion);
        }
    }

    /** Ends a running operation without waiting for it, because the executor is closed. */
    void forceEnd(OperationTask task, Moment now, LifecycleEffects effects) {
        task.requireRun()
                .forceEnd(
                        new OperationCancelledException(task, "the executor was closed while it was running"),
                        now.nanos());
        end(task, now, effects);
    }

    /** Ends an operation whose work is complete, and releases its execution slot. */
    void end(OperationTask task, Moment now, LifecycleEffects effects) {
        if (task.report != null) {
            return;
        }
        OperationRun run = task.requireRun();
        runningOperations.remove(task);
        lockWaits.onWaitEnded(task);
        run.markCallerNotified();
        Completion completion = run.createCompletion(now.nanos());
        settle(task, completion, now, effects);
        if (task.outer != null) {
            task.outer.nested.remove(task);
        }
        OperationRun saga = task.saga == null ? null : task.saga.requireRun();
        if (saga != null && run.hasSucceeded() && (saga.isBodyRunning() || saga.awaitsTransaction())) {
            saga.adopt(run);
        }
        scheduler.finish(task, task.toDependents(completion));
        stallDetector.recordProgress(now.nanos());
    }

    private static void settle(OperationTask task, Completion completion, Moment now, LifecycleEffects effects) {
        OperationReport report = OperationReports.of(task, completion, now);
        task.report = report;
        effects.onSettled(task, report);
    }

    List<OperationTask> runningOperations() {
        return List.copyOf(runningOperations);
    }

    boolean isIdle() {
        return runningOperations.isEmpty() && scheduler.registry.unstartedCount() == 0;
    }
}
