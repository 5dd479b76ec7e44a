package io.coordination.lock;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.lock.internal.LeaseListener;
import io.coordination.runtime.Callbacks;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.internal.Bounds;
import io.coordination.time.HybridClock;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link DistributedLockManager}. By default, the manager uses an in-memory store, the system clocks, and a
 * timer thread that exists only while it is needed. Not thread-safe.
 */
public final class LockManagerBuilder {

    private String nodeId = "local";
    private HybridClock clock = new HybridClock();
    private @Nullable ProcessId process;
    private @Nullable LeaseStore configuredStore;
    final List<LockObserver> observers = new ArrayList<>();
    final List<LockedWorkListener> workListeners = new ArrayList<>();

    final Set<LeaseListener> listeners = new LinkedHashSet<>();

    TimeSource timeSource = new SystemTimeSource();
    Executor executor = Callbacks.defaultExecutor();
    UnaryOperator<Runnable> decorator = UnaryOperator.identity();
    LockOptions defaultOptions = LockOptions.defaults();
    Map<String, LockOptions> namedOptions = Map.of();
    UnaryOperator<String> optionsKeyMapper = UnaryOperator.identity();
    int maximumWaiting = 10_000;
    int maximumResources = 100_000;

    @Nullable
    WakeUps wakeUps;

    @Nullable
    Scheduler scheduler;

    /** Sets the node id of this instance. Managers that share a store must have different node ids. */
    public LockManagerBuilder nodeId(String value) {
        nodeId = Objects.requireNonNull(value, "nodeId");
        return this;
    }

    /**
     * Sets the manager's process id, if it is already known. By default, it is derived from the node id and the clock.
     */
    public LockManagerBuilder process(ProcessId value) {
        process = Objects.requireNonNull(value, "process");
        return this;
    }

    /**
     * Sets the clock for tickets. If the store issues fencing tokens in the same process, both must use the same clock.
     */
    public LockManagerBuilder clock(HybridClock value) {
        clock = Objects.requireNonNull(value, "clock");
        return this;
    }

    /**
     * Sets the store that grants leases. If it implements {@link WakeUps}, it is also the default source of wake-ups.
     */
    public LockManagerBuilder store(LeaseStore value) {
        configuredStore = Objects.requireNonNull(value, "store");
        return this;
    }

    /** Sets the source of notifications that a resource may be free. */
    public LockManagerBuilder wakeUps(WakeUps value) {
        wakeUps = Objects.requireNonNull(value, "wakeUps");
        return this;
    }

    /** Sets the time source. A custom {@link #scheduler} must use the same time source. */
    public LockManagerBuilder timeSource(TimeSource value) {
        timeSource = Objects.requireNonNull(value, "timeSource");
        return this;
    }

    /** Sets the scheduler. A custom scheduler is not closed with the manager. */
    public LockManagerBuilder scheduler(Scheduler value) {
        scheduler = Objects.requireNonNull(value, "scheduler");
        return this;
    }

    /**
     * Sets the executor for user callbacks: loss listeners and stages that depend on a lease. By default, they run on a
     * small dedicated pool.
     */
    public LockManagerBuilder executor(Executor value) {
        executor = Objects.requireNonNull(value, "executor");
        return this;
    }

    /**
     * Sets a decorator that wraps each callback on the thread that registers it, for example to propagate a request
     * context.
     */
    public LockManagerBuilder decorator(UnaryOperator<Runnable> value) {
        decorator = Objects.requireNonNull(value, "decorator");
        return this;
    }

    /** Sets the options for resources whose name has no specific options. */
    public LockManagerBuilder defaultOptions(LockOptions value) {
        defaultOptions = Objects.requireNonNull(value, "defaultOptions");
        return this;
    }

    /** Sets the options by resource name. An option that is not set there has the value of {@link #defaultOptions}. */
    public LockManagerBuilder namedOptions(Map<String, LockOptions> value) {
        return namedOptions(value, UnaryOperator.identity());
    }

    /**
     * Like {@link #namedOptions(Map)}, for options that apply to several spellings of a name.
     *
     * @param keyMapper maps a resource name to its key in {@code value}; called on any thread, and must not block
     */
    public LockManagerBuilder namedOptions(Map<String, LockOptions> value, UnaryOperator<String> keyMapper) {
        namedOptions = Map.copyOf(value);
        optionsKeyMapper = Objects.requireNonNull(keyMapper, "keyOf");
        return this;
    }

    /** Adds an observer; may be called several times. */
    public LockManagerBuilder observer(LockObserver value) {
        observers.add(Objects.requireNonNull(value, "observer"));
        return this;
    }

    /**
     * Adds a listener that takes part in acquisitions; may be called several times.
     *
     * @hidden
     */
    @Internal
    public LockManagerBuilder listener(LeaseListener value) {
        listeners.add(value);
        return this;
    }

    /** Adds a listener that prepares a thread for its work under a lease; may be called several times. */
    public LockManagerBuilder workListener(LockedWorkListener value) {
        workListeners.add(Objects.requireNonNull(value, "workListener"));
        return value instanceof LeaseListener listener ? listener(listener) : this;
    }

    /**
     * Sets the maximum number of waiting acquisitions. Further ones are refused, unless few others wait for their lock.
     * The default is 10,000.
     */
    public LockManagerBuilder maximumWaiting(int value) {
        maximumWaiting = Bounds.requirePositive("maximumWaiting", value);
        return this;
    }

    /**
     * Sets the maximum number of resources that are held or waited for. Further acquisitions are refused. The default
     * is 100,000.
     */
    public LockManagerBuilder maximumResources(int value) {
        maximumResources = Bounds.requirePositive("maximumResources", value);
        return this;
    }

    public DistributedLockManager build() {
        LeaseStore store = configuredStore != null ? configuredStore : new LocalLeaseStore(timeSource);
        // Share the store, so that a second manager from this builder competes with the first
        configuredStore = store;
        if (wakeUps == null && store instanceof WakeUps storeWakeUps) {
            wakeUps = storeWakeUps;
        }
        ProcessId self = process != null
                ? process
                : new ProcessId(nodeId, timeSource.now().micros());
        return new StripedLockManager(this, store, new Tickets(self, clock));
    }

    /**
     * {@return the registry of a manager's long-waiting threads, for detecting deadlocks between instances} Empty if
     * the manager is a wrapper, or was not created by a {@code LockManagerBuilder}.
     *
     * @hidden
     */
    @Internal
    public static Optional<LongWaits> findLongWaits(DistributedLockManager manager) {
        return manager instanceof StripedLockManager built ? Optional.of(built.acquirer.blocked) : Optional.empty();
    }
}
