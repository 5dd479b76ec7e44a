package io.coordination.spring.internal.fence;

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
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A TCP relay that counts the round trips to a database: all that a client sends before it gets an answer is one. */
final class CountingRelay implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    final DataSource database;

    CountingRelay(DataSource target) throws IOException {
        String url = target instanceof PGSimpleDataSource postgres
                ? postgres.getUrl().replaceFirst("\\?.*", "") + "?user=postgres"
                : target instanceof MariaDbDataSource mariaDb
                        ? mariaDb.getUrl()
                        : String.valueOf(((DriverManagerDataSource) target).getUrl());
        int port = Integer.parseInt(url.replaceFirst(".*?:(\\d+)/.*", "$1"));
        database = new DriverManagerDataSource(url.replace(":" + port, ":" + listener.getLocalPort()));
        Object unused = threads.submit(() -> {
            while (true) {
                join(listener.accept(), new Socket(InetAddress.getLoopbackAddress(), port));
            }
        });
    }

    /** Returns the first chunk of each request during the action. */
    List<String> record(Runnable action) {
        requests.clear();
        action.run();
        return List.copyOf(requests);
    }

    private void join(Socket client, Socket server) {
        AtomicBoolean isAnswered = new AtomicBoolean(true);
        copy(client, server, text -> {
            if (isAnswered.getAndSet(false)) {
                requests.add(text);
            }
        });
        copy(server, client, text -> isAnswered.set(true));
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
