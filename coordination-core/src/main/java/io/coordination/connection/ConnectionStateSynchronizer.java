package io.coordination.connection;

import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import java.util.List;
import java.util.function.Consumer;

/**
 * Shares connection states among all instances. Each connection belongs to one instance, which changes its state and
 * notifies the others in causal order.
 *
 * <p>Thread-safe.
 */
public interface ConnectionStateSynchronizer extends AutoCloseable {

    /** The name of the connection that every instance has, which represents its links to the other instances. */
    String INSTANCES = "instances";

    /**
     * Registers a connection of this instance, initially {@link ConnectionState#DISCONNECTED}.
     *
     * @param name a name that is unique within this instance
     * @return the manager used to change the connection's state
     */
    default AtomicStateManager<ConnectionState, Void> register(String name) {
        return register(name, ConnectionState.definition(name));
    }

    /**
     * Registers a connection whose transitions have actions.
     *
     * @param <E> the event type
     * @param name a name that is unique within this instance
     * @return the manager used to change the connection's state
     * @throws IllegalArgumentException if the name is already in use or there are too many connections
     */
    <E> AtomicStateManager<ConnectionState, E> register(String name, StateDefinition<ConnectionState, E> definition);

    /** {@return the connections known to this instance, its own first} */
    List<ConnectionStatus> connections();

    /**
     * Notifies the watcher of every subsequent change on any instance. The watcher must not block. Closing the result
     * removes it.
     */
    Subscription watch(Consumer<? super ConnectionStatus> watcher);

    /** Starts sending and receiving states. Call this before messaging starts. Idempotent. */
    void start();

    /** Closes the connections of this instance and notifies the other instances. Idempotent. */
    @Override
    void close();

    @FunctionalInterface
    interface Subscription extends AutoCloseable {

        @Override
        void close();
    }
}
