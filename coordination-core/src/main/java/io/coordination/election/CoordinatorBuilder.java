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

/** Builds an {@link InstanceCoordinator}. Not thread-safe. */
public final class CoordinatorBuilder {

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

    /** Creates a builder without groups. Closing the coordinator does not close the lock manager. */
    public CoordinatorBuilder(ProcessId self, DistributedLockManager locks) {
        this.self = Objects.requireNonNull(self, "self");
        this.locks = Objects.requireNonNull(locks, "locks");
    }

    /** Adds a group that this instance belongs to. All instances of a group must use the same lease. */
    public CoordinatorBuilder group(String name, GroupSettings settings) {
        if (!groups.containsKey(name)) {
            GroupSettings.requireRoomFor(name, groups.size());
        }
        groups.put(GroupSettings.requireName(name), Objects.requireNonNull(settings, "settings"));
        return this;
    }

    /**
     * Sets the channel to the other instances. The channel must be started after the coordinator has been built.
     * Without a channel, the first instance to acquire the lease becomes the leader.
     */
    public CoordinatorBuilder channel(Channel value) {
        channel = Objects.requireNonNull(value, "channel");
        return this;
    }

    /**
     * Sets the vector clock of the messages that this instance has seen. Among candidates with the same priority, the
     * one that has seen more messages wins.
     */
    public CoordinatorBuilder clock(Supplier<VectorClock> value) {
        clock = Objects.requireNonNull(value, "clock");
        return this;
    }

    /** Sets the source of the machine's load in percent, or -1 if unknown. The load is informational. */
    public CoordinatorBuilder load(IntSupplier value) {
        load = Objects.requireNonNull(value, "load");
        return this;
    }

    /** Adds an observer; may be called several times. */
    public CoordinatorBuilder observer(ElectionObserver value) {
        observers.add(Objects.requireNonNull(value, "observer"));
        return this;
    }

    /** Sets the executor for listeners. By default, they run on dedicated threads. */
    public CoordinatorBuilder callbacks(Executor value) {
        callbacks = Objects.requireNonNull(value, "callbacks");
        return this;
    }

    /** Sets the time source. A custom {@link #scheduler} must use the same time source. */
    public CoordinatorBuilder timeSource(TimeSource value) {
        time = Objects.requireNonNull(value, "time");
        return this;
    }

    /** Sets the scheduler. It is not closed with the coordinator. */
    public CoordinatorBuilder scheduler(Scheduler value) {
        scheduler = Objects.requireNonNull(value, "scheduler");
        return this;
    }

    public InstanceCoordinator build() {
        return new LeaseCoordinator(
                new Participant(self, locks, channel, clock, load, time), groups, scheduler, callbacks, observers);
    }
}
