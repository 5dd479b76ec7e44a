package io.coordination.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.WebSocket;
import java.util.concurrent.CompletionStage;

/** A STOMP over WebSocket client that subscribes to the shop's news topic. */
final class Browser implements WebSocket.Listener, AutoCloseable {

    private final WebSocket socket;
    private volatile String receivedFrames = "";

    Browser(Instance instance) {
        socket = Instance.CLIENT
                .newWebSocketBuilder()
                .buildAsync(instance.address("ws", "/browsers"), this)
                .join();
        send("CONNECT\naccept-version:1.2\n\n");
        Instance.eventually(() -> assertThat(receivedFrames).startsWith("CONNECTED"));
        send("SUBSCRIBE\nid:1\ndestination:/topic/news\n\n");
    }

    void publish(String text) {
        send("SEND\ndestination:/app/say\ncontent-type:application/json\n\n{\"text\":\"" + text + "\"}");
    }

    /** Returns all frames received so far. */
    String receivedFrames() {
        return receivedFrames;
    }

    private void send(String frame) {
        socket.sendText(frame + "\0", true).join();
    }

    @Override
    public synchronized CompletionStage<?> onText(WebSocket webSocket, CharSequence text, boolean last) {
        receivedFrames += text;
        return WebSocket.Listener.super.onText(webSocket, text, last);
    }

    @Override
    public void close() {
        socket.abort();
    }
}
