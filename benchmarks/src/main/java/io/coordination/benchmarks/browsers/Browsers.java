package io.coordination.benchmarks.browsers;

import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.benchmarks.report.Latencies;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** WebSocket clients with one subscription each, spread over all instances. */
final class Browsers implements AutoCloseable {
    final LongAdder receivedFrames = new LongAdder();
    volatile Latencies latencies = new Latencies();
    private final ExecutorService executor = Executors.newSingleThreadExecutor();
    private final List<WebSocket> sockets = new ArrayList<>();

    Browsers(Brokers brokers, int count, int destinations) {
        HttpClient client = HttpClient.newBuilder().executor(executor).build();
        for (int i = 0; i < count; i++) {
            WebSocket socket = client.newWebSocketBuilder()
                    .buildAsync(
                            Loopback.address(brokers.port(i)).resolve("/stomp"),
                            new FrameListener(i / (count / destinations)))
                    .join();
            sockets.add(
                    socket.sendText("CONNECT\naccept-version:1.2\n\n\0", true).join());
        }
    }

    @Override
    public void close() {
        sockets.forEach(WebSocket::abort);
        executor.shutdown();
    }

    private final class FrameListener implements WebSocket.Listener {
        private final int destination;
        private String text = "";

        FrameListener(int destination) {
            this.destination = destination;
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean isLast) {
            text += part;
            if (isLast && text.startsWith("CONNECTED")) {
                var unused = CompletableFuture.runAsync(
                        () -> subscribe(socket), CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS));
            } else if (isLast && text.startsWith("MESSAGE")) {
                latencies.add(
                        System.nanoTime() - Long.parseLong(text, text.lastIndexOf('@') + 1, text.length() - 1, 10));
                receivedFrames.increment();
            }
            text = isLast ? "" : text;
            socket.request(1);
            return null;
        }

        /**
         * Subscribes to the destination. The call must be delayed, because a WebSocket rejects a message until the
         * previous one is reported as sent.
         */
        private void subscribe(WebSocket socket) {
            socket.sendText("SUBSCRIBE\nid:0\ndestination:/topic/" + destination + "\n\n\0", true)
                    .join();
        }
    }
}
