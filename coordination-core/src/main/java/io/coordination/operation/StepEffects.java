package io.coordination.operation;

import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.runtime.LogText;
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
 * The effects of one step (a state transition of an operation), which are collected under the executor's
 * lock and applied after it is released. User code runs on other threads, so applying the effects never waits for it.
 */
final class StepEffects implements LifecycleEffects {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    /**
     * The parts of the executor on which effects act.
     *
     * @param workerDispatcher runs a started operation on a worker thread
     * @param signalProgress wakes the threads that are waiting on the lock
     */
    record Targets(
            OperationLifecycle lifecycle,
            ObserverQueue observers,
            Alarm alarm,
            Executor callbacks,
            Consumer<OperationCall<?>> workerDispatcher,
            Runnable signalProgress) {}

    private final Targets targets;
    private final boolean isOnTimer;

    private @Nullable List<Runnable> effects;
    private @Nullable List<Runnable> callbacks;
    /** The operations to be run by workers. */
    private @Nullable List<OperationCall<?>> callsToStart;

    /**
     * Creates an empty set of effects.
     *
     * @param isOnTimer whether the step runs on the timer thread
     */
    StepEffects(Targets targets, boolean isOnTimer) {
        this.targets = targets;
        this.isOnTimer = isOnTimer;
    }

    @Override
    public void onStarted(OperationTask task, Moment now) {
        Duration waited = OperationReports.waitTimeOf(task, now);
        targets.observers.add(observer -> observer.started(task.id, task.operation.name(), task.priority, waited));
        log.debug("{} is starting after waiting {}", task, waited);
        OperationCall<?> call = (OperationCall<?>) task;
        call.signalGranted();
        if (task.hasSlot && !task.boundToThread) {
            callsToStart = OperationTask.addTo(callsToStart, call);
        }
    }

    @Override
    public void notifyCaller(OperationTask task, Completion completion, @Nullable Object result) {
        effects = OperationTask.addTo(
                effects,
                () -> completeStages(
                        ((OperationCall<?>) task).completeResult(completion.outcome(), result, completion.failure())));
        targets.signalProgress.run();
    }

    /**
     * Completes a future on this thread if it has no dependent stages, and otherwise on the callback executor, because
     * the stages may block.
     */
    private void completeStages(@Nullable ResultFuture<?> future) {
        if (future == null) {
            return;
        }
        if (isOnTimer || future.hasStages()) {
            callbacks = OperationTask.addTo(callbacks, future::propagateResult);
        } else {
            future.propagateResult();
        }
    }

    @Override
    public void stop(OperationTask task, Throwable reason) {
        OperationCall<?> call = (OperationCall<?>) task;
        call.cancellation = reason;
        if (call.options.interrupt()) {
            interrupt(call.runningBody);
        }
        for (Runnable action : call.takeCancelActions()) {
            callbacks = OperationTask.addTo(callbacks, () -> runCancelAction(task, action));
        }
    }

    private static void runCancelAction(OperationTask task, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error failure) {
            log.warn("An onCancel action of {} failed", task, failure);
        }
    }

    @Override
    public void stopRollback(OperationTask task) {
        interrupt(((OperationCall<?>) task).runningRollback);
    }

    private void interrupt(@Nullable RunningBody runningBody) {
        if (runningBody != null) {
            effects = OperationTask.addTo(effects, runningBody::interrupt);
        }
    }

    @Override
    public void onAbandoned(OperationTask task, Moment now) {
        OperationCall<?> call = (OperationCall<?>) task;
        OperationStatus status = call.status(now);
        RollbackReport rollback = task.requireRun().reportRunningRollback(now.nanos());
        RunningBody runningBody = rollback == null ? call.runningBody : call.runningRollback;
        Throwable stack = runningBody == null ? null : runningBody.stack();
        log.warn(
                "{} {} ({}) is still running although it was cancelled {} ago; {}."
                        + " Its execution slot is handled according to onAbandoned={}. Make it respond to {}.",
                rollback == null ? "The operation" : "The rollback of",
                LogText.of(task.id),
                call.name(),
                LogText.of(task.options.cancelGrace()),
                stack == null
                        ? "its method has returned, but the returned stage has not completed, or work"
                                + " that it started has not finished"
                        : "it is running on the thread " + call.thread,
                task.options.onAbandoned(),
                rollback == null ? "interrupts, or OperationContext.onCancel" : "interrupts",
                stack);
        targets.observers.add(observer -> observer.abandoned(status));
        if (rollback != null) {
            targets.observers.add(observer -> observer.rollbackAbandoned(rollback));
        }
        targets.signalProgress.run();
    }

    @Override
    public void onAwaitingTransaction(OperationTask task) {
        log.debug("{} is waiting for the transaction of its caller", task);
        if (task.caller != null) {
            task.caller.markAwaitingTransaction(task);
        }
        targets.signalProgress.run();
    }

    @Override
    public void onSettled(OperationTask task, OperationReport report) {
        log.debug(
                task.run == null ? "{} ended as {} before it started" : "{} has finished: {}", task, report.outcome());
        OperationCall<?> call = (OperationCall<?>) task;
        Object result = task.run == null ? null : task.run.result;
        // Notify the caller again: the thread responsible may not have done so yet, and the result must complete before
        // the report
        effects = OperationTask.addTo(effects, () -> {
            completeStages(call.completeResult(report.outcome(), result, report.failure()));
            completeStages(call.complete(report));
        });
        report.rollbacks().forEach(rollback -> targets.observers.add(observer -> observer.rolledBack(rollback)));
        targets.observers.add(observer -> observer.settled(report));
        if (call.surrounding != Surrounding.NONE) {
            targets.observers.addTask(() -> notifyContextOfCompletion(call, report));
        }
        call.signalGranted();
        targets.signalProgress.run();
    }

    private static void notifyContextOfCompletion(OperationCall<?> call, OperationReport report) {
        try {
            call.surrounding.ended(report);
        } catch (RuntimeException | Error failure) {
            log.error("The context propagator of {} failed after the operation had finished", call, failure);
        }
    }

    @Override
    public void onStalled(Duration since, Moment now) {
        List<OperationStatus> running = targets.lifecycle.runningOperations().stream()
                .map(task -> ((OperationCall<?>) task).status(now))
                .toList();
        log.warn(
                "No progress in {} for {} although {} operations are queued. Running: {}",
                targets.lifecycle.scheduler.registry.rules.executorName(),
                LogText.of(since),
                targets.lifecycle.scheduler.registry.queuedCount,
                running);
        targets.observers.add(observer -> observer.stalled(since, running));
    }

    @Override
    public void onSlotShortage() {
        SchedulingRules rules = targets.lifecycle.scheduler.registry.rules;
        log.warn(
                "An operation has waited {} s or more only for a slot: the executor \"{}\" runs {} at"
                        + " a time, even if their keys differ. If operations may run concurrently, raise"
                        + " coordination.operations.concurrency, or OperationExecutorBuilder.concurrency for a"
                        + " custom executor. If there are several slots, one is reserved for critical"
                        + " operations. A body lends its slot while it waits for the handle of an operation, but not"
                        + " for a future that is derived from it. This warning is logged only once.",
                SlotShortageDetector.THRESHOLD.toSeconds(),
                rules.executorName(),
                rules.nonCriticalSlots());
    }

    @Override
    public void wakeAt(long nanos) {
        targets.alarm.ringNoLaterThan(nanos);
    }

    void completeShutdown(CompletableFuture<@Nullable Void> shutdownFuture) {
        callbacks = OperationTask.addTo(callbacks, () -> shutdownFuture.complete(null));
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
        if (callsToStart != null) {
            callsToStart.forEach(targets.workerDispatcher);
        }
        targets.observers.dispatch();
    }

    /**
     * Like {@link #run}, but returns one started operation for the calling worker thread to run itself, or null if
     * there is none.
     */
    @Nullable
    OperationCall<?> runAndTakeStartedCall() {
        OperationCall<?> taken = callsToStart == null ? null : callsToStart.remove(0);
        run();
        return taken;
    }
}
