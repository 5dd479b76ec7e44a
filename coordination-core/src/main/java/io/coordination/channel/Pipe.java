package io.coordination.channel;

import io.coordination.Internal;
import java.util.List;

/**
 * A low-level connection to another process, such as a WebSocket, that carries frames in order until it breaks.
 *
 * <p>{@code write} is called by one thread at a time, and not again until {@code written} has run. {@code close} may be
 * called by any thread at any time. No method blocks. A failed write closes the pipe and notifies the listener.
 */
public interface Pipe {

    /**
     * Sends the frames in order, immediately if possible.
     *
     * @param written called on any thread when the pipe can accept more frames, possibly before this method returns;
     *     never called if the pipe breaks
     */
    void write(List<Frame> frames, Runnable written);

    /**
     * Runs a task that will write, on any thread. A pipe that has just written may run it a moment later, so that more
     * frames share the write.
     *
     * @hidden
     */
    @Internal
    default void whenReady(Runnable task) {
        task.run();
    }

    /** Closes the pipe after the frames currently being written, and notifies the listener. Idempotent. */
    void close();

    /** {@return whether each end has presented a certificate that the other end trusts} */
    boolean isMutuallyAuthenticated();

    /** {@return a human-readable address of the remote end} */
    String remote();

    /**
     * Receives the events of a pipe. Calls are sequential, and {@code closed} is called last and only once.
     *
     * <p>Called on the transport's threads. Implementations must not block or throw exceptions.
     */
    interface Listener {

        /**
         * Called when the pipe is ready for writing. This is the first call and happens once, unless the pipe was
         * closed earlier.
         */
        void opened(Pipe pipe);

        void received(Frame frame);

        /** Called with a batch of frames from the remote end. */
        default void received(List<Frame> frames) {
            frames.forEach(this::received);
        }

        /** Called when the remote end sent invalid input. The pipe stays open unless the listener closes it. */
        void malformed(Cause cause, String reason);

        /** Called with a human-readable reason when the pipe has been closed or could not be opened. */
        void closed(String reason);
    }
}
