package io.coordination.operation;

import io.coordination.Internal;
import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.internal.StoredSuccesses;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.internal.Bounds;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import io.coordination.work.internal.WorkContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Builds an {@link AtomicOperationExecutor}. Every setting has a default. Not thread-safe. */
public final class OperationExecutorBuilder {

    String name = "operations";
    private int concurrency = 256;
    private int queueCapacity = 1024;
    private int reservedForCritical = -1;
    WhenFull whenFull = WhenFull.REJECT;
    Duration offerTimeout = Duration.ofSeconds(10);
    private Duration agingInterval = Duration.ofSeconds(30);
    private int rememberedIds = 10_000;
    private Duration rememberFor = Duration.ofMinutes(10);
    Duration stallThreshold = Duration.ofSeconds(60);
    boolean runQueuedAtShutDown;
    Duration shutDownTimeout = Duration.ofSeconds(30);
    OperationOptions defaultOptions = OperationOptions.defaults().asConfigured();
    TimeSource timeSource = new SystemTimeSource();

    @Nullable
    Scheduler scheduler;

    @Nullable
    Executor workers;

    @Nullable
    Executor callbacks;

    @Nullable
    DistributedLockManager locks;

    WorkContext workContext = WorkContext.NONE;
    Supplier<@Nullable StoredSuccesses> storedSuccesses = () -> null;
    OperationSurroundings surroundings = (id, operation) -> OperationSurroundings.Surrounding.NONE;
    final List<OperationObserver> observers = new ArrayList<>();

    /** Sets the name used in logs and meters, which must not be blank. */
    public OperationExecutorBuilder name(String value) {
        name = Operation.requireValid("The name of an executor", value);
        return this;
    }

    /**
     * Sets the number of operations that run concurrently. If it is greater than one, one slot is reserved for critical
     * operations. Defaults to 256.
     */
    public OperationExecutorBuilder concurrency(int value) {
        concurrency = Bounds.requirePositive("concurrency", value);
        return this;
    }

    /** Sets the number of operations that may wait for an execution slot or for other operations. Defaults to 1,024. */
    public OperationExecutorBuilder queueCapacity(int value) {
        queueCapacity = Bounds.requirePositive("queueCapacity", value);
        return this;
    }

    /** Sets how much of the queue capacity is reserved for critical operations. Defaults to a tenth. */
    public OperationExecutorBuilder reservedForCritical(int value) {
        reservedForCritical = Bounds.requireNotNegative("reservedForCritical", value);
        return this;
    }

    /**
     * Sets the policy for an operation that is submitted while the queue is full. Defaults to {@link WhenFull#REJECT}.
     */
    public OperationExecutorBuilder whenFull(WhenFull value) {
        whenFull = Objects.requireNonNull(value, "whenFull");
        return this;
    }

    /** Sets how long a caller waits for queue capacity with {@link WhenFull#WAIT}. Defaults to 10 s. */
    public OperationExecutorBuilder offerTimeout(Duration value) {
        offerTimeout = Bounds.requirePositive("offerTimeout", value, OperationOptions.LONGEST);
        return this;
    }

    /**
     * Sets the waiting time that equals one priority level. An operation that has waited this much longer runs before
     * an operation of the next higher priority. Zero makes priorities strict, so that low-priority operations may
     * starve. Defaults to 30 s.
     */
    public OperationExecutorBuilder agingInterval(Duration value) {
        Bounds.requireBetween("agingInterval", value, Duration.ZERO, OperationOptions.LONGEST);
        agingInterval = value;
        return this;
    }

    /**
     * Sets how many ids of finished operations are retained for their dependents, and for how long. Defaults to 10,000
     * and 10 min.
     */
    public OperationExecutorBuilder remember(int ids, Duration duration) {
        rememberedIds = Bounds.requirePositive("the number of remembered ids", ids);
        rememberFor =
                Bounds.requirePositive("the time for which ids are remembered", duration, OperationOptions.LONGEST);
        return this;
    }

    /** Sets the time without progress after which a stall is reported. Defaults to 60 s. */
    public OperationExecutorBuilder stallThreshold(Duration value) {
        stallThreshold = Bounds.requirePositive("stallThreshold", value, OperationOptions.LONGEST);
        return this;
    }

    /**
     * Sets whether queued operations still run when the executor shuts down. Critical operations always do. Defaults to
     * false.
     */
    public OperationExecutorBuilder runQueuedAtShutDown(boolean value) {
        runQueuedAtShutDown = value;
        return this;
    }

    /** Sets how long operations may continue during shutdown before they are cancelled. Defaults to 30 s. */
    public OperationExecutorBuilder shutDownTimeout(Duration value) {
        shutDownTimeout = Bounds.requirePositive("shutDownTimeout", value, OperationOptions.LONGEST);
        return this;
    }

    /** Sets the default options for operations. */
    public OperationExecutorBuilder defaultOptions(OperationOptions value) {
        defaultOptions = Objects.requireNonNull(value, "defaultOptions").asConfigured();
        return this;
    }

    /** Sets the time source. A custom {@link #scheduler} must use the same clocks. */
    public OperationExecutorBuilder timeSource(TimeSource value) {
        timeSource = Objects.requireNonNull(value, "timeSource");
        return this;
    }

    /** Sets the scheduler. A custom scheduler is not closed with the executor. */
    public OperationExecutorBuilder scheduler(Scheduler value) {
        scheduler = Objects.requireNonNull(value, "scheduler");
        return this;
    }

    /**
     * Sets the executor that runs the bodies of submitted operations. It needs one thread for each concurrent
     * operation, and one for each abandoned operation whose slot is released. It is not closed with this executor. By
     * default, threads are created on demand.
     */
    public OperationExecutorBuilder workers(Executor value) {
        workers = Objects.requireNonNull(value, "workers");
        return this;
    }

    /**
     * Sets the executor that runs caller code: dependent stages of a result, and cancellation actions. This code may
     * block, so each task must start immediately. It is not closed with this executor. By default, threads are created
     * on demand.
     */
    public OperationExecutorBuilder callbacks(Executor value) {
        callbacks = Objects.requireNonNull(value, "callbacks");
        return this;
    }

    /** Sets the lock manager that provides leases for operations with a lock. */
    public OperationExecutorBuilder locks(DistributedLockManager value) {
        locks = Objects.requireNonNull(value, "locks");
        return this;
    }

    /** Sets how the context of the submitting thread is propagated to the threads that run an operation. */
    public OperationExecutorBuilder surroundings(OperationSurroundings value) {
        surroundings = Objects.requireNonNull(value, "surroundings");
        return this;
    }

    /**
     * Sets how the application's context reaches other threads.
     *
     * @hidden
     */
    @Internal
    public OperationExecutorBuilder workContext(WorkContext value) {
        workContext = value;
        return this;
    }

    /**
     * Sets where to look up the dependencies that have not succeeded in this executor.
     *
     * @hidden
     */
    @Internal
    public OperationExecutorBuilder storedSuccesses(Supplier<@Nullable StoredSuccesses> value) {
        storedSuccesses = value;
        return this;
    }

    /** Adds an observer. May be called several times. */
    public OperationExecutorBuilder observer(OperationObserver value) {
        observers.add(Objects.requireNonNull(value, "observer"));
        return this;
    }

    /** {@return a new executor} */
    public AtomicOperationExecutor build() {
        return new DefaultOperationExecutor(this);
    }

    int maxLockWaitsWithoutSlot() {
        return queueCapacity;
    }

    SchedulingRules schedulingRules() {
        return new SchedulingRules(
                name,
                concurrency,
                queueCapacity,
                reservedForCritical < 0 ? queueCapacity / 10 : Math.min(reservedForCritical, queueCapacity - 1),
                whenFull == WhenFull.EVICT_LOWEST,
                agingInterval.toNanos(),
                rememberedIds,
                rememberFor.toNanos());
    }
}
