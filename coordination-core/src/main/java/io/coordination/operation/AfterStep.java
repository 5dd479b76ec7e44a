package io.coordination.operation;

import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.runtime.RunningBody;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The effects of one step, which are collected under the executor's lock and applied after it is released. User code
 * runs on other threads, so nothing here waits for it.
 */
final class AfterStep implements Effects {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    /**
     * The parts of the executor on which effects act.
     *
     * @param workers runs an operation on a worker once its turn has come
     * @param signalProgress wakes the threads that are waiting on the lock
     */
    record Targets(
            Lifecycle lifecycle,
            ObserverQueue observers,
            Alarm alarm,
            Executor callbacks,
            Consumer<OperationCall<?>> workers,
            Runnable moved) {}

    private final Targets targets;
    private final boolean isOnTimer;

    private @Nullable List<Runnable> effects;
    private @Nullable List<Runnable> callbacks;
    /** The operations to be run by workers. */
    private @Nullable List<OperationCall<?>> begun;

    /** @param isOnTimer whether the step runs on the timer thread */
    AfterStep(Targets targets, boolean isOnTimer) {
        this.targets = targets;
        this.isOnTimer = isOnTimer;
    }

    @Override
    public void begun(Turn turn, Moment now) {
        Duration waited = OperationReports.waited(turn, now);
        targets.observers.add(observer -> observer.started(turn.id, turn.operation.name(), turn.priority, waited));
        log.debug("{} is starting after waiting {}", turn, waited);
        OperationCall<?> call = (OperationCall<?>) turn;
        call.signalTurn();
        if (turn.hasSlot && !turn.boundToThread) {
            begun = Turn.with(begun, call);
        }
    }

    @Override
    public void told(Turn turn, Ending how, @Nullable Object result) {
        effects =
                Turn.with(effects, () -> passOn(((OperationCall<?>) turn).tell(how.outcome(), result, how.failure())));
        targets.moved.run();
    }

    /**
     * Completes a future on this thread if it has no dependent stages, and otherwise on the callback executor, because
     * the stages may block.
     */
    private void passOn(@Nullable ResultFuture<?> future) {
        if (future == null) {
            return;
        }
        if (isOnTimer || future.hasStages()) {
            callbacks = Turn.with(callbacks, future::passOn);
        } else {
            future.passOn();
        }
    }

    @Override
    public void stop(Turn turn, Throwable why) {
        OperationCall<?> call = (OperationCall<?>) turn;
        call.cancellation = why;
        if (call.options.interrupt()) {
            interrupt(call.inside);
        }
        for (Runnable action : call.takeOnCancel()) {
            callbacks = Turn.with(callbacks, () -> onCancel(turn, action));
        }
    }

    private static void onCancel(Turn turn, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error failed) {
            log.warn("An onCancel action of {} failed", turn, failed);
        }
    }

    @Override
    public void stopRollback(Turn turn) {
        interrupt(((OperationCall<?>) turn).undoing);
    }

    private void interrupt(@Nullable RunningBody inside) {
        if (inside != null) {
            effects = Turn.with(effects, inside::interrupt);
        }
    }

    @Override
    public void abandoned(Turn turn, Moment now) {
        OperationCall<?> call = (OperationCall<?>) turn;
        OperationStatus status = call.status(now);
        RollbackReport rollback = turn.begun().rollbackInside(now.nanos());
        RunningBody inside = rollback == null ? call.inside : call.undoing;
        Throwable stack = inside == null ? null : inside.stack();
        log.warn(
                "{} {} ({}) is still running although it was cancelled {} ago; {}." + " Its turn is handled according to onAbandoned={}. Make it respond to {}.",
                rollback == null ? "The operation" : "The rollback of",
                turn.id,
                call.name(),
                turn.options.cancelGrace(),
                stack == null
                        ? "its method has returned, but the returned stage has not completed, or work" + " that it started has not finished"
                        : "it is running on the thread " + call.thread,
                turn.options.onAbandoned(),
                rollback == null ? "interrupts, or OperationContext.onCancel" : "interrupts",
                stack);
        targets.observers.add(observer -> observer.abandoned(status));
        if (rollback != null) {
            targets.observers.add(observer -> observer.rollbackAbandoned(rollback));
        }
        targets.moved.run();
    }

    @Override
    public void awaitsTransaction(Turn turn) {
        log.debug("{} is waiting for the transaction of its caller", turn);
        if (turn.caller != null) {
            turn.caller.awaits(turn);
        }
        targets.moved.run();
    }

    @Override
    public void settled(Turn turn, OperationReport report) {
        log.debug(turn.run == null ? "{} ended as {} before its turn came" : "{} has finished: {}", turn, report.outcome());
        OperationCall<?> call = (OperationCall<?>) turn;
        Object result = turn.run == null ? null : turn.run.result;
        // Notify the caller again: the thread responsible may not have done so yet, and the result must complete before
        // the report
        effects = Turn.with(effects, () -> {
            passOn(call.tell(report.outcome(), result, report.failure()));
            passOn(call.complete(report));
        });
        report.rollbacks().forEach(rollback -> targets.observers.add(observer -> observer.rolledBack(rollback)));
        targets.observers.add(observer -> observer.settled(report));
        if (call.surrounding != Surrounding.NONE) {
            targets.observers.addTask(() -> endSurrounding(call, report));
        }
        call.signalTurn();
        targets.moved.run();
    }

    private static void endSurrounding(OperationCall<?> call, OperationReport report) {
        try {
            call.surrounding.ended(report);
        } catch (RuntimeException | Error failed) {
            log.error("The surrounding of {} failed after the operation had finished", call, failed);
        }
    }

    @Override
    public void stalled(Duration since, Moment now) {
        List<OperationStatus> running = targets.lifecycle.begun().stream()
                .map(turn -> ((OperationCall<?>) turn).status(now))
                .toList();
        log.warn(
                "No progress in {} for {} although {} operations are queued. Running: {}",
                targets.lifecycle.turns.book.rules.executor(),
                since,
                targets.lifecycle.turns.book.queued,
                running);
        targets.observers.add(observer -> observer.stalled(since, running));
    }

    @Override
    public void shortOfSlots() {
        TurnRules rules = targets.lifecycle.turns.book.rules;
        log.warn(
                "An operation has waited {} s or more only for a slot: the executor \"{}\" runs {} at" + " a time, even if their keys differ. If operations may run concurrently, raise" + " coordination.operations.concurrency, or OperationExecutorBuilder.concurrency for a" + " custom executor. If there are several slots, one is reserved for critical" + " operations. This warning is logged only once.",
                SlotShortage.THRESHOLD.toSeconds(),
                rules.executor(),
                rules.slotsForAll());
    }

    @Override
    public void wakeAt(long nanos) {
        targets.alarm.ringNoLaterThan(nanos);
    }

    void endShutDown(CompletableFuture<@Nullable Void> ended) {
        callbacks = Turn.with(callbacks, () -> ended.complete(null));
    }

    /**
     * Applies the effects. All callers are notified before the first callback runs, because a callback may wait for any
     * of their results.
     */
    void run() {
        if (effects != null) {
            effects.forEach(Runnable::run);
        }
        if (callbacks != null) {
            callbacks.forEach(targets.callbacks::execute);
        }
        if (begun != null) {
            begun.forEach(targets.workers);
        }
        targets.observers.tell();
    }

    /**
     * Like {@link #run}, but returns one started operation for the calling worker thread to run itself, or null if
     * there is none.
     */
    @Nullable
    OperationCall<?> runAndTakeOne() {
        OperationCall<?> mine = begun == null ? null : begun.remove(0);
        run();
        return mine;
    }
}
