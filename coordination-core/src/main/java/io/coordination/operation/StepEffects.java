package io.coordination.operation;

import io.coordination.runtime.LogText;
import io.coordination.runtime.RunningBody;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The effects of one step (a state transition of an operation), which are collected under the executor's
 * lock and applied after it is released. User code runs on other threads, so applying the effects never waits for it.
 */
final class StepEffects implements LifecycleEffects {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private final StepLock stepLock;
    private final boolean isOnTimer;

    private final List<Runnable> effects = new ArrayList<>();
    private final List<Runnable> callbacks = new ArrayList<>();
    /** The operations to be run by workers. */
    private final List<OperationCall<?>> callsToStart = new ArrayList<>();

    /**
     * Creates an empty set of effects.
     *
     * @param isOnTimer whether the step runs on the timer thread
     */
    StepEffects(StepLock stepLock, boolean isOnTimer) {
        this.stepLock = stepLock;
        this.isOnTimer = isOnTimer;
    }

    @Override
    public void onStarted(OperationTask task, Moment now) {
        Duration waited = OperationReports.waitTimeOf(task, now);
        stepLock.addEvent(observer -> observer.started(task.id, task.operation.name(), task.priority, waited));
        log.debug("{} is starting after waiting {}", task, waited);
        OperationCall<?> call = (OperationCall<?>) task;
        call.signalGranted();
        if (task.hasSlot && !task.boundToThread) {
            callsToStart.add(call);
        }
    }

    @Override
    public void notifyCaller(OperationTask task, Completion completion, @Nullable Object result) {
        effects.add(() -> completeStages(
                ((OperationCall<?>) task).completeResult(completion.outcome(), result, completion.failure())));
        stepLock.recordProgress();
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
            callbacks.add(future::propagateResult);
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
            callbacks.add(() -> runCancelAction(task, action));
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
            effects.add(runningBody::interrupt);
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
        stepLock.addEvent(observer -> observer.abandoned(status));
        if (rollback != null) {
            stepLock.addEvent(observer -> observer.rollbackAbandoned(rollback));
        }
        stepLock.recordProgress();
    }

    @Override
    public void onAwaitingTransaction(OperationTask task) {
        log.debug("{} is waiting for the transaction of its caller", task);
        if (task.transactionThread != null) {
            effects.add(((OperationCall<?>) task).keepLeasesFor(task.transactionThread));
        }
        stepLock.recordProgress();
    }

    @Override
    public void onSettled(OperationTask task, OperationReport report) {
        log.debug(
                task.run == null ? "{} ended as {} before it started" : "{} has finished: {}", task, report.outcome());
        OperationCall<?> call = (OperationCall<?>) task;
        if (call.hasLeases() && task.run != null && task.run.body != BodyOutcome.STILL_RUNNING) {
            effects.add(call.leaveLeasesToSaga());
        }
        Object result = task.run == null ? null : task.run.result;
        // Notify the caller again: the thread responsible may not have done so yet, and the result must complete before
        // the report
        effects.add(() -> {
            completeStages(call.completeResult(report.outcome(), result, report.failure()));
            completeStages(call.complete(report));
        });
        report.rollbacks().forEach(rollback -> stepLock.addEvent(observer -> observer.rolledBack(rollback)));
        stepLock.addEvent(observer -> observer.settled(report));
        stepLock.events.add(() -> notifyContextOfCompletion(call, report));
        call.signalGranted();
        stepLock.recordProgress();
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
        List<OperationStatus> running = stepLock.lifecycle.runningOperations().stream()
                .map(task -> ((OperationCall<?>) task).status(now))
                .toList();
        log.warn(
                "No progress in {} for {} although {} operations are queued. Running: {}",
                stepLock.lifecycle.scheduler.registry.rules.executorName(),
                LogText.of(since),
                stepLock.lifecycle.scheduler.registry.queuedCount,
                running);
        stepLock.addEvent(observer -> observer.stalled(since, running));
    }

    @Override
    public void wakeAt(long nanos) {
        stepLock.alarm.ringNoLaterThan(nanos);
    }

    void completeShutdown(CompletableFuture<@Nullable Void> shutdownFuture) {
        callbacks.add(() -> shutdownFuture.complete(null));
    }

    /**
     * Applies the effects. All callers are notified before the first callback runs, because a callback may wait for any
     * of their results.
     */
    void run() {
        effects.forEach(Runnable::run);
        callbacks.forEach(stepLock.callbacks::execute);
        callsToStart.forEach(stepLock.workers);
        stepLock.events.run();
    }

    /**
     * Like {@link #run}, but returns one started operation for the calling worker thread to run itself, or null if
     * there is none.
     */
    @Nullable
    OperationCall<?> runAndTakeStartedCall() {
        OperationCall<?> taken = callsToStart.isEmpty() ? null : callsToStart.removeFirst();
        run();
        return taken;
    }
}
