package io.coordination.connection;

import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import java.util.List;
import java.util.function.Consumer;

/**
 * Tells every instance the states of the connections of all. Each connection belongs to one instance, which changes its state and tells the others in causal order.
 *
 * <p>Threads: any.
 */
public interface ConnectionStateSynchronizer extends AutoCloseable {

    /** The connection that every instance has: its links to the others. */
    String INSTANCES = "instances";

    /**
     * Adds a connection of this instance, which begins as {@link ConnectionState#DISCONNECTED}.
     *
     * @param name unique within this instance
     * @return changes its state
     */
    default AtomicStateManager<ConnectionState, Void> register(String name) {
        return register(name, ConnectionState.definition(name));
    }

    /**
     * Adds a connection whose transitions have actions.
     *
     * @param <E> the type of its events
     * @param name unique within this instance
     * @return changes its state
     * @throws IllegalArgumentException if there is one of this name, or there are too many
     */
    <E> AtomicStateManager<ConnectionState, E> register(String name, StateDefinition<ConnectionState, E> definition);

    /** {@return the connections that this instance knows, its own first} */
    List<ConnectionStatus> connections();

    /** Tells a watcher of each change from now on, of all instances. It must not block. Closing the result removes it. */
    Subscription watch(Consumer<? super ConnectionStatus> watcher);

    /** Begins to send and receive states. Call it before the messages start. Idempotent. */
    void start();

    /** Closes the connections of this instance, and tells the others. Idempotent. */
    @Override
    void close();

    @FunctionalInterface
    interface Subscription extends AutoCloseable {

        @Override
        void close();
    }
}
