package io.coordination.benchmarks.peers;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.catalina.LifecycleException;
import org.jspecify.annotations.Nullable;

/**
 * The baseline: a request and response the size of a lock request, sent between the JDK's WebSocket client and Tomcat,
 * without any locking. Acquiring is one round trip, and releasing does nothing.
 */
final class RawEcho implements Locks {

    /** The total size of a lock request as a STOMP frame. */
    static final int MESSAGE_BYTES = 200;

    private static final int THREADS = 2;

    private final EchoServer server;
    private final List<ExecutorService> executors = new ArrayList<>();
    private final List<HttpClient> httpClients = new ArrayList<>();
    private final List<WebSocket> sockets = new ArrayList<>();

    RawEcho() throws IOException, LifecycleException {
        server = new EchoServer();
        for (int i = 0; i < INSTANCES; i++) {
            ExecutorService pool = Executors.newFixedThreadPool(THREADS);
            executors.add(pool);
            httpClients.add(HttpClient.newBuilder().executor(pool).build());
        }
    }

    @Override
    public Client client(int instance) {
        EchoClient client = new EchoClient();
        client.socket = httpClients
                .get(instance)
                .newWebSocketBuilder()
                .buildAsync(server.address(), client)
                .join();
        sockets.add(client.socket);
        return client;
    }

    @Override
    public void close() throws IOException {
        sockets.forEach(WebSocket::abort);
        server.close();
        executors.forEach(ExecutorService::shutdownNow);
    }

    private static final class EchoClient implements Client, WebSocket.Listener {

        private final ByteBuffer request = ByteBuffer.allocate(MESSAGE_BYTES);
        private volatile CompletableFuture<Integer> response = new CompletableFuture<>();
        private int receivedBytes;
        private @Nullable WebSocket socket;

        @Override
        public void acquire(String name) throws Exception {
            WebSocket currentSocket = socket;
            if (currentSocket == null) {
                throw new IOException("The client is not connected.");
            }
            CompletableFuture<Integer> pendingResponse = new CompletableFuture<>();
            response = pendingResponse;
            var unused = currentSocket.sendBinary(request.duplicate(), true).whenComplete((result, failure) -> {
                if (failure != null) {
                    pendingResponse.completeExceptionally(failure);
                }
            });
            pendingResponse.get();
        }

        @Override
        public void release() {}

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket webSocket, ByteBuffer bytes, boolean last) {
            receivedBytes += bytes.remaining();
            if (receivedBytes >= MESSAGE_BYTES) {
                receivedBytes = 0;
                response.complete(MESSAGE_BYTES);
            }
            webSocket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket webSocket, int status, String reason) {
            response.completeExceptionally(new IOException("Closed with " + status + ": " + reason));
            return null;
        }

        @Override
        public void onError(WebSocket webSocket, Throwable failure) {
            response.completeExceptionally(failure);
        }
    }
}
