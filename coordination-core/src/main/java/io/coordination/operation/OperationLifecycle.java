package io.coordination.operation;

import io.coordination.operation.OperationRegistry.DroppedOperation;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Drives operations, each represented by a {@link Turn}, from submission to completion. {@link TurnScheduler} decides
 * which operation runs next, {@link OperationRun} tracks the progress of that operation, and this class connects the
 * two. It is a pure state machine that receives the time and emits {@link LifecycleEffects}. Each caller is notified of
 * exactly one outcome, each operation ends once, and its execution slot is released once.
 */
final class OperationLifecycle {

    final TurnScheduler scheduler;
    private final StallDetector stallDetector;
    private final SlotShortageDetector shortageDetector = new SlotShortageDetector();
    private final Set<Turn> runningOperations = new LinkedHashSet<>();

    OperationLifecycle(TurnScheduler scheduler, Duration stallThreshold) {
        this.scheduler = scheduler;
        this.stallDetector = new StallDetector(stallThreshold);
    }

    /**
     * Starts an operation in the execution slot of another one, unless it must first wait for a dependency or a key.
     */
    Admission startNested(Turn turn, Turn outer, Moment now, LifecycleEffects effects) {
        Turn duplicate = scheduler.registry.find(turn.id);
        if (duplicate != null && turn.replacesDuplicate() && duplicate.isPending()) {
            scheduler.endUnstarted(duplicate, TurnScheduler.createReplacedCompletion(duplicate, now.nanos()));
        }
        Admission.Refused refused = scheduler.validateNested(turn, outer, now.nanos());
        if (refused != null) {
            return refused;
        }
        Turn unmetDependency = scheduler.findUnmetDependency(turn, outer);
        if (unmetDependency != null) {
            return new Admission.Blocked(new Wait.OnTurn(unmetDependency));
        }
        SkipCause skipCause = scheduler.findNestedSkipCause(turn, now.nanos());
        if (skipCause != null) {
            turn.outer = outer;
            turn.state = Turn.State.FINISHED;
            settle(turn, new Completion(OperationOutcome.SKIPPED, skipCause.toException(), now.nanos()), now, effects);
            return new Admission.Accepted();
        }
        Wait keyWait = turn.key == null ? null : scheduler.tryAcquireKey(turn.key, outer);
        if (keyWait != null) {
            return new Admission.Blocked(keyWait);
        }
        scheduler.beginNested(turn, outer);
        OperationRun outerRun = outer.requireRun();
        outer.nested = Turn.addTo(outer.nested, turn);
        outer.addWait(new Wait.OnTurn(turn));
        turn.isForRollback = !outerRun.isBodyRunning() || outer.isRollback;
        begin(turn, turn.isForRollback ? Alarm.NEVER : outerRun.bodyDeadline, now, effects);
        return new Admission.Accepted();
    }

    /** Ends a step: settles the operations that the step has dropped, and grants free slots to the next ones. */
    void endStep(Moment now, LifecycleEffects effects) {
        for (DroppedOperation dropped = scheduler.registry.dropped.poll();
                dropped != null;
                dropped = scheduler.registry.dropped.poll()) {
            settle(dropped.turn(), dropped.ending(), now, effects);
        }
        for (Turn next = scheduler.grantNext(); next != null; next = scheduler.grantNext()) {
            begin(next, Alarm.NEVER, now, effects);
        }
        if (shortageDetector.shouldReport(scheduler.registry.queue.first(), now.nanos())) {
            effects.onSlotShortage();
        }
        stallDetector.recordQueueSize(scheduler.registry.queuedCount, now.nanos());
        if (scheduler.registry.unstartedCount() > 0) {
            effects.wakeAt(Math.min(scheduler.registry.nextExpiry(), stallDetector.dueAt()));
        }
    }

    void lendSlot(Turn turn, Turn lender, Moment now, LifecycleEffects effects) {
        scheduler.lend(turn, lender);
        begin(turn, Alarm.NEVER, now, effects);
    }

    private void begin(Turn turn, long latestDeadline, Moment now, LifecycleEffects effects) {
        OperationRun run = new OperationRun(turn);
        turn.run = run;
        runningOperations.add(turn);
        turn.firstStep = run.begin(now.nanos(), latestDeadline);
        effects.wakeAt(run.wakeAt());
        stallDetector.recordProgress(now.nanos());
        effects.onStarted(turn, now);
    }

    /** Called when the body has returned or thrown; see {@link OperationRun#onBodyExited}. */
    Step onBodyExited(
            Turn turn,
            int attempt,
            boolean bodyStarted,
            @Nullable Object value,
            @Nullable Throwable thrown,
            Moment now,
            LifecycleEffects effects) {
        if (thrown != null) {
            cancelNested(turn, now, effects);
        }
        return afterTransition(
                turn, turn.requireRun().onBodyExited(attempt, bodyStarted, value, thrown, now.nanos()), now, effects);
    }

    Step onNestedExited(Turn turn, Moment now, LifecycleEffects effects) {
        return afterTransition(turn, turn.requireRun().onNestedExited(now.nanos()), now, effects);
    }

    Step onPauseElapsed(Turn turn, Moment now, LifecycleEffects effects) {
        return afterTransition(turn, turn.requireRun().onPauseElapsed(now.nanos()), now, effects);
    }

    /**
     * Called when the rollback of {@code target} has returned or thrown. The target is the operation itself or one
     * nested in it.
     */
    Step onRollbackExited(
            Turn turn, Turn target, @Nullable Throwable thrown, boolean ran, Moment now, LifecycleEffects effects) {
        Step next = turn.requireRun().onRollbackExited(thrown, ran, now.nanos());
        boolean isRetried = next instanceof Step.Pause pause && !pause.endsEarly();
        if (target != turn && !isRetried) {
            scheduler.onRolledBack(target, new Completion(OperationOutcome.FAILED, thrown, now.nanos()));
        }
        return afterTransition(turn, next, now, effects);
    }

    /**
     * Called when the caller's transaction has completed. If it was rolled back, a successful operation in it is rolled
     * back too.
     */
    Step onTransactionEnded(Turn turn, boolean committed, Moment now, LifecycleEffects effects) {
        if (!committed) {
            invalidate(turn, "the transaction in which it was called was rolled back", now, effects);
        }
        turn.awaitsTransaction = false;
        return afterTransition(turn, turn.requireRun().leaveTransaction(now.nanos()), now, effects);
    }

    private Step afterTransition(Turn turn, Step next, Moment now, LifecycleEffects effects) {
        OperationRun run = turn.requireRun();
        if (run.awaitsTransaction() && !turn.awaitsTransaction) {
            notifyCaller(turn, now, effects);
            effects.onAwaitingTransaction(turn);
            scheduler.awaitTransaction(turn, run.createCompletion(now.nanos()));
            stallDetector.recordProgress(now.nanos());
        }
        effects.wakeAt(run.wakeAt());
        return next;
    }

    /** Performs the actions that are due for running operations. Returns the time of the next due action. */
    long tick(Moment now, LifecycleEffects effects) {
        long next = scheduler.registry.nextExpiry();
        for (Turn turn : runningOperations()) {
            for (OperationRun.DueAction due : turn.requireRun().tick(now.nanos())) {
                switch (due) {
                    case NOTIFY_CALLER -> notifyCaller(turn, now, effects);
                    case STOP_BODY -> stop(turn, now, effects);
                    case STOP_ROLLBACK -> {
                        effects.stopRollback(turn);
                        cancelNested(turn, now, effects);
                    }
                    case ABANDON -> abandon(turn, now, effects);
                }
            }
            next = Math.min(next, turn.requireRun().wakeAt());
        }
        if (stallDetector.isDue(now.nanos()) && scheduler.registry.queuedCount > 0) {
            effects.onStalled(stallDetector.threshold, now);
        }
        return Math.min(next, stallDetector.dueAt());
    }

    void expire(Moment now) {
        for (Turn turn = scheduler.registry.nextExpired(now.nanos());
                turn != null;
                turn = scheduler.registry.nextExpired(now.nanos())) {
            Throwable cause = OperationTimeoutException.queued(
                    turn.operation.name(), turn.id, OperationReports.waitTimeOf(turn, now));
            scheduler.endUnstarted(turn, new Completion(OperationOutcome.EXPIRED, cause, now.nanos()));
        }
    }

    private void abandon(Turn turn, Moment now, LifecycleEffects effects) {
        effects.onAbandoned(turn, now);
        OnAbandoned policy = turn.options.onAbandoned();
        if (turn.hasSlot && policy != OnAbandoned.HOLD) {
            scheduler.releaseSlot(turn);
            if (policy == OnAbandoned.RELEASE_ALL) {
                scheduler.releaseKeys(turn);
            }
        }
    }

    /** Cancels an operation, whether or not it is running. Returns false if its outcome has already been decided. */
    boolean cancel(Turn turn, Throwable cause, Moment now, LifecycleEffects effects) {
        if (turn.isPending()) {
            scheduler.endUnstarted(turn, new Completion(OperationOutcome.CANCELLED, cause, now.nanos()));
            return true;
        }
        OperationRun run = turn.run;
        if (run == null || !run.cancel(OperationOutcome.CANCELLED, cause, now.nanos())) {
            return false;
        }
        stop(turn, now, effects);
        effects.wakeAt(run.wakeAt());
        return true;
    }

    private void stop(Turn turn, Moment now, LifecycleEffects effects) {
        OperationRun run = turn.requireRun();
        notifyCaller(turn, now, effects);
        effects.stop(turn, Objects.requireNonNull(run.failure));
        if (run.isBodyRunning()) {
            cancelNested(turn, now, effects);
        }
    }

    void cancelNested(Turn turn, Moment now, LifecycleEffects effects) {
        for (Turn nested : List.copyOf(turn.nested)) {
            invalidate(nested, "the operation " + turn.id + " is being stopped", now, effects);
        }
    }

    private void invalidate(Turn turn, String reason, Moment now, LifecycleEffects effects) {
        Throwable cause = new OperationCancelledException(turn, reason);
        turn.requireRun().invalidateSuccess(cause);
        cancel(turn, cause, now, effects);
    }

    /** Cancels the operations that have not started, and returns their number. */
    int cancelQueued(String reason, boolean keepCritical, Moment now, LifecycleEffects effects) {
        int count = 0;
        for (Turn turn : scheduler.registry.listUnstarted()) {
            boolean isKept = keepCritical && turn.priority == Priority.CRITICAL;
            if (!isKept && turn.isPending()) {
                cancel(turn, new OperationCancelledException(turn, reason), now, effects);
                count++;
            }
        }
        return count;
    }

    void cancelAll(String reason, Moment now, LifecycleEffects effects) {
        cancelQueued(reason, false, now, effects);
        for (Turn turn : runningOperations()) {
            if (!turn.isWithinRollback()) {
                cancel(turn, new OperationCancelledException(turn, reason), now, effects);
            }
        }
    }

    private void notifyCaller(Turn turn, Moment now, LifecycleEffects effects) {
        OperationRun run = turn.requireRun();
        if (!run.markCallerNotified()) {
            return;
        }
        Completion completion = run.createCompletion(now.nanos());
        effects.notifyCaller(turn, completion, run.result);
        if (!completion.isSuccess()) {
            scheduler.onFailure(turn, completion);
        }
    }

    /** Ends a running operation without waiting for it, because the executor is closed. */
    void forceEnd(Turn turn, Moment now, LifecycleEffects effects) {
        turn.requireRun()
                .forceEnd(
                        new OperationCancelledException(turn, "the executor was closed while it was running"),
                        now.nanos());
        end(turn, now, effects);
    }

    /** Ends an operation whose work is complete, and releases its execution slot. */
    void end(Turn turn, Moment now, LifecycleEffects effects) {
        if (turn.report != null) {
            return;
        }
        OperationRun run = turn.requireRun();
        runningOperations.remove(turn);
        run.markCallerNotified();
        Completion completion = run.createCompletion(now.nanos());
        settle(turn, completion, now, effects);
        if (turn.outer != null) {
            endNested(turn, run, turn.outer);
        }
        if (completion.isSuccess() && !run.hasSucceeded()) {
            completion = completion.asFailure();
            scheduler.registry.retainOutcome(turn, completion);
        }
        scheduler.finish(turn, completion);
        stallDetector.recordProgress(now.nanos());
    }

    private static void endNested(Turn turn, OperationRun run, Turn outer) {
        OperationRun outerRun = outer.requireRun();
        outer.nested = Turn.removeFrom(outer.nested, turn);
        if (run.hasSucceeded() && !outer.isRollback && (outerRun.isBodyRunning() || outerRun.awaitsTransaction())) {
            outerRun.adopt(run);
        }
    }

    private static void settle(Turn turn, Completion completion, Moment now, LifecycleEffects effects) {
        OperationReport report = OperationReports.of(turn, completion, now);
        turn.report = report;
        effects.onSettled(turn, report);
    }

    List<Turn> runningOperations() {
        return List.copyOf(runningOperations);
    }

    boolean isIdle() {
        return runningOperations.isEmpty() && scheduler.registry.unstartedCount() == 0;
    }
}
