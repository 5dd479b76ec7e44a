package io.coordination.operation;

import io.coordination.operation.OperationRegistry.Dropped;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Drives operations from submission to completion. {@link TurnScheduler} decides which operation runs next,
 * {@link OperationRun} tracks the progress of that operation, and this class connects the two. It is a pure state
 * machine that receives the time and emits {@link Effects}. Each caller is notified of exactly one outcome, each
 * operation ends once, and its execution slot is released once.
 */
final class Lifecycle {

    final TurnScheduler turns;
    private final StallDetector stall;
    private final SlotShortageDetector shortage = new SlotShortageDetector();
    private final Set<Turn> begun = new LinkedHashSet<>();

    Lifecycle(TurnScheduler turns, Duration stallThreshold) {
        this.turns = turns;
        this.stall = new StallDetector(stallThreshold);
    }

    /**
     * Starts an operation in the execution slot of another one, unless it must first wait for a dependency or a key.
     */
    Admission nest(Turn turn, Turn outer, Moment now, Effects out) {
        Turn other = turns.registry.find(turn.id);
        if (other != null && turn.replacesDuplicate() && other.isPending()) {
            turns.endUnstarted(other, TurnScheduler.replacementEnding(other, now.nanos()));
        }
        Admission.Refused refused = turns.validateNested(turn, outer, now.nanos());
        if (refused != null) {
            return refused;
        }
        Turn unmet = turns.findUnmetDependency(turn, outer);
        if (unmet != null) {
            return new Admission.Blocked(new Wait.OnTurn(unmet));
        }
        SkipCause skipped = turns.findNestedSkipCause(turn, now.nanos());
        if (skipped != null) {
            turn.outer = outer;
            turn.state = Turn.State.FINISHED;
            settle(turn, new Ending(OperationOutcome.SKIPPED, skipped.exception(), now.nanos()), now, out);
            return new Admission.Entered();
        }
        Wait keyWait = turn.key == null ? null : turns.tryAcquireKey(turn.key, outer);
        if (keyWait != null) {
            return new Admission.Blocked(keyWait);
        }
        turns.beginWithin(turn, outer);
        OperationRun outerRun = outer.requireRun();
        outer.nested = Turn.with(outer.nested, turn);
        outer.addWait(new Wait.OnTurn(turn));
        turn.isForRollback = !outerRun.isBodyRunning() || outer.isRollback;
        begin(turn, turn.isForRollback ? Alarm.NEVER : outerRun.bodyDeadline, now, out);
        return new Admission.Entered();
    }

    /** Ends a step: settles the operations that the step has dropped, and grants free slots to the next ones. */
    void endStep(Moment now, Effects out) {
        for (Dropped dropped = turns.registry.dropped.poll();
                dropped != null;
                dropped = turns.registry.dropped.poll()) {
            settle(dropped.turn(), dropped.ending(), now, out);
        }
        for (Turn next = turns.grantNext(); next != null; next = turns.grantNext()) {
            begin(next, Alarm.NEVER, now, out);
        }
        if (shortage.shouldReport(turns.registry.queue.first(), now.nanos())) {
            out.slotShortage();
        }
        stall.recordQueueSize(turns.registry.queued, now.nanos());
        if (turns.registry.unstartedCount() > 0) {
            out.wakeAt(Math.min(turns.registry.nextExpiry(), stall.due()));
        }
    }

    void lend(Turn turn, Turn lender, Moment now, Effects out) {
        turns.lend(turn, lender);
        begin(turn, Alarm.NEVER, now, out);
    }

    private void begin(Turn turn, long latest, Moment now, Effects out) {
        OperationRun run = new OperationRun(turn);
        turn.run = run;
        begun.add(turn);
        turn.next = run.begin(now.nanos(), latest);
        out.wakeAt(run.wakeAt());
        stall.recordProgress(now.nanos());
        out.started(turn, now);
    }

    /** Called when the body has returned or thrown; see {@link OperationRun#bodyExited}. */
    Step bodyExited(
            Turn turn,
            int attempt,
            boolean bodyStarted,
            @Nullable Object value,
            @Nullable Throwable thrown,
            Moment now,
            Effects out) {
        if (thrown != null) {
            cancelNested(turn, now, out);
        }
        return afterTransition(
                turn, turn.requireRun().bodyExited(attempt, bodyStarted, value, thrown, now.nanos()), now, out);
    }

    Step nestedExited(Turn turn, Moment now, Effects out) {
        return afterTransition(turn, turn.requireRun().nestedExited(now.nanos()), now, out);
    }

    Step pauseElapsed(Turn turn, Moment now, Effects out) {
        return afterTransition(turn, turn.requireRun().pauseElapsed(now.nanos()), now, out);
    }

    /**
     * Called when the rollback of {@code target} has returned or thrown. The target is the operation itself or one
     * nested in it.
     */
    Step undone(Turn turn, Turn target, @Nullable Throwable thrown, boolean ran, Moment now, Effects out) {
        Step next = turn.requireRun().undone(thrown, ran, now.nanos());
        boolean isRetried = next instanceof Step.Pause pause && !pause.endsEarly();
        if (target != turn && !isRetried) {
            turns.onRolledBack(target, new Ending(OperationOutcome.FAILED, thrown, now.nanos()));
        }
        return afterTransition(turn, next, now, out);
    }

    /**
     * Called when the caller's transaction has completed. If it was rolled back, a successful operation in it is rolled
     * back too.
     */
    Step transactionEnded(Turn turn, boolean committed, Moment now, Effects out) {
        if (!committed) {
            invalidate(turn, "the transaction in which it was called was rolled back", now, out);
        }
        turn.awaitsTransaction = false;
        return afterTransition(turn, turn.requireRun().leaveTransaction(now.nanos()), now, out);
    }

    private Step afterTransition(Turn turn, Step next, Moment now, Effects out) {
        OperationRun run = turn.requireRun();
        if (run.awaitsTransaction() && !turn.awaitsTransaction) {
            notifyCaller(turn, now, out);
            out.awaitsTransaction(turn);
            turns.awaitTransaction(turn, run.ending(now.nanos()));
            stall.recordProgress(now.nanos());
        }
        out.wakeAt(run.wakeAt());
        return next;
    }

    /** Performs the actions that are due for running operations. Returns the time of the next due action. */
    long tick(Moment now, Effects out) {
        long next = turns.registry.nextExpiry();
        for (Turn turn : begun()) {
            for (OperationRun.DueAction due : turn.requireRun().tick(now.nanos())) {
                switch (due) {
                    case NOTIFY_CALLER -> notifyCaller(turn, now, out);
                    case STOP_BODY -> stop(turn, now, out);
                    case STOP_ROLLBACK -> {
                        out.stopRollback(turn);
                        cancelNested(turn, now, out);
                    }
                    case ABANDON -> abandon(turn, now, out);
                }
            }
            next = Math.min(next, turn.requireRun().wakeAt());
        }
        if (stall.isDue(now.nanos()) && turns.registry.queued > 0) {
            out.stalled(stall.threshold, now);
        }
        return Math.min(next, stall.due());
    }

    void expire(Moment now) {
        for (Turn turn = turns.registry.nextExpired(now.nanos());
                turn != null;
                turn = turns.registry.nextExpired(now.nanos())) {
            Throwable cause = OperationTimeoutException.queued(
                    turn.operation.name(), turn.id, OperationReports.waited(turn, now));
            turns.endUnstarted(turn, new Ending(OperationOutcome.EXPIRED, cause, now.nanos()));
        }
    }

    private void abandon(Turn turn, Moment now, Effects out) {
        out.abandoned(turn, now);
        OnAbandoned policy = turn.options.onAbandoned();
        if (turn.hasSlot && policy != OnAbandoned.HOLD) {
            turns.releaseSlot(turn);
            if (policy == OnAbandoned.RELEASE_ALL) {
                turns.releaseKeys(turn);
            }
        }
    }

    /** Cancels an operation, whether or not it is running. Returns false if its outcome has already been decided. */
    boolean cancel(Turn turn, Throwable cause, Moment now, Effects out) {
        if (turn.isPending()) {
            turns.endUnstarted(turn, new Ending(OperationOutcome.CANCELLED, cause, now.nanos()));
            return true;
        }
        OperationRun run = turn.run;
        if (run == null || !run.cancel(OperationOutcome.CANCELLED, cause, now.nanos())) {
            return false;
        }
        stop(turn, now, out);
        out.wakeAt(run.wakeAt());
        return true;
    }

    private void stop(Turn turn, Moment now, Effects out) {
        OperationRun run = turn.requireRun();
        notifyCaller(turn, now, out);
        out.stop(turn, Objects.requireNonNull(run.failure));
        if (run.isBodyRunning()) {
            cancelNested(turn, now, out);
        }
    }

    void cancelNested(Turn turn, Moment now, Effects out) {
        for (Turn nested : List.copyOf(turn.nested)) {
            invalidate(nested, "the operation " + turn.id + " is being stopped", now, out);
        }
    }

    private void invalidate(Turn turn, String reason, Moment now, Effects out) {
        Throwable cause = new OperationCancelledException(turn, reason);
        turn.requireRun().invalidateSuccess(cause);
        cancel(turn, cause, now, out);
    }

    /** Cancels the operations that have not started, and returns their number. */
    int cancelQueued(String reason, boolean keepCritical, Moment now, Effects out) {
        int count = 0;
        for (Turn turn : turns.registry.unstarted()) {
            boolean isKept = keepCritical && turn.priority == Priority.CRITICAL;
            if (!isKept && turn.isPending()) {
                cancel(turn, new OperationCancelledException(turn, reason), now, out);
                count++;
            }
        }
        return count;
    }

    void cancelAll(String reason, Moment now, Effects out) {
        cancelQueued(reason, false, now, out);
        for (Turn turn : begun()) {
            if (!turn.isWithinRollback()) {
                cancel(turn, new OperationCancelledException(turn, reason), now, out);
            }
        }
    }

    private void notifyCaller(Turn turn, Moment now, Effects out) {
        OperationRun run = turn.requireRun();
        if (!run.markCallerNotified()) {
            return;
        }
        Ending ending = run.ending(now.nanos());
        out.notifyCaller(turn, ending, run.result);
        if (!ending.isSuccess()) {
            turns.onFailure(turn, ending);
        }
    }

    /** Ends a running operation without waiting for it, because the executor is closed. */
    void forceEnd(Turn turn, Moment now, Effects out) {
        turn.requireRun()
                .forceEnd(
                        new OperationCancelledException(turn, "the executor was closed while it was running"),
                        now.nanos());
        end(turn, now, out);
    }

    /** Ends an operation whose work is complete, and releases its execution slot. */
    void end(Turn turn, Moment now, Effects out) {
        if (turn.report != null) {
            return;
        }
        OperationRun run = turn.requireRun();
        begun.remove(turn);
        run.markCallerNotified();
        Ending ending = run.ending(now.nanos());
        settle(turn, ending, now, out);
        if (turn.outer != null) {
            endNested(turn, run, turn.outer);
        }
        if (ending.isSuccess() && !run.hasSucceeded()) {
            ending = ending.asFailure();
            turns.registry.remember(turn, ending);
        }
        turns.finish(turn, ending);
        stall.recordProgress(now.nanos());
    }

    private static void endNested(Turn turn, OperationRun run, Turn outer) {
        OperationRun outerRun = outer.requireRun();
        outer.nested = Turn.without(outer.nested, turn);
        if (run.hasSucceeded() && !outer.isRollback && (outerRun.isBodyRunning() || outerRun.awaitsTransaction())) {
            outerRun.adopt(run);
        }
    }

    private static void settle(Turn turn, Ending ending, Moment now, Effects out) {
        OperationReport report = OperationReports.of(turn, ending, now);
        turn.report = report;
        out.settled(turn, report);
    }

    List<Turn> begun() {
        return List.copyOf(begun);
    }

    boolean isIdle() {
        return begun.isEmpty() && turns.registry.unstartedCount() == 0;
    }
}
