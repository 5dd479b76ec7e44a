package io.coordination.spring.actuate;

import io.coordination.Internal;
import io.coordination.connection.ConnectionStateSynchronizer;
import io.coordination.state.AtomicStateManager;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports the state manager beans and the connections of all instances. Thread-safe. */
public final class StatesView {

    private final Supplier<List<AtomicStateManager<?, ?>>> managers;
    private Supplier<@Nullable ConnectionStateSynchronizer> connections;

    public StatesView(
            Supplier<List<AtomicStateManager<?, ?>>> managers, @Nullable ConnectionStateSynchronizer connections) {
        this.managers = managers;
        this.connections = () -> connections;
    }

    /**
     * {@return a view that looks up the connections for each report}
     *
     * @hidden
     */
    @Internal
    public static StatesView of(
            Supplier<List<AtomicStateManager<?, ?>>> managers,
            Supplier<@Nullable ConnectionStateSynchronizer> connections) {
        StatesView view = new StatesView(managers, null);
        view.connections = connections;
        return view;
    }

    /** @param name the name of a state manager or of its definition; null for all */
    List<StateRow> states(@Nullable String name, int maxRows) {
        return managers.get().stream()
                .filter(manager -> name == null
                        || manager.name().equals(name)
                        || manager.definition().name().equals(name))
                .limit(maxRows)
                .map(manager -> StateRow.of(manager, maxRows))
                .toList();
    }

    List<ConnectionRow> connections(@Nullable String name, int maxRows) {
        ConnectionStateSynchronizer current = connections.get();
        return current == null
                ? List.of()
                : current.connections().stream()
                        .filter(connection -> name == null || connection.name().equals(name))
                        .limit(maxRows)
                        .map(ConnectionRow::of)
                        .toList();
    }
}
