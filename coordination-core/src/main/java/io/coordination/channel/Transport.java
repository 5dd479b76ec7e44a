package io.coordination.channel;

import io.coordination.Internal;
import java.net.URI;

/**
 * Opens connections ({@link Pipe pipes}) to other processes and accepts connections from them.
 *
 * <p>Thread-safe. {@code listen} blocks until the port is bound, {@code close} blocks briefly, and {@code dial} never
 * blocks.
 */
public interface Transport extends AutoCloseable {

    /**
     * Starts accepting pipes from other processes.
     *
     * @throws LinkException if the transport cannot listen, for example because the port is in use
     */
    void listen(Acceptor acceptor);

    /** Starts opening a pipe. The listener is notified of success or failure. */
    void dial(URI address, Pipe.Listener listener);

    /**
     * Closes the port and all pipes until {@link #resume} is called. Blocks briefly.
     *
     * @hidden
     */
    @Internal
    default void suspend() {}

    /**
     * Opens the port again. Its number may differ.
     *
     * @throws LinkException if the transport cannot listen
     * @hidden
     */
    @Internal
    default void resume() {}

    /** Closes all pipes and stops accepting new ones. Idempotent. */
    @Override
    void close();

    /** Accepts pipes opened by other processes. */
    @FunctionalInterface
    interface Acceptor {

        /** {@return the listener for a new pipe, whose {@code opened} method is called next} */
        Pipe.Listener accept();
    }
}
