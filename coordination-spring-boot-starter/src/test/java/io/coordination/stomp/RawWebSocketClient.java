package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A WebSocket client that sends arbitrary test input and parses STOMP frames with its own parser. */
final class RawWebSocketClient implements WebSocket.Listener, AutoCloseable {

    private static final HttpClient HTTP_CLIENT = HttpClient.newHttpClient();
    private static final int TIMEOUT_SECONDS = 20;

    /** A WebSocket message as received. */
    record ReceivedMessage(String content, boolean text) {

        String command() {
            return content.substring(0, content.indexOf('\n'));
        }

        /** Returns the headers in their escaped wire form. */
        Map<String, String> headers() {
            Map<String, String> headers = new LinkedHashMap<>();
            content.substring(content.indexOf('\n') + 1, content.indexOf("\n\n"))
                    .lines()
                    .forEach(line ->
                            headers.put(line.substring(0, line.indexOf(':')), line.substring(line.indexOf(':') + 1)));
            return headers;
        }

        String body() {
            return content.substring(content.indexOf("\n\n") + 2, content.length() - 1);
        }
    }

    final BlockingQueue<ReceivedMessage> received = new LinkedBlockingQueue<>();
    private final CompletableFuture<String> pong = new CompletableFuture<>();
    final CompletableFuture<Integer> closed = new CompletableFuture<>();
    private final ByteArrayOutputStream binary = new ByteArrayOutputStream();
    private final StringBuilder text = new StringBuilder();
    private final WebSocket socket;

    RawWebSocketClient(URI endpoint) {
        socket = HTTP_CLIENT
                .newWebSocketBuilder()
                .subprotocols("v12.stomp")
                .buildAsync(endpoint, this)
                .join();
    }

    /** Returns a client that is connected to the hub (the WebSocket server) and has completed the link handshake. */
    static RawWebSocketClient connectAndHandshake(URI endpoint) {
        RawWebSocketClient client = new RawWebSocketClient(endpoint);
        client.send("CONNECT\naccept-version:1.2\nhost:x\n\n\0");
        assertThat(client.next().command()).isEqualTo("CONNECTED");
        client.send("SEND\ndestination:/coordination/proof\nreceipt:p\n\n\0");
        assertThat(client.next().headers()).containsEntry("receipt-id", "p");
        return client;
    }

    RawWebSocketClient send(String frames) {
        return send(frames.getBytes(StandardCharsets.UTF_8));
    }

    RawWebSocketClient send(byte[] bytes) {
        socket.sendBinary(ByteBuffer.wrap(bytes), true).join();
        return this;
    }

    RawWebSocketClient sendText(String frames) {
        socket.sendText(frames, true).join();
        return this;
    }

    /** Sends a ping and returns the payload of the hub's pong. */
    String ping(String payload) {
        socket.sendPing(ByteBuffer.wrap(payload.getBytes(StandardCharsets.UTF_8)))
                .join();
        return pong.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    ReceivedMessage next() {
        try {
            ReceivedMessage next = received.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            assertThat(next).as("the next message from the hub").isNotNull();
            return next;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    int awaitCloseCode() {
        return closed.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    @Override
    public CompletionStage<?> onBinary(WebSocket webSocket, ByteBuffer bytes, boolean last) {
        byte[] chunk = new byte[bytes.remaining()];
        bytes.get(chunk);
        binary.write(chunk, 0, chunk.length);
        if (last) {
            received.add(new ReceivedMessage(binary.toString(StandardCharsets.UTF_8), false));
            binary.reset();
        }
        webSocket.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onText(WebSocket webSocket, CharSequence characters, boolean last) {
        text.append(characters);
        if (last) {
            received.add(new ReceivedMessage(text.toString(), true));
            text.setLength(0);
        }
        webSocket.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onPong(WebSocket webSocket, ByteBuffer payload) {
        pong.complete(StandardCharsets.UTF_8.decode(payload).toString());
        webSocket.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket webSocket, int status, String reason) {
        closed.complete(status);
        return null;
    }

    @Override
    public void onError(WebSocket webSocket, Throwable failure) {
        closed.completeExceptionally(failure);
    }

    @Override
    public void close() {
        socket.abort();
    }
}
