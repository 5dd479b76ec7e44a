package io.coordination.operation;

import io.coordination.lock.Lease;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.Leases;
import io.coordination.lock.internal.PoolGuard;
import io.coordination.operation.InterceptedCall.Commit;
import io.coordination.operation.OperationInterceptor.Result;
import io.coordination.operation.OwnCommit.Outcome;
import io.coordination.runtime.EffectQueue;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.FailureLog;
import io.coordination.runtime.internal.Futures;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.time.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs operations that have been granted an execution slot. It executes each {@link Step} and reports the result to the
 * {@link OperationLifecycle}.
 */
final class CallRunner {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private final StepLock stepLock;
    private final OperationLifecycle lifecycle;
    private final CallingThreadRegistry threads;
    private final FailureLog failedRollbacks = new FailureLog(SanitizingLogger.named("io.coordination.operation"));
    private final Scheduler scheduler;
    private final Executor workers;
    private final EffectQueue rejectedCalls = new EffectQueue();
    private final WarningLimit committedFailures = new WarningLimit();

    CallRunner(StepLock stepLock, CallingThreadRegistry threads, Scheduler scheduler, Executor workers) {
        this.stepLock = stepLock;
        this.lifecycle = stepLock.lifecycle;
        this.threads = threads;
        this.scheduler = scheduler;
        this.workers = workers;
    }

    /**
     * Runs the operation on the calling thread. Returns when the operation has finished or continues on another thread,
     * or immediately if it was never granted a slot.
     */
    void runOnCallingThread(OperationCall<?> call) {
        new Execution(call, false).run(takeFirstStep(call));
    }

    /** Runs the operation on a worker. The operation fails if no worker is available. */
    void runOnWorker(OperationCall<?> call) {
        try {
            workers.execute(() -> runAll(call, takeFirstStep(call)));
        } catch (RuntimeException | Error rejected) {
            stepLock.runStep((now, effects) -> {
                call.cancellation = rejected;
                return call.requireRun().cancel(OperationOutcome.FAILED, rejected, now.nanos());
            });
            // Ending this operation starts the next one, which is rejected too. The queue avoids recursion.
            rejectedCalls.add(() -> runOnCallingThread(call));
            rejectedCalls.run();
        }
    }

    private void continueOnWorker(OperationCall<?> call, Supplier<@Nullable Step> step) {
        try {
            workers.execute(() -> runAll(call, step.get()));
        } catch (RuntimeException | Error rejected) {
            log.warn(
                    "The workers of {} rejected a task, so an operation continues on the current thread",
                    lifecycle.scheduler.registry.rules.executorName(),
                    rejected);
            runAll(call, step.get());
        }
    }

    void awaitNested(OperationCall<?> call) {
        Predicate<OperationTask> isRunning = other -> !other.awaitsTransaction && other.report == null;
        while (true) {
            OperationTask nested = stepLock.runLocked(
                    () -> call.nested.stream().filter(isRunning).findFirst().orElse(null));
            if (nested == null) {
                return;
            }
            BooleanSupplier isOver = () -> !isRunning.test(nested);
            // It cannot be aborted, so any other wait in a deadlock gives way first
            try (OperationWait wait = stepLock.beginWait(
                    new OperationWait.Request(call.id, null, new Blocker.OnOperation(nested), isOver, Long.MAX_VALUE),
                    call.findPoolCheck())) {
                wait.breakDeadlocks();
                stepLock.awaitUninterruptibly(isOver);
            }
        }
    }

    /**
     * Runs the given operation on a worker, followed by the operations that are granted its execution slot afterwards.
     */
    private void runAll(OperationCall<?> call, @Nullable Step first) {
        OperationCall<?> next = call;
        Step step = first;
        while (next != null && step != null) {
            Execution execution = new Execution(next, true);
            execution.run(step);
            InterruptibleThread.forgetInterrupts();
            next = execution.next;
            step = next == null ? null : takeFirstStep(next);
        }
    }

    private static @Nullable Step takeFirstStep(OperationCall<?> call) {
        Step first = call.firstStep;
        call.firstStep = null;
        return first;
    }

    /**
     * The execution of one operation on one thread. The methods return the next step for this thread, or null if there
     * is none.
     */
    private final class Execution {

        private final OperationCall<?> call;
        private final boolean isOnWorker;

        @Nullable
        OperationCall<?> next;

        Execution(OperationCall<?> call, boolean isOnWorker) {
            this.call = call;
            this.isOnWorker = isOnWorker;
        }

        void run(@Nullable Step first) {
            Step step = first;
            while (step != null) {
                step = execute(step);
            }
        }

        private @Nullable Step execute(Step step) {
            return switch (step) {
                case Step.Attempt attempt -> attempt(attempt.number());
                case Step.Pause pause -> pause(pause);
                case Step.Undo undo -> {
                    boolean isBlocked = !isOnWorker
                            && call.outer == null
                            && !call.surrounding.transactions().hasRoom();
                    yield isBlocked && releaseCaller()
                            ? offload(undo)
                            : runRollback((OperationCall<?>) undo.target(), undo.context());
                }
                case Step.AwaitNested _ -> {
                    awaitNested(call);
                    yield report((now, effects) -> lifecycle.onNestedExited(call, now, effects));
                }
                case Step.Done _ -> completeOperation();
                default -> null;
            };
        }

        private @Nullable Step attempt(int number) {
            if (number == 1) {
                joinTransaction();
            }
            UserCodeInvocation invocation = new UserCodeInvocation(threads, call);
            Object result = invocation.runBody();
            return call.operation.isAsync() && result != null
                    ? awaitStage(number, (CompletionStage<?>) result)
                    : onBodyExit(number, invocation.hasStarted, result, invocation.thrown);
        }

        private void joinTransaction() {
            try {
                threads.joinTransaction(
                        call,
                        () -> stepLock.run((now, effects) -> lifecycle.onCallerRolledBack(call, now, effects)),
                        committed -> new Execution(call, false).onTransactionEnded(committed));
            } catch (RuntimeException | Error ex) {
                log.error("{} could not join the transaction of its caller", call, ex);
            }
        }

        private void onTransactionEnded(boolean committed) {
            Step nextStep = report((now, effects) -> lifecycle.onTransactionEnded(call, committed, now, effects));
            boolean isBlocked = nextStep instanceof Step.AwaitNested
                    || nextStep instanceof Step.Undo
                            && !call.surrounding.transactions().hasRoom();
            run(isBlocked ? offload(nextStep) : offloadIfCallerReleased(nextStep));
        }

        /** Continues the operation when the stage completes, without blocking. */
        private @Nullable Step awaitStage(int attempt, CompletionStage<?> stage) {
            CompletableFuture<Result> completion = new CompletableFuture<>();
            try {
                stage.whenComplete((value, failure) -> completion.complete(new Result(value, failure)));
            } catch (RuntimeException | Error callbackFailure) {
                return onBodyExit(attempt, true, null, callbackFailure);
            }
            if (completion.isDone()) {
                return onStageCompleted(attempt, completion.join());
            }
            Object unused =
                    completion.thenAccept(result -> new Execution(call, false).onAsyncCompletion(attempt, result));
            return null;
        }

        /** Called on the thread that completed the stage, which must not be blocked by an interceptor. */
        private void onAsyncCompletion(int attempt, Result stageResult) {
            if (call.interceptor == null) {
                Object unused = offload(onStageCompleted(attempt, stageResult));
            } else {
                continueOnWorker(call, () -> onStageCompleted(attempt, stageResult));
            }
        }

        private @Nullable Step onStageCompleted(int attempt, Result stageResult) {
            Throwable wrapper = stageResult.failure();
            Throwable failure = wrapper == null ? null : Futures.unwrap(wrapper);
            Lease lease = call.lease == null ? null : call.lease.heldLease();
            return onBodyExit(attempt, true, stageResult.value(), Leases.addLoss(lease, failure));
        }

        private @Nullable Step onBodyExit(
                int attempt, boolean bodyStarted, @Nullable Object value, @Nullable Throwable thrown) {
            OperationInterceptor interceptor = call.interceptor;
            BodyOutcome body = !bodyStarted
                    ? BodyOutcome.NOT_STARTED
                    : thrown == null ? BodyOutcome.SUCCEEDED : BodyOutcome.FAILED;
            Result result = new Result(value, thrown);
            Outcome decided = decide(body, interceptor == null ? result : interceptor.resolveCommit(result));
            Outcome outcome = interceptor == null ? decided : decided.after(interceptor.afterBody(decided.result()));
            if (bodyStarted) {
                call.needsNoRollback = (attempt == 1 || call.needsNoRollback)
                        && call.operation.needsNoRollbackAfter(thrown)
                        && outcome.result().failure() == thrown
                        && !call.isCancelled();
            }
            // A caller in a transaction gets the failure long before the operation ends
            if (interceptor != null && call.needsNoRollback && attempt > call.options.retries()) {
                interceptor.skipRollback();
            }
            return offloadIfCallerReleased(
                    report((now, effects) -> lifecycle.onBodyExited(call, attempt, outcome, now, effects)));
        }

        private Outcome decide(BodyOutcome body, Result result) {
            OwnCommit commit = call.requireRun().commit;
            Supplier<Throwable> cause = () -> new OperationCancelledException(call, "its transaction was rolled back");
            Outcome outcome = stepLock.runLocked(() -> commit.decide(body, result, cause));
            Throwable failure = result.failure();
            if (failure != null && outcome.result().failure() == null) {
                log.warn("{} has succeeded, because its transaction was committed before this failure", call, failure);
            } else if (failure != null
                    && stepLock.runLocked(() -> commit.state) == Commit.COMMITTED
                    && call.operation.rollback() != null
                    && !call.operation.needsNoRollbackAfter(failure)
                    && committedFailures.once(call.name())) {
                log.warn(
                        "The operation {} is undone after a {}, although its transaction was committed. Name that exception in"
                                + " rollbackFor of @Transactional, or in noRollbackFor of @AtomicOperation. This is logged once.",
                        call.name(),
                        failure.getClass().getName());
            }
            return outcome;
        }

        /** An outer body that can still succeed must not go on before the rollback of its nested operation. */
        private boolean releaseCaller() {
            return (!(call.outer instanceof OperationCall<?> outer) || outer.isCancelled())
                    && stepLock.runStep((now, effects) -> lifecycle.releaseCaller(call, now, effects));
        }

        /**
         * If the caller has already been notified of a cancellation, moves the remaining steps to a worker so that the
         * caller's thread can return.
         */
        private @Nullable Step offloadIfCallerReleased(@Nullable Step nextStep) {
            boolean isCallerReleased = !isOnWorker && call.outer == null && call.cancellation != null;
            return isCallerReleased ? offload(nextStep) : nextStep;
        }

        private @Nullable Step offload(@Nullable Step nextStep) {
            if (nextStep != null && !(nextStep instanceof Step.Nothing)) {
                continueOnWorker(call, () -> nextStep);
            }
            return null;
        }

        /**
         * Waits until the pause has elapsed. An external interrupt is preserved for the code that runs after the pause.
         */
        private @Nullable Step pause(Step.Pause pause) {
            AtomicBoolean hasElapsed = new AtomicBoolean();
            Scheduler.Scheduled timer = scheduler.at(
                    pause.until(),
                    () -> stepLock.runLocked(() -> {
                        hasElapsed.set(true);
                        stepLock.recordProgress();
                        return hasElapsed;
                    }));
            stepLock.awaitUninterruptibly(
                    () -> hasElapsed.get() || pause.endsEarly() && call.cancellation != null || call.report != null);
            timer.cancel();
            return report((now, effects) -> lifecycle.onPauseElapsed(call, now, effects));
        }

        private PoolGuard createPoolGuard() {
            List<LeaseOwner> owners = new ArrayList<>(List.of(LeaseOwner.ofThread()));
            call.leaseOwner.addWithOuter(owners);
            return new PoolGuard(
                    call.id,
                    owners,
                    (delay, check) -> scheduler.at(stepLock.time.nanos() + delay.toNanos(), check),
                    () -> stepLock.progressCount);
        }

        private @Nullable Step runRollback(OperationCall<?> target, RollbackContext context) {
            UserCodeInvocation invocation = new UserCodeInvocation(threads, call);
            Rollback rollback = target.operation.rollback();
            if (rollback != null) {
                Runnable stopGuard = createPoolGuard().start(target.options.rollbackTimeout(), call.findPoolCheck());
                invocation.runRollback(target, rollback, context, failedRollbacks);
                stopGuard.run();
                if (invocation.thrown != null) {
                    stepLock.run((now, effects) -> lifecycle.cancelNested(call, now, effects));
                }
                awaitNested(call);
            }
            Optional<Step> delay = invocation.isPoolExhausted
                    ? stepLock.runStep((now, effects) ->
                            Optional.ofNullable(call.requireRun().delayRollback(now.nanos())))
                    : Optional.empty();
            if (delay.isPresent()) {
                // The caller may hold the connection that the rollback needs
                return releaseCaller() && !isOnWorker ? offload(delay.get()) : delay.get();
            }
            return report((now, effects) ->
                    lifecycle.onRollbackExited(call, target, invocation.thrown, invocation.hasStarted, now, effects));
        }

        /**
         * Reports an event to the state machine. If the operation is done and has no lease or interceptor, its
         * execution slot is released immediately.
         */
        private @Nullable Step report(StepLock.Action<Step> event) {
            StepEffects effects = new StepEffects(stepLock, false);
            Step nextStep = stepLock.runStep(
                    (now, stepEffects) -> {
                        Step next = event.run(now, stepEffects);
                        if (endsAtOnce(next)) {
                            lifecycle.end(call, now, stepEffects);
                        }
                        return next;
                    },
                    effects);
            if (endsAtOnce(nextStep)) {
                return finish(effects);
            }
            effects.run();
            if (nextStep instanceof Step.Nothing && stepLock.runLocked(() -> call.hasLeases() && call.report != null)) {
                // The executor was closed. The lease is released when the body ends, not before.
                releaseLeases();
            }
            return nextStep;
        }

        private boolean endsAtOnce(Step next) {
            return next instanceof Step.Done && !call.hasLeases() && call.interceptor == null;
        }

        private @Nullable Step completeOperation() {
            OperationInterceptor interceptor = call.interceptor;
            if (interceptor != null) {
                if (call.needsNoRollback) {
                    interceptor.skipRollback();
                }
                interceptor.onEnded();
            }
            releaseLeases();
            StepEffects effects = new StepEffects(stepLock, false);
            stepLock.runStep(
                    (now, stepEffects) -> {
                        lifecycle.end(call, now, stepEffects);
                        return call;
                    },
                    effects);
            return finish(effects);
        }

        private @Nullable Step finish(StepEffects effects) {
            threads.unregisterFromTransaction(call);
            if (isOnWorker) {
                next = effects.runAndTakeStartedCall();
            } else {
                effects.run();
            }
            return null;
        }

        private void releaseLeases() {
            Leases.closeAndWait(stepLock.runLocked(call::takeLeases).stream()
                    .flatMap(CallLease::take)
                    .toList());
        }
    }
}
