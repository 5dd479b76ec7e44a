package io.coordination.lock;

import io.coordination.ProcessId;
import io.coordination.runtime.Callbacks;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.time.HybridClock;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link DistributedLockManager}. By default it has a store in this JVM, the clocks of this machine, and a timer thread that exists only
 * while it is needed. Not safe for several threads.
 */
public final class LockManagerBuilder {

    private String nodeId = "local";
    private HybridClock clock = new HybridClock();
    private @Nullable ProcessId process;
    private @Nullable LeaseStore givenStore;
    final List<LockObserver> observers = new ArrayList<>();
    final List<LockedWorkListener> workListeners = new ArrayList<>();

    @Nullable
    LeaseGuard guard;

    TimeSource timeSource = new SystemTimeSource();
    Executor executor = Callbacks.defaultExecutor();
    UnaryOperator<Runnable> decorator = UnaryOperator.identity();
    LockOptions defaultOptions = LockOptions.defaults();
    Map<String, LockOptions> namedOptions = Map.of();
    UnaryOperator<String> keyOfName = UnaryOperator.identity();
    int maximumWaiting = 10_000;
    int maximumResources = 100_000;

    @Nullable
    WakeUps wakeUps;

    @Nullable
    Scheduler scheduler;

    /** The name of this instance; managers that share a store need different ones. */
    public LockManagerBuilder nodeId(String value) {
        nodeId = Objects.requireNonNull(value, "nodeId");
        return this;
    }

    /** The process of the manager, if it is known already. By default it is made of the node id and the clock. */
    public LockManagerBuilder process(ProcessId value) {
        process = Objects.requireNonNull(value, "process");
        return this;
    }

    /** The clock of the tickets. If the store draws token bases in the same process, both need the same clock. */
    public LockManagerBuilder clock(HybridClock value) {
        clock = Objects.requireNonNull(value, "clock");
        return this;
    }

    /** The store that grants leases. If it is also {@link WakeUps} and no others are given, these are used. */
    public LockManagerBuilder store(LeaseStore value) {
        givenStore = Objects.requireNonNull(value, "store");
        return this;
    }

    /** Hints that a resource may be free. */
    public LockManagerBuilder wakeUps(WakeUps value) {
        wakeUps = Objects.requireNonNull(value, "wakeUps");
        return this;
    }

    /** The clocks; a given {@link #scheduler} must use the same. */
    public LockManagerBuilder timeSource(TimeSource value) {
        timeSource = Objects.requireNonNull(value, "timeSource");
        return this;
    }

    /** The timer. One that is given is not closed with the manager. */
    public LockManagerBuilder scheduler(Scheduler value) {
        scheduler = Objects.requireNonNull(value, "scheduler");
        return this;
    }

    /** Where callbacks of users run: listeners for losses, and stages that depend on a lease. By default, on a few threads of their own. */
    public LockManagerBuilder executor(Executor value) {
        executor = Objects.requireNonNull(value, "executor");
        return this;
    }

    /** Wraps each callback on the thread that registers it, for example to pass on the context of a request. */
    public LockManagerBuilder decorator(UnaryOperator<Runnable> value) {
        decorator = Objects.requireNonNull(value, "decorator");
        return this;
    }

    /** The options for resources whose name has no options of its own. */
    public LockManagerBuilder defaultOptions(LockOptions value) {
        defaultOptions = Objects.requireNonNull(value, "defaultOptions");
        return this;
    }

    /** The options for resources with these names. */
    public LockManagerBuilder namedOptions(Map<String, LockOptions> value) {
        return namedOptions(value, UnaryOperator.identity());
    }

    /**
     * As {@link #namedOptions(Map)}, for options that serve several spellings of a name.
     *
     * @param keyOf gives the key in {@code value} for the name of a resource; called on any thread, and must not block
     */
    public LockManagerBuilder namedOptions(Map<String, LockOptions> value, UnaryOperator<String> keyOf) {
        namedOptions = Map.copyOf(value);
        keyOfName = Objects.requireNonNull(keyOf, "keyOf");
        return this;
    }

    /** Adds one observer; may be called several times. */
    public LockManagerBuilder observer(LockObserver value) {
        observers.add(Objects.requireNonNull(value, "observer"));
        return this;
    }

    /** Adds one listener that prepares a thread for its work under a lease; may be called several times. */
    public LockManagerBuilder workListener(LockedWorkListener value) {
        workListeners.add(Objects.requireNonNull(value, "workListener"));
        return this;
    }

    /** Checks each new lease before its caller gets it. */
    public LockManagerBuilder guard(LeaseGuard value) {
        guard = Objects.requireNonNull(value, "guard");
        return this;
    }

    /** How many acquisitions may wait at once; further ones are refused. Default 10,000. */
    public LockManagerBuilder maximumWaiting(int value) {
        maximumWaiting = requirePositive("maximumWaiting", value);
        return this;
    }

    /** How many resources may be held or waited for at once; acquisitions beyond are refused. Default 100,000. */
    public LockManagerBuilder maximumResources(int value) {
        maximumResources = requirePositive("maximumResources", value);
        return this;
    }

    public DistributedLockManager build() {
        LeaseStore store = givenStore != null ? givenStore : new LocalLeaseStore(timeSource);
        // A second manager of this builder competes with the first one
        givenStore = store;
        if (wakeUps == null && store instanceof WakeUps own) {
            wakeUps = own;
        }
        ProcessId self = process != null
                ? process
                : new ProcessId(nodeId, timeSource.now().micros());
        return new StripedLockManager(this, store, new Tickets(self, clock));
    }

    /** {@return the long waits of a manager, for the detection of deadlocks between instances} Empty unless a builder has made this very object. */
    public static Optional<LongWaits> longWaitsOf(DistributedLockManager manager) {
        return manager instanceof StripedLockManager built ? Optional.of(built.blockedHolders) : Optional.empty();
    }

    private static int requirePositive(String what, int value) {
        if (value <= 0) {
            throw new IllegalArgumentException(what + " is positive, but was " + value + ".");
        }
        return value;
    }
}
