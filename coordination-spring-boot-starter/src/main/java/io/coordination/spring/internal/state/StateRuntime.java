package io.coordination.spring.internal.state;

import io.coordination.connection.ConnectionStateSynchronizer;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import java.util.function.Supplier;

/** Shares the state of client connections while the links are open. Other states need no start. */
public record StateRuntime(Supplier<ConnectionStateSynchronizer> connections, StartGate links)
        implements FeatureRuntime {

    @Override
    public void register(Lifecycles lifecycles) {
        lifecycles
                .add("ConnectionsStart", Phases.CONNECTIONS_START)
                .behind(links)
                .onEveryStart(() -> connections.get().start());
        lifecycles
                .add("ConnectionsEnd", Phases.CONNECTIONS_END)
                .behind(links)
                .onClose(Lifecycles.immediately(() -> connections.get().close()));
    }
}
