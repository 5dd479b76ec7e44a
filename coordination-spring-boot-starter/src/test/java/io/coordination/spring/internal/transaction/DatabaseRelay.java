package io.coordination.spring.internal.transaction;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** A TCP relay that records the round trips to a database, and can lose a reply. All that a client sends before it gets an answer is one request. */
public final class DatabaseRelay implements AutoCloseable {

    private static final Pattern COMMIT = Pattern.compile("(?i)(?<![_a-z])commit\\b");

    /** @param text the first chunk */
    public record Request(int connection, String text) {}

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable String> trigger = new AtomicReference<>();
    private final AtomicInteger lostReplies = new AtomicInteger();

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

    /** Closes the first connection that sends this text, in place of the reply to its next commit. */
    void loseReplyToCommitAfter(String text) {
        trigger.set(text);
    }

    int lostReplies() {
        return lostReplies.get();
    }

    private void join(Socket client, Socket server) {
        AtomicBoolean isAnswered = new AtomicBoolean(true);
        AtomicBoolean isChosen = new AtomicBoolean();
        AtomicBoolean losesReply = new AtomicBoolean();
        copy(client, server, text -> {
            if (isAnswered.getAndSet(false)) {
                requests.add(new Request(client.getPort(), text));
            }
            String awaited = trigger.get();
            if (awaited != null && text.contains(awaited) && trigger.compareAndSet(awaited, null)) {
                isChosen.set(true);
            }
            losesReply.compareAndSet(
                    false, isChosen.get() && COMMIT.matcher(text).find());
        });
        copy(server, client, text -> {
            isAnswered.set(true);
            if (losesReply.get()) {
                lostReplies.incrementAndGet();
                throw new IllegalStateException("The reply is lost.");
            }
        });
    }

    private void copy(Socket from, Socket to, Consumer<String> observer) {
        Object unused = threads.submit(() -> {
            try (from;
                    to) {
                to.setTcpNoDelay(true);
                byte[] buffer = new byte[65_536];
                InputStream in = from.getInputStream();
                for (int size = in.read(buffer); size > 0; size = in.read(buffer)) {
                    observer.accept(new String(buffer, 0, size, StandardCharsets.ISO_8859_1));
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
