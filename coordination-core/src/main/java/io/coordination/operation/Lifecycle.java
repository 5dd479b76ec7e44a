package io.coordination.operation;

import io.coordination.operation.TurnBook.Dropped;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Drives operations from submission to completion. {@link Turns} decides which operation runs next, {@link Run} tracks
 * the progress of that operation, and this class connects the two. It is a pure state machine that receives the time
 * and emits {@link Effects}. Each caller is notified of exactly one outcome, each operation ends once, and its turn is
 * passed on once.
 */
final class Lifecycle {

    final Turns turns;
    private final Stall stall;
    private final SlotShortage shortage = new SlotShortage();
    private final Set<Turn> begun = new LinkedHashSet<>();

    Lifecycle(Turns turns, Duration stallThreshold) {
        this.turns = turns;
        this.stall = new Stall(stallThreshold);
    }

    /** Starts an operation within the turn of another one, unless it first has to wait for something else. */
    Admission nest(Turn turn, Turn outer, Moment now, Effects out) {
        Turn other = turns.book.find(turn.id);
        if (other != null && turn.replaces() && other.hasNotBegun()) {
            turns.endUnbegun(other, Turns.replaced(other, now.nanos()));
        }
        Admission.Refused refused = turns.objectionWithin(turn, outer, now.nanos());
        if (refused != null) {
            return refused;
        }
        Turn unmet = turns.unmet(turn, outer);
        if (unmet != null) {
            return new Admission.Blocked(new Wait.OnTurn(unmet));
        }
        Skipped skipped = turns.skippedWithin(turn, now.nanos());
        if (skipped != null) {
            turn.outer = outer;
            turn.state = Turn.State.OVER;
            settle(turn, new Ending(OperationOutcome.SKIPPED, skipped.exception(), now.nanos()), now, out);
            return new Admission.Entered();
        }
        Wait forKey = turn.key == null ? null : turns.takeKey(turn.key, outer);
        if (forKey != null) {
            return new Admission.Blocked(forKey);
        }
        turns.beginWithin(turn, outer);
        Run around = outer.begun();
        outer.nested = Turn.with(outer.nested, turn);
        outer.blockedBy(new Wait.OnTurn(turn));
        turn.isForRollback = !around.isBodyInside() || outer.isRollback;
        begin(turn, turn.isForRollback ? Alarm.NEVER : around.bodyBy, now, out);
        return new Admission.Entered();
    }

    /** Ends a step: settles the operations that the step has dropped, and grants free slots to the next ones. */
    void endStep(Moment now, Effects out) {
        for (Dropped each = turns.book.dropped.poll(); each != null; each = turns.book.dropped.poll()) {
            settle(each.turn(), each.how(), now, out);
        }
        for (Turn next = turns.grantNext(); next != null; next = turns.grantNext()) {
            begin(next, Alarm.NEVER, now, out);
        }
        if (shortage.isNoticed(turns.book.queue.first(), now.nanos())) {
            out.shortOfSlots();
        }
        stall.queued(turns.book.queued, now.nanos());
        if (turns.book.unbegunCount() > 0) {
            out.wakeAt(Math.min(turns.book.nextExpiry(), stall.due()));
        }
    }

    void lend(Turn turn, Turn lender, Moment now, Effects out) {
        turns.lend(turn, lender);
        begin(turn, Alarm.NEVER, now, out);
    }

    private void begin(Turn turn, long latest, Moment now, Effects out) {
        Run run = new Run(turn);
        turn.run = run;
        begun.add(turn);
        turn.next = run.begin(now.nanos(), latest);
        out.wakeAt(run.wakeAt());
        stall.moved(now.nanos());
        out.begun(turn, now);
    }

    /** Called when the body has returned or thrown; see {@link Run#bodyLeft}. */
    Step bodyLeft(
            Turn turn,
            int attempt,
            boolean reached,
            @Nullable Object value,
            @Nullable Throwable thrown,
            Moment now,
            Effects out) {
        if (thrown != null) {
            cancelNested(turn, now, out);
        }
        return follow(turn, turn.begun().bodyLeft(attempt, reached, value, thrown, now.nanos()), now, out);
    }

    Step nestedLeft(Turn turn, Moment now, Effects out) {
        return follow(turn, turn.begun().nestedLeft(now.nanos()), now, out);
    }

    Step pauseOver(Turn turn, Moment now, Effects out) {
        return follow(turn, turn.begun().pauseOver(now.nanos()), now, out);
    }

    /**
     * Called when the rollback of {@code target} has returned or thrown. The target is the operation itself or one
     * nested in it.
     */
    Step undone(Turn turn, Turn undoes, @Nullable Throwable thrown, boolean ran, Moment now, Effects out) {
        Step next = turn.begun().undone(thrown, ran, now.nanos());
        boolean isTriedAgain = next instanceof Step.Pause pause && !pause.endsEarly();
        if (undoes != turn && !isTriedAgain) {
            turns.undone(undoes, new Ending(OperationOutcome.FAILED, thrown, now.nanos()));
        }
        return follow(turn, next, now, out);
    }

    /**
     * Called when the caller's transaction has completed. If it was rolled back, a successful operation in it is rolled
     * back too.
     */
    Step transactionEnded(Turn turn, boolean committed, Moment now, Effects out) {
        if (!committed) {
            lose(turn, "the transaction in which it was called was rolled back", now, out);
        }
        turn.awaitsTransaction = false;
        return follow(turn, turn.begun().leaveTransaction(now.nanos()), now, out);
    }

    private Step follow(Turn turn, Step next, Moment now, Effects out) {
        Run run = turn.begun();
        if (run.awaitsTransaction() && !turn.awaitsTransaction) {
            tell(turn, now, out);
            out.awaitsTransaction(turn);
            turns.awaitTransaction(turn, run.ending(now.nanos()));
            stall.moved(now.nanos());
        }
        out.wakeAt(run.wakeAt());
        return next;
    }

    /** Performs the actions that are due for running operations. Returns the time of the next due action. */
    long tick(Moment now, Effects out) {
        long next = turns.book.nextExpiry();
        for (Turn turn : begun()) {
            for (Run.Due due : turn.begun().tick(now.nanos())) {
                switch (due) {
                    case TELL -> tell(turn, now, out);
                    case STOP_BODY -> stop(turn, now, out);
                    case STOP_ROLLBACK -> {
                        out.stopRollback(turn);
                        cancelNested(turn, now, out);
                    }
                    case ABANDON -> abandon(turn, now, out);
                }
            }
            next = Math.min(next, turn.begun().wakeAt());
        }
        if (stall.isDue(now.nanos()) && turns.book.queued > 0) {
            out.stalled(stall.threshold, now);
        }
        return Math.min(next, stall.due());
    }

    void expire(Moment now) {
        for (Turn turn = turns.book.nextExpired(now.nanos());
                turn != null;
                turn = turns.book.nextExpired(now.nanos())) {
            Throwable why = OperationTimeoutException.queued(
                    turn.operation.name(), turn.id, OperationReports.waited(turn, now));
            turns.endUnbegun(turn, new Ending(OperationOutcome.EXPIRED, why, now.nanos()));
        }
    }

    private void abandon(Turn turn, Moment now, Effects out) {
        out.abandoned(turn, now);
        OnAbandoned then = turn.options.onAbandoned();
        if (turn.hasSlot && then != OnAbandoned.HOLD) {
            turns.releaseSlot(turn);
            if (then == OnAbandoned.RELEASE_ALL) {
                turns.releaseKeys(turn);
            }
        }
    }

    /** Cancels an operation, whether or not it is running. Returns false if its outcome has already been decided. */
    boolean cancel(Turn turn, Throwable why, Moment now, Effects out) {
        if (turn.hasNotBegun()) {
            turns.endUnbegun(turn, new Ending(OperationOutcome.CANCELLED, why, now.nanos()));
            return true;
        }
        Run run = turn.run;
        if (run == null || !run.cancel(OperationOutcome.CANCELLED, why, now.nanos())) {
            return false;
        }
        stop(turn, now, out);
        out.wakeAt(run.wakeAt());
        return true;
    }

    private void stop(Turn turn, Moment now, Effects out) {
        Run run = turn.begun();
        tell(turn, now, out);
        out.stop(turn, Objects.requireNonNull(run.failure));
        if (run.isBodyInside()) {
            cancelNested(turn, now, out);
        }
    }

    void cancelNested(Turn turn, Moment now, Effects out) {
        for (Turn nested : List.copyOf(turn.nested)) {
            lose(nested, "the operation " + turn.id + " is being stopped", now, out);
        }
    }

    private void lose(Turn turn, String reason, Moment now, Effects out) {
        Throwable why = new OperationCancelledException(turn, reason);
        turn.begun().lose(why);
        cancel(turn, why, now, out);
    }

    /** Cancels the operations whose turn has not come, and returns their number. */
    int cancelQueued(String reason, boolean sparesCritical, Moment now, Effects out) {
        int count = 0;
        for (Turn turn : turns.book.unbegun()) {
            boolean isSpared = sparesCritical && turn.priority == Priority.CRITICAL;
            if (!isSpared && turn.hasNotBegun()) {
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

    private void tell(Turn turn, Moment now, Effects out) {
        Run run = turn.begun();
        if (!run.tell()) {
            return;
        }
        Ending how = run.ending(now.nanos());
        out.told(turn, how, run.result);
        if (!how.isSuccess()) {
            turns.failed(turn, how);
        }
    }

    /** Ends a running operation without waiting for it, because the executor is closed. */
    void giveUp(Turn turn, Moment now, Effects out) {
        turn.begun().giveUp(new OperationCancelledException(turn, "the executor was closed while it was running"), now.nanos());
        end(turn, now, out);
    }

    /** Ends an operation whose work is complete, and passes on its turn. */
    void end(Turn turn, Moment now, Effects out) {
        if (turn.report != null) {
            return;
        }
        Run run = turn.begun();
        begun.remove(turn);
        run.tell();
        Ending how = run.ending(now.nanos());
        settle(turn, how, now, out);
        if (turn.outer != null) {
            endNested(turn, run, turn.outer);
        }
        if (how.isSuccess() && !run.hasSucceeded()) {
            how = how.asFailure();
            turns.book.remember(turn, how);
        }
        turns.over(turn, how);
        stall.moved(now.nanos());
    }

    private static void endNested(Turn turn, Run run, Turn outer) {
        Run around = outer.begun();
        outer.nested = Turn.without(outer.nested, turn);
        if (run.hasSucceeded() && !outer.isRollback && (around.isBodyInside() || around.awaitsTransaction())) {
            around.adopt(run);
        }
    }

    private static void settle(Turn turn, Ending how, Moment now, Effects out) {
        OperationReport report = OperationReports.of(turn, how, now);
        turn.report = report;
        out.settled(turn, report);
    }

    List<Turn> begun() {
        return List.copyOf(begun);
    }

    boolean isIdle() {
        return begun.isEmpty() && turns.book.unbegunCount() == 0;
    }
}
