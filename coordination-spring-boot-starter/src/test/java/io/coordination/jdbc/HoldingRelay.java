package io.coordination.jdbc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A TCP relay that holds one request back until its sender has given up, as a network does after a fault. */
final class HoldingRelay implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicReference<@Nullable String> marker = new AtomicReference<>();
    private final CompletableFuture<Boolean> delivery = new CompletableFuture<>();
    private final CompletableFuture<Boolean> answered = new CompletableFuture<>();

    HoldingRelay(int serverPort) throws IOException {
        runUntilClosed(() -> {
            while (!listener.isClosed()) {
                relay(listener.accept(), new Socket(InetAddress.getLoopbackAddress(), serverPort));
            }
            return true;
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Holds the next request that contains the text. */
    void hold(String text) {
        marker.set(text);
    }

    /** Delivers the held request, and waits for the server's answer. */
    void deliver() {
        delivery.complete(true);
        answered.orTimeout(1, TimeUnit.MINUTES).join();
    }

    private void relay(Socket client, Socket server) {
        AtomicBoolean isHeld = new AtomicBoolean();
        runUntilClosed(() -> {
            byte[] buffer = new byte[65_536];
            for (int size = client.getInputStream().read(buffer);
                    size > 0;
                    size = client.getInputStream().read(buffer)) {
                String text = marker.get();
                if (text != null && new String(buffer, 0, size, StandardCharsets.ISO_8859_1).contains(text)) {
                    marker.set(null);
                    delivery.get();
                    isHeld.set(true);
                    server.getOutputStream().write(buffer, 0, size);
                    answered.get();
                    break;
                }
                server.getOutputStream().write(buffer, 0, size);
            }
            server.close();
            return true;
        });
        runUntilClosed(() -> {
            try (client) {
                byte[] buffer = new byte[65_536];
                for (int size = server.getInputStream().read(buffer);
                        size > 0 && !isHeld.get();
                        size = server.getInputStream().read(buffer)) {
                    client.getOutputStream().write(buffer, 0, size);
                }
                return isHeld.get() && answered.complete(true);
            }
        });
    }

    private void runUntilClosed(Callable<Boolean> task) {
        Object unused = threads.submit(task);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
