package io.coordination.operation;

import io.coordination.lock.DistributedLockManager;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Builds an {@link AtomicOperationExecutor}. Every part has a default. Not safe for several threads. */
public final class OperationExecutorBuilder {

    String name = "operations";
    private int concurrency = 1;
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
    OperationOptions defaultOptions = OperationOptions.defaults();
    TimeSource timeSource = new SystemTimeSource();

    @Nullable
    Scheduler scheduler;

    @Nullable
    Executor workers;

    @Nullable
    Executor callbacks;

    @Nullable
    DistributedLockManager locks;

    OperationSurroundings surroundings = (id, operation) -> OperationSurroundings.Surrounding.NONE;
    final List<OperationObserver> observers = new ArrayList<>();

    /** The name in logs and meters; not blank. */
    public OperationExecutorBuilder name(String value) {
        name = Operation.requireValid("The name of an executor", value);
        return this;
    }

    /** How many operations run at a time; of more than one, one slot is kept for critical operations. Default 1. */
    public OperationExecutorBuilder concurrency(int value) {
        concurrency = requirePositive("concurrency", value);
        return this;
    }

    /** How many operations may wait for their turn or for others. Default 1,024. */
    public OperationExecutorBuilder queueCapacity(int value) {
        queueCapacity = requirePositive("queueCapacity", value);
        return this;
    }

    /** How many of these places only critical operations get. Default a tenth. */
    public OperationExecutorBuilder reservedForCritical(int value) {
        if (value < 0) {
            throw new IllegalArgumentException("reservedForCritical is not negative, but was " + value + ".");
        }
        reservedForCritical = value;
        return this;
    }

    /** The policy for an operation for which there is no room. Default {@link WhenFull#REJECT}. */
    public OperationExecutorBuilder whenFull(WhenFull value) {
        whenFull = Objects.requireNonNull(value, "whenFull");
        return this;
    }

    /** How long one waits for room with {@link WhenFull#WAIT}. Default 10 s. */
    public OperationExecutorBuilder offerTimeout(Duration value) {
        offerTimeout = requirePositive("offerTimeout", value);
        return this;
    }

    /**
     * The waiting time that a level of priority is worth: an operation that has waited longer by this comes before one
     * of the next higher priority. Zero for strict priorities, under which low ones may starve. Default 30 s.
     */
    public OperationExecutorBuilder agingInterval(Duration value) {
        OperationOptions.requireNotNegative("agingInterval", value);
        agingInterval = value;
        return this;
    }

    /** How many ids of operations that are over stay known to their dependents, and for how long. Default 10,000, 10 min. */
    public OperationExecutorBuilder remember(int ids, Duration duration) {
        rememberedIds = requirePositive("the number of remembered ids", ids);
        rememberFor = requirePositive("the time for which ids are remembered", duration);
        return this;
    }

    /** After how long without any movement a stall is reported. Default 60 s. */
    public OperationExecutorBuilder stallThreshold(Duration value) {
        stallThreshold = requirePositive("stallThreshold", value);
        return this;
    }

    /** Whether queued operations run when the executor shuts down; critical ones do in any case. Default false. */
    public OperationExecutorBuilder runQueuedAtShutDown(boolean value) {
        runQueuedAtShutDown = value;
        return this;
    }

    /** How long operations may go on when the executor shuts down, before they are cancelled. Default 30 s. */
    public OperationExecutorBuilder shutDownTimeout(Duration value) {
        shutDownTimeout = requirePositive("shutDownTimeout", value);
        return this;
    }

    /** The options of operations that set none. */
    public OperationExecutorBuilder defaultOptions(OperationOptions value) {
        defaultOptions = Objects.requireNonNull(value, "defaultOptions");
        return this;
    }

    /** The clocks; a given {@link #scheduler} must use the same. */
    public OperationExecutorBuilder timeSource(TimeSource value) {
        timeSource = Objects.requireNonNull(value, "timeSource");
        return this;
    }

    /** The timer. One that is given is not closed with the executor. */
    public OperationExecutorBuilder scheduler(Scheduler value) {
        scheduler = Objects.requireNonNull(value, "scheduler");
        return this;
    }

    /**
     * Where bodies of submitted operations run. Needs a thread for each that runs at a time, and one for each that was
     * abandoned if its slot is released. Not closed with the executor. Default: threads that are made on demand.
     */
    public OperationExecutorBuilder workers(Executor value) {
        workers = Objects.requireNonNull(value, "workers");
        return this;
    }

    /**
     * Runs code of callers: stages that build on a result, and actions on a cancellation. These may block, so each task
     * has to begin at once. Not closed with the executor. Default: threads that are made on demand.
     */
    public OperationExecutorBuilder callbacks(Executor value) {
        callbacks = Objects.requireNonNull(value, "callbacks");
        return this;
    }

    /** Gives leases to operations with a lock. */
    public OperationExecutorBuilder locks(DistributedLockManager value) {
        locks = Objects.requireNonNull(value, "locks");
        return this;
    }

    /** Carries the context of the submitting thread to where the code of an operation runs. */
    public OperationExecutorBuilder surroundings(OperationSurroundings value) {
        surroundings = Objects.requireNonNull(value, "surroundings");
        return this;
    }

    /** Adds one observer; may be called several times. */
    public OperationExecutorBuilder observer(OperationObserver value) {
        observers.add(Objects.requireNonNull(value, "observer"));
        return this;
    }

    /** {@return a new executor} */
    public AtomicOperationExecutor build() {
        return new TurnExecutor(this);
    }

    TurnRules turnRules() {
        return new TurnRules(
                name,
                concurrency,
                queueCapacity,
                reservedForCritical < 0 ? queueCapacity / 10 : Math.min(reservedForCritical, queueCapacity - 1),
                whenFull == WhenFull.EVICT_LOWEST,
                agingInterval.toNanos(),
                rememberedIds,
                rememberFor.toNanos());
    }

    private static int requirePositive(String what, int value) {
        if (value <= 0) {
            throw new IllegalArgumentException(what + " is positive, but was " + value + ".");
        }
        return value;
    }

    private static Duration requirePositive(String what, Duration value) {
        OperationOptions.requirePositive(what, Objects.requireNonNull(value, what));
        return value;
    }
}
