package io.coordination.stomp;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The pipes of a dialer or a hub, each until its listener was told of its end.
 *
 * <p>Threads: any.
 */
final class OpenPipes {

    private final Set<StompPipe> pipes = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** Whether a hub takes no other pipe now. */
    boolean isFull() {
        return pipes.stream().filter(pipe -> pipe.conversation.isAccepted()).count() >= Limits.LINKS;
    }

    /** @param first bytes that came already */
    void open(StompPipe pipe, ByteBuffer first) {
        pipes.add(pipe);
        if (closed) {
            pipe.close();
        }
        var unused = pipe.end.whenComplete((told, never) -> pipes.remove(pipe));
        pipe.open(first);
    }

    /** Closes all of them, waits a moment for the answers, and cuts the rest. */
    void close() {
        closed = true;
        List<StompPipe> open = List.copyOf(pipes);
        open.forEach(StompPipe::closeSoon);
        try {
            CompletableFuture.allOf(open.stream().map(pipe -> pipe.end).toArray(CompletableFuture<?>[]::new))
                    .get(1, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException | InterruptedException e) {
            open.forEach(pipe -> pipe.broken("closed here"));
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
