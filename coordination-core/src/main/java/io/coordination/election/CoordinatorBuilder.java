package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.causal.VectorClock;
import io.coordination.channel.Channel;
import io.coordination.lock.DistributedLockManager;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Builds an {@link InstanceCoordinator}. Not safe for several threads. */
public final class CoordinatorBuilder {

    private static final int MOST_GROUPS = 1_000;

    private final ProcessId self;
    private final DistributedLockManager locks;
    private final SortedMap<String, GroupSettings> groups = new TreeMap<>();
    private final List<ElectionObserver> observers = new ArrayList<>(List.of(new ElectionLog()));

    private @Nullable Channel channel;

    private Supplier<VectorClock> clock = VectorClock::empty;
    private IntSupplier load = () -> -1;
    private TimeSource time = new SystemTimeSource();

    private @Nullable Scheduler scheduler;

    private Executor callbacks = Workers.onDemand("coordination-election");

    /** Builds a coordinator without groups. The lock manager is not closed with it. */
    public CoordinatorBuilder(ProcessId self, DistributedLockManager locks) {
        this.self = Objects.requireNonNull(self, "self");
        this.locks = Objects.requireNonNull(locks, "locks");
    }

    /** Adds a group that this instance belongs to. All instances of a group need the same lease. */
    public CoordinatorBuilder group(String name, GroupSettings settings) {
        if (groups.size() >= MOST_GROUPS && !groups.containsKey(name)) {
            throw new IllegalArgumentException("There are at most " + MOST_GROUPS + " groups.");
        }
        groups.put(GroupSettings.requireName(name), Objects.requireNonNull(settings, "settings"));
        return this;
    }

    /** The links to the other instances; to be started afterwards. Without links, the first instance that gets the lease leads. */
    public CoordinatorBuilder channel(Channel value) {
        channel = Objects.requireNonNull(value, "channel");
        return this;
    }

    /** The messages that this instance has heard of. Of candidates with the same priority, the one that has heard of more wins. */
    public CoordinatorBuilder clock(Supplier<VectorClock> value) {
        clock = Objects.requireNonNull(value, "clock");
        return this;
    }

    /** The load of the machine in percent, for people; -1 if not known. */
    public CoordinatorBuilder load(IntSupplier value) {
        load = Objects.requireNonNull(value, "load");
        return this;
    }

    /** Adds an observer; may be called several times. */
    public CoordinatorBuilder observer(ElectionObserver value) {
        observers.add(Objects.requireNonNull(value, "observer"));
        return this;
    }

    /** Where listeners run. Threads of their own if not given. */
    public CoordinatorBuilder callbacks(Executor value) {
        callbacks = Objects.requireNonNull(value, "callbacks");
        return this;
    }

    /** The clocks; a given {@link #scheduler} must use the same. */
    public CoordinatorBuilder timeSource(TimeSource value) {
        time = Objects.requireNonNull(value, "time");
        return this;
    }

    /** The timer. It is not closed with the coordinator. */
    public CoordinatorBuilder scheduler(Scheduler value) {
        scheduler = Objects.requireNonNull(value, "scheduler");
        return this;
    }

    public InstanceCoordinator build() {
        return new LeaseCoordinator(
                new Participant(self, locks, channel, clock, load, time), groups, scheduler, callbacks, observers);
    }
}
