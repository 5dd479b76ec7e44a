package io.coordination.connection;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.channel.Channel;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.state.StateManagers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Builds a {@link ConnectionStateSynchronizer}. Not thread-safe. */
public final class ConnectionsBuilder {

    final ProcessId localProcess;
    final CrossInstanceSynchronizer messages;
    final StateManagers managers;

    @Nullable
    Channel channel;

    TimeSource time = new SystemTimeSource();

    @Nullable
    Scheduler scheduler;

    Executor workers = Workers.onDemand("coordination-connections");

    /** Creates a builder. The codec of {@code messages} must support strings. */
    public ConnectionsBuilder(ProcessId localProcess, CrossInstanceSynchronizer messages, StateManagers managers) {
        this.localProcess = Objects.requireNonNull(localProcess, "localProcess");
        this.messages = Objects.requireNonNull(messages, "messages");
        this.managers = Objects.requireNonNull(managers, "managers");
    }

    /** {@return this builder} Sets the channel to the other instances. It is registered as the first connection. */
    public ConnectionsBuilder channel(Channel value) {
        channel = Objects.requireNonNull(value, "channel");
        return this;
    }

    /** {@return this builder} Replaces the system clocks. A custom {@link #scheduler} must use the same time source. */
    public ConnectionsBuilder timeSource(TimeSource value) {
        time = Objects.requireNonNull(value, "time");
        return this;
    }

    /** {@return this builder} Replaces the scheduler, which is not closed with the synchronizer. */
    public ConnectionsBuilder scheduler(Scheduler value) {
        scheduler = Objects.requireNonNull(value, "scheduler");
        return this;
    }

    /** {@return this builder} Replaces the executor that updates the state of the links. */
    public ConnectionsBuilder workers(Executor value) {
        workers = Objects.requireNonNull(value, "workers");
        return this;
    }

    /** {@return an unstarted synchronizer} */
    public ConnectionStateSynchronizer build() {
        return new PublishedConnections(this);
    }
}
