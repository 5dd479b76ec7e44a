package io.coordination.spring.internal.transaction;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.util.function.SingletonSupplier;

/**
 * A TCP relay that records the round trips to a database, and can cut a connection. All that a client sends before it
 * gets an answer is one request.
 */
public final class DatabaseRelay implements AutoCloseable {

    /** @param text the first chunk */
    public record Request(int connection, String text) {}

    enum Loss {
        REQUEST,
        REPLY
    }

    /** @param meanwhile runs after the server has lost the connection, and before the client does */
    private record Cut(Loss loss, Predicate<String> isChosen, Runnable meanwhile) {}

    private static final Cut NONE = new Cut(Loss.REQUEST, request -> false, () -> {});

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    private volatile Cut cut = NONE;

    public final String url;

    public DatabaseRelay(DataSource target) throws IOException {
        String direct = Server.urlOf(target);
        int port = Integer.parseInt(direct.replaceFirst(".*?:(\\d+)/.*", "$1"));
        url = direct.replace(":" + port, ":" + listener.getLocalPort());
        Object unused = threads.submit(() -> {
            while (true) {
                join(listener.accept(), new Socket(InetAddress.getLoopbackAddress(), port));
            }
        });
    }

    public List<Request> record(Runnable action) {
        requests.clear();
        action.run();
        return List.copyOf(requests);
    }

    /** Closes the connection of each request that the predicate chooses, until {@link #stopCutting}. */
    void cut(Loss loss, Predicate<String> isChosen, Runnable meanwhile) {
        requests.clear();
        cut = new Cut(loss, isChosen, meanwhile);
    }

    void stopCutting() {
        cut = NONE;
    }

    private void join(Socket client, Socket server) {
        AtomicBoolean isAnswered = new AtomicBoolean(true);
        AtomicReference<Cut> chosen = new AtomicReference<>(NONE);
        Predicate<Loss> survives = loss -> {
            Cut due = Objects.requireNonNull(chosen.get());
            return due.equals(NONE) || due.loss() != loss;
        };
        Line line = new Line(client, server, SingletonSupplier.of(() -> {
            Objects.requireNonNull(chosen.get()).meanwhile().run();
            return true;
        }));
        copy(line, client, server, text -> {
            if (isAnswered.getAndSet(false)) {
                requests.add(new Request(client.getPort(), text));
                Cut armed = cut;
                if (armed.isChosen().test(text)) {
                    chosen.set(armed);
                }
            }
            return survives.test(Loss.REQUEST);
        });
        copy(line, server, client, text -> {
            isAnswered.set(true);
            return survives.test(Loss.REPLY);
        });
    }

    /** @param between runs once, and blocks other callers until it has returned */
    private record Line(Socket client, Socket server, Supplier<?> between) implements AutoCloseable {

        @Override
        public void close() throws IOException {
            try (client) {
                server.close();
                Object unused = between.get();
            }
        }
    }

    private void copy(Line line, Socket from, Socket to, Predicate<String> isForwarded) {
        Object unused = threads.submit(() -> {
            try (line) {
                to.setTcpNoDelay(true);
                byte[] buffer = new byte[65_536];
                InputStream in = from.getInputStream();
                for (int size = in.read(buffer);
                        size > 0 && isForwarded.test(new String(buffer, 0, size, StandardCharsets.ISO_8859_1));
                        size = in.read(buffer)) {
                    to.getOutputStream().write(buffer, 0, size);
                }
                return true;
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
