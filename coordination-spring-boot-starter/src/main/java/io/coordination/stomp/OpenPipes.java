package io.coordination.stomp;

import io.coordination.runtime.internal.Futures;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the open pipes (WebSocket connections that carry frames) of a {@link Dialer} or {@link Hub} until their
 * listeners have been notified of the close.
 *
 * <p>Thread-safe.
 */
final class OpenPipes {

    private static final long FAREWELL_MILLIS = 250;
    private static final long CONFIRMATION_MILLIS = 750;

    private final Set<StompPipe> pipes = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** Whether the maximum number of accepted links has been reached, so that new connections must be rejected. */
    boolean isFull() {
        return pipes.stream().filter(pipe -> pipe.conversation.isAccepted()).count() >= Limits.MAX_LINKS;
    }

    /**
     * Registers and opens a pipe.
     *
     * @param initialBytes bytes that have already been received
     */
    void open(StompPipe pipe, ByteBuffer initialBytes) {
        pipes.add(pipe);
        if (closed) {
            pipe.close();
        }
        var unused = pipe.closeFuture.whenComplete((result, failure) -> pipes.remove(pipe));
        pipe.open(initialBytes);
    }

    /** Like {@link #closeOpenPipes}, and also closes each pipe that opens later. */
    void close() {
        closed = true;
        closeOpenPipes();
    }

    /** Closes all pipes, waits briefly for the remote ends to confirm, and then aborts the remaining pipes. */
    void closeOpenPipes() {
        List<StompPipe> open = List.copyOf(pipes);
        // A link closes its own pipe after its farewell, which may still be queued behind a write in progress
        if (!awaitClosed(open, FAREWELL_MILLIS)) {
            open.forEach(StompPipe::closeAsync);
            if (!awaitClosed(open, CONFIRMATION_MILLIS)) {
                open.forEach(pipe -> pipe.abort("closed locally"));
            }
        }
    }

    private static boolean awaitClosed(List<StompPipe> open, long millis) {
        return Futures.await(
                CompletableFuture.allOf(
                        open.stream().map(pipe -> pipe.closeFuture).toArray(CompletableFuture<?>[]::new)),
                Duration.ofMillis(millis));
    }
}
