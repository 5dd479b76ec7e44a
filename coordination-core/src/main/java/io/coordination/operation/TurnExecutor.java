package io.coordination.operation;

import io.coordination.operation.ResultFuture.Milestone;
import io.coordination.runtime.Callbacks;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The default {@link AtomicOperationExecutor}, which runs operations in turn on a limited number of execution slots.
 * Supplies threads and time to the {@link Lifecycle} of its operations.
 */
final class TurnExecutor implements AtomicOperationExecutor, OperationCall.Owner {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private final String name;
    private final OperationOptions defaultOptions;
    private final boolean runsQueuedAtShutdown;
    private final Scheduler scheduler;
    private final boolean ownsScheduler;
    private final Lifecycle lifecycle;
    private final ShutdownState shutDown;
    private final StepLock steps;
    private final CallingThreads threads;
    private final CallRunner runner;
    private final TurnLender lending;
    private final OperationSubmitter submitter;
    private final NestedOperationRunner nesting;

    TurnExecutor(OperationExecutorBuilder builder) {
        name = builder.name;
        defaultOptions = builder.defaultOptions;
        runsQueuedAtShutdown = builder.runQueuedAtShutDown;
        ownsScheduler = builder.scheduler == null;
        scheduler = Objects.requireNonNullElseGet(builder.scheduler, () -> new SystemScheduler(builder.timeSource));
        Executor onDemand = Workers.onDemand("coordination-" + name);
        Executor callbacks = Callbacks.on(Objects.requireNonNullElse(builder.callbacks, onDemand));
        steps = new StepLock(
                new Lifecycle(new TurnScheduler(builder.turnRules()), builder.stallThreshold),
                new ShutdownState(builder.shutDownTimeout),
                builder.timeSource,
                new ObserverQueue(builder.observers),
                new Alarm(scheduler, this::onAlarm),
                callbacks,
                this::runOnWorker);
        lifecycle = steps.lifecycle;
        shutDown = steps.shutdown;
        threads = new CallingThreads(steps);
        runner = new CallRunner(steps, threads, scheduler, Objects.requireNonNullElse(builder.workers, onDemand));
        lending = new TurnLender(steps, threads, runner);
        submitter = new OperationSubmitter(
                this,
                steps,
                threads,
                defaultOptions,
                builder.surroundings,
                builder.locks,
                builder.whenFull == WhenFull.WAIT ? builder.offerTimeout : Duration.ZERO,
                builder.stallThreshold,
                new AtomicLong());
        nesting = new NestedOperationRunner(steps, submitter, lending, runner);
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
            return nesting.start(operation, outer);
        }
        OperationCall<T> call = submitter.create(operation, true);
        OperationHandle<T> handle = enter(call);
        if (handle == call) {
            if (threads.recordWait(call)) {
                failIfDeadlocked(call);
            }
            awaitTurn(call);
            runner.runOnCallingThread(call);
        }
        return handle;
    }

    @SuppressWarnings("unchecked") // a joined operation has the same id, and therefore the same result type
    private <T extends @Nullable Object> OperationHandle<T> enter(OperationCall<T> call) {
        return (OperationHandle<T>) submitter.submit(List.of(call)).get(0);
    }

    /**
     * Fails the call if it depends on threads that are waiting for this thread's transactions, because it could never
     * start.
     */
    private void failIfDeadlocked(OperationCall<?> call) {
        Optional<OperationDeadlockException> deadlock = steps.step((now, after) -> {
            List<String> path = call.isPending() ? lifecycle.turns.findDeadlock(call) : null;
            if (path == null) {
                return Optional.empty();
            }
            OperationDeadlockException cause = new OperationDeadlockException(path);
            lifecycle.cancel(call, cause, now, after);
            return Optional.of(cause);
        });
        if (deadlock.isPresent()) {
            throw deadlock.get();
        }
    }

    private void awaitTurn(OperationCall<?> call) throws InterruptedException {
        try {
            steps.awaitTurn(call);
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
        return enter(submitter.create(operation, false));
    }

    @Override
    public List<OperationHandle<?>> submitAll(List<? extends Operation<?>> operations) {
        List<OperationCall<?>> calls = new ArrayList<>(operations.size());
        operations.forEach(operation -> calls.add(submitter.create(operation, false)));
        return calls.isEmpty() ? List.of() : submitter.submit(calls);
    }

    @Override
    public Optional<OperationContext> current() {
        return Optional.ofNullable(threads.current());
    }

    @Override
    public Optional<OperationHandle<?>> find(String id) {
        return locked(() -> Optional.ofNullable((OperationCall<?>) lifecycle.turns.registry.find(id)));
    }

    @Override
    public List<OperationStatus> operations() {
        return locked(() -> {
            Moment now = now();
            List<Turn> turns = new ArrayList<>(running());
            turns.addAll(lifecycle.turns.registry.unstarted());
            return turns.stream()
                    .map(turn -> ((OperationCall<?>) turn).status(now))
                    .toList();
        });
    }

    @Override
    public OperationCounts counts() {
        return locked(() -> OperationReports.counts(lifecycle.turns, running()));
    }

    /**
     * Returns the running operations, excluding those that only wait for a transaction. The caller must hold the lock.
     */
    private List<Turn> running() {
        return lifecycle.begun().stream()
                .filter(turn -> !turn.requireRun().awaitsTransaction())
                .toList();
    }

    @Override
    public int cancelQueued(String reason) {
        return steps.step((now, after) -> lifecycle.cancelQueued(reason, false, now, after));
    }

    @Override
    public OperationOptions defaultOptions() {
        return defaultOptions;
    }

    @Override
    public CompletableFuture<@Nullable Void> finish() {
        return steps.step(this::finish);
    }

    @Override
    public CompletableFuture<@Nullable Void> shutDown() {
        return steps.step((now, after) -> {
            shutDown.rejectsSubmissions = true;
            return finish(now, after);
        });
    }

    private CompletableFuture<@Nullable Void> finish(Moment now, StepEffects after) {
        if (!shutDown.isInProgress) {
            log.debug("{} is shutting down", name);
        }
        shutDown.begin(now.nanos());
        if (!runsQueuedAtShutdown) {
            lifecycle.cancelQueued("the executor " + name + " is shutting down", true, now, after);
        }
        abandonExiting(now, after);
        after.wakeAt(shutDown.nextCheck(now.nanos()));
        steps.progress();
        return shutDown.ended;
    }

    /**
     * Ends operations whose thread has called {@link System#exit}, without a rollback, because they will never return.
     */
    private void abandonExiting(Moment now, StepEffects after) {
        for (Turn turn : lifecycle.begun()) {
            if (((OperationCall<?>) turn).isExiting()) {
                log.info("The thread of operation {} called System.exit. The operation will not be rolled back.", turn);
                lifecycle.forceEnd(turn, now, after);
            }
        }
    }

    @Override
    public void close() {
        steps.step((now, after) -> {
            shutDown.rejectsSubmissions = true;
            shutDown.begin(now.nanos());
            abandonExiting(now, after);
            lifecycle.cancelAll("the executor " + name + " is closed", now, after);
            steps.progress();
            return name;
        });
        // Give interrupted bodies time to exit and roll back. Do not wait for an operation that is closing the executor
        // itself.
        OperationCall<?> closing = threads.current();
        steps.awaitAtMost(
                defaultOptions.cancelGrace().toNanos(),
                () -> running().stream()
                        .allMatch(
                                turn -> closing != null && turn.outermostOperation() == closing.outermostOperation()));
        steps.step((now, after) -> {
            running().forEach(turn -> abandon((OperationCall<?>) turn, now, after));
            return name;
        });
        steps.alarm.close();
        if (ownsScheduler) {
            scheduler.close();
        }
    }

    private void abandon(OperationCall<?> call, Moment now, StepEffects after) {
        log.warn(
                "The operation {} ({}) is still running on {} while {} is being closed."
                        + " Any further work that it does will not be rolled back.",
                call.id,
                call.name(),
                call.thread,
                name);
        lifecycle.forceEnd(call, now, after);
    }

    /** Called on the timer thread. Returns the time at which the next action is due. */
    private long onAlarm() {
        StepEffects after = new StepEffects(steps.targets, true);
        long next = steps.step(this::tick, after);
        after.run();
        return next;
    }

    private long tick(Moment now, StepEffects after) {
        lifecycle.expire(now);
        if (shutDown.isInProgress) {
            abandonExiting(now, after);
        }
        if (shutDown.isDue(now.nanos())) {
            lifecycle.cancelAll("the shutdown timeout of " + name + " has expired", now, after);
        }
        long next = Math.min(lifecycle.tick(now, after), shutDown.nextCheck(now.nanos()));
        for (Turn turn : lifecycle.begun()) {
            UntrackedWaitDetector waits = ((OperationCall<?>) turn).submitted;
            next = waits == null ? next : Math.min(next, waits.check(now.nanos()));
        }
        return next;
    }

    @Override
    public <R extends @Nullable Object> R locked(Supplier<R> action) {
        return steps.locked(action);
    }

    @Override
    public Moment now() {
        return steps.time.now();
    }

    @Override
    public boolean cancel(OperationCall<?> call, Throwable cause) {
        return steps.step((now, after) -> lifecycle.cancel(call, cause, now, after));
    }

    @Override
    public boolean await(OperationCall<?> call, Milestone end, long nanos) throws InterruptedException {
        return lending.await(call, end, nanos);
    }

    @Override
    public <R extends @Nullable Object> OperationHandle<R> startNested(Operation<R> operation, OperationCall<?> outer)
            throws InterruptedException {
        return nesting.start(operation, outer);
    }

    @Override
    public Runnable attach(OperationCall<?> call) {
        OperationCall<?> previous = threads.enter(call);
        return () -> threads.enter(previous);
    }

    @Override
    public boolean beginCommit(OperationCall<?> call) {
        runner.awaitNested(call);
        return locked(() -> call.requireRun().beginCommit());
    }

    @Override
    public void remember(Turn finished, OperationOutcome outcome) {
        lifecycle.turns.registry.remember(finished, new Ending(outcome, null, now().nanos()));
    }
}
