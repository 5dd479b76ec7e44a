package io.coordination.operation;

import io.coordination.operation.ResultFuture.Milestone;
import io.coordination.runtime.Callbacks;
import io.coordination.runtime.LogText;
import io.coordination.runtime.Observers;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.Workers;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The default {@link AtomicOperationExecutor}, which runs operations on a limited number of execution slots.
 * Supplies threads and time to the {@link OperationLifecycle} of its operations.
 */
final class DefaultOperationExecutor implements AtomicOperationExecutor, OperationCall.Runner {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private final String name;
    private final OperationOptions defaultOptions;
    private final boolean runsQueuedAtShutdown;
    private final Scheduler scheduler;
    private final boolean ownsScheduler;
    private final OperationLifecycle lifecycle;
    private final ShutdownState shutdown;
    private final StepLock stepLock;
    private final CallingThreadRegistry threads;
    private final CallRunner runner;
    private final SlotLender lender;
    private final OperationSubmitter submitter;
    private final NestedOperationRunner nestedRunner;

    DefaultOperationExecutor(OperationExecutorBuilder builder) {
        name = builder.name;
        defaultOptions = builder.defaultOptions;
        runsQueuedAtShutdown = builder.runQueuedAtShutDown;
        ownsScheduler = builder.scheduler == null;
        scheduler = Objects.requireNonNullElseGet(builder.scheduler, () -> new SystemScheduler(builder.timeSource));
        Executor onDemandExecutor = Workers.onDemand("coordination-" + name);
        Executor callbacks = Callbacks.on(Objects.requireNonNullElse(builder.callbacks, onDemandExecutor));
        stepLock = new StepLock(
                new OperationLifecycle(
                        new OperationScheduler(builder.schedulingRules()),
                        builder.stallThreshold,
                        builder.maxLockWaitsWithoutSlot()),
                new ShutdownState(builder.shutDownTimeout),
                builder.timeSource,
                new Observers<>(builder.observers),
                new Alarm(scheduler, this::onAlarm),
                callbacks,
                this::runOnWorker);
        lifecycle = stepLock.lifecycle;
        shutdown = stepLock.shutdown;
        threads = new CallingThreadRegistry(stepLock);
        runner = new CallRunner(
                stepLock, threads, scheduler, Objects.requireNonNullElse(builder.workers, onDemandExecutor));
        lender = new SlotLender(stepLock, threads, runner);
        submitter = new OperationSubmitter(
                this,
                stepLock,
                threads,
                defaultOptions,
                builder.surroundings,
                builder.workContext,
                builder.locks,
                builder.whenFull == WhenFull.WAIT ? builder.offerTimeout : Duration.ZERO,
                new AtomicLong(),
                new StoredDependencies(stepLock, builder.storedSuccesses));
        nestedRunner = new NestedOperationRunner(stepLock, submitter, lender, runner);
    }

    private void runOnWorker(OperationCall<?> call) {
        runner.runOnWorker(call);
    }

    @Override
    public <T extends @Nullable Object> T execute(Operation<T> operation) throws InterruptedException {
        OperationHandle<T> handle = start(operation);
        try {
            return handle.await();
        } catch (OperationFailedException failure) {
            if (failure.getCause() instanceof InterruptedException interrupted) {
                throw interrupted;
            }
            throw failure;
        }
    }

    @Override
    public <T extends @Nullable Object> OperationHandle<T> start(Operation<T> operation) throws InterruptedException {
        OperationCall<?> outer = threads.current();
        if (outer != null) {
            return nestedRunner.start(operation, outer);
        }
        OperationCall<T> call = submitter.create(operation, lender.awaitRequiredKey(operation), true);
        OperationHandle<T> handle = submitCall(call);
        if (handle == call) {
            awaitTurn(call);
            runner.runOnCallingThread(call);
        }
        return handle;
    }

    @SuppressWarnings("unchecked") // a joined operation has the same id, and therefore the same result type
    private <T extends @Nullable Object> OperationHandle<T> submitCall(OperationCall<T> call) {
        return (OperationHandle<T>) submitter.submit(List.of(call)).get(0);
    }

    private void awaitTurn(OperationCall<?> call) throws InterruptedException {
        try {
            lender.awaitTurn(call);
        } catch (InterruptedException interrupted) {
            call.cancel("the calling thread was interrupted");
            // An execution slot may have been granted in the meantime. If so, this releases it without running the
            // body.
            runner.runOnCallingThread(call);
            throw interrupted;
        }
    }

    @Override
    public <T extends @Nullable Object> OperationHandle<T> submit(Operation<T> operation) {
        return submitCall(submitter.create(operation, operation.key(), false));
    }

    @Override
    public List<OperationHandle<?>> submitAll(List<? extends Operation<?>> operations) {
        List<OperationCall<?>> calls = new ArrayList<>(operations.size());
        operations.forEach(operation -> calls.add(submitter.create(operation, operation.key(), false)));
        return calls.isEmpty() ? List.of() : submitter.submit(calls);
    }

    @Override
    public Optional<OperationContext> current() {
        return Optional.ofNullable(threads.current());
    }

    @Override
    public Optional<OperationHandle<?>> find(String id) {
        return stepLock.runLocked(() -> Optional.ofNullable((OperationCall<?>) lifecycle.scheduler.registry.find(id)));
    }

    @Override
    public List<OperationStatus> operations() {
        return stepLock.runLocked(() -> {
            Moment now = stepLock.time.now();
            List<OperationTask> tasks = new ArrayList<>(listRunning());
            tasks.addAll(lifecycle.scheduler.registry.listUnstarted());
            return tasks.stream()
                    .map(task -> ((OperationCall<?>) task).status(now))
                    .toList();
        });
    }

    @Override
    public OperationCounts counts() {
        return stepLock.runLocked(() -> OperationReports.createCounts(lifecycle.scheduler, listRunning()));
    }

    /**
     * Returns the running operations, excluding those that only wait for a transaction. The caller must hold the lock.
     */
    private List<OperationTask> listRunning() {
        return lifecycle.runningOperations().stream()
                .filter(task -> !task.requireRun().awaitsTransaction())
                .toList();
    }

    @Override
    public int cancelQueued(String reason) {
        return stepLock.runStep((now, effects) -> lifecycle.cancelQueued(reason, false, now, effects));
    }

    @Override
    public OperationOptions defaultOptions() {
        return defaultOptions;
    }

    @Override
    public CompletableFuture<@Nullable Void> finish() {
        return stepLock.runStep(this::finish);
    }

    @Override
    public CompletableFuture<@Nullable Void> shutDown() {
        return stepLock.runStep((now, effects) -> {
            shutdown.rejectsSubmissions = true;
            return finish(now, effects);
        });
    }

    private CompletableFuture<@Nullable Void> finish(Moment now, StepEffects effects) {
        if (!shutdown.isInProgress) {
            log.debug("{} is shutting down", name);
        }
        shutdown.begin(now.nanos());
        if (!runsQueuedAtShutdown) {
            lifecycle.cancelQueued("the executor " + name + " is shutting down", true, now, effects);
        }
        abandonExiting(now, effects);
        effects.wakeAt(shutdown.nextCheck(now.nanos()));
        stepLock.recordProgress();
        return shutdown.completion;
    }

    /**
     * Ends operations whose thread has called {@link System#exit}, without a rollback, because they will never return.
     */
    private void abandonExiting(Moment now, StepEffects effects) {
        for (OperationTask task : lifecycle.runningOperations()) {
            if (((OperationCall<?>) task).isExiting()) {
                log.info("The thread of operation {} called System.exit. The operation will not be rolled back.", task);
                lifecycle.forceEnd(task, now, effects);
            }
        }
    }

    @Override
    public void close() {
        stepLock.run((now, effects) -> {
            shutdown.rejectsSubmissions = true;
            shutdown.begin(now.nanos());
            abandonExiting(now, effects);
            lifecycle.cancelAll("the executor " + name + " is closed", now, effects);
            stepLock.recordProgress();
        });
        // Give interrupted bodies time to exit and roll back. Do not wait for an operation that is closing the executor
        // itself.
        OperationCall<?> callingOperation = threads.current();
        stepLock.awaitAtMost(
                defaultOptions.cancelGrace().toNanos(),
                () -> listRunning().stream()
                        .allMatch(task -> callingOperation != null
                                && task.outermostOperation() == callingOperation.outermostOperation()));
        stepLock.run((now, effects) -> listRunning().forEach(task -> abandon((OperationCall<?>) task, now, effects)));
        stepLock.alarm.close();
        if (ownsScheduler) {
            scheduler.close();
        }
    }

    private void abandon(OperationCall<?> call, Moment now, StepEffects effects) {
        log.warn(
                "The operation {} ({}) is still running on {} while {} is being closed."
                        + " Any further work that it does will not be rolled back.",
                LogText.of(call.id),
                call.name(),
                call.thread,
                name);
        if (call.requireRun().commit.method != null) {
            // Its own thread ends it, and tells the caller what has happened
            call.requireRun().commit.isInDoubt = true;
        } else {
            lifecycle.forceEnd(call, now, effects);
        }
    }

    /** Called on the timer thread. Returns the time at which the next action is due. */
    private long onAlarm() {
        StepEffects effects = new StepEffects(stepLock, true);
        long next = stepLock.runStep(this::tick, effects);
        effects.run();
        return next;
    }

    private long tick(Moment now, StepEffects effects) {
        lifecycle.expire(now);
        if (shutdown.isInProgress) {
            abandonExiting(now, effects);
        }
        if (shutdown.isDue(now.nanos())) {
            lifecycle.cancelAll("the shutdown timeout of " + name + " has expired", now, effects);
        }
        return Math.min(lifecycle.tick(now, effects), shutdown.nextCheck(now.nanos()));
    }

    @Override
    public boolean await(OperationCall<?> call, Milestone milestone, long nanos) throws InterruptedException {
        return lender.await(call, milestone, nanos);
    }

    @Override
    public <R extends @Nullable Object> OperationHandle<R> startNested(Operation<R> operation, OperationCall<?> outer)
            throws InterruptedException {
        return nestedRunner.start(operation, outer);
    }

    @Override
    public Runnable attach(OperationCall<?> call) {
        return threads.enter(call);
    }

    @Override
    public void awaitNested(OperationCall<?> call) {
        runner.awaitNested(call);
    }
}
