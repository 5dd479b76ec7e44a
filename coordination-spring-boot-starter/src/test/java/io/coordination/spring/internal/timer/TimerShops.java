package io.coordination.spring.internal.timer;

import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/** One application for each database, which the tests of a class share. */
final class TimerShops implements AutoCloseable {

    static final String TOPIC = "expiry";
    static final Duration HOUR = Duration.ofHours(1);

    private final List<Class<?>> beans;
    private final Map<Server, DataSource> databases = new EnumMap<>(Server.class);
    private final Map<Server, Shop> shops = new EnumMap<>(Server.class);

    TimerShops(Class<?>... beans) {
        this.beans = List.of(beans);
    }

    /** The application uses JPA on PostgreSQL and MySQL. */
    Shop on(Server server) {
        return shops.computeIfAbsent(
                server,
                key -> start(
                        server,
                        server == Server.POSTGRESQL || server == Server.MYSQL ? Shop.Access.JPA : Shop.Access.JDBC));
    }

    /** Starts an instance that the caller must close. */
    Shop start(Server server, Shop.Access access) {
        return Shop.start(databases.computeIfAbsent(server, Server::createDatabase), access, beans);
    }

    static void onOtherThread(Runnable work) {
        CompletableFuture.runAsync(work, task -> new Thread(task).start())
                .orTimeout(40, TimeUnit.SECONDS)
                .join();
    }

    static void inParallel(int threads, int count, IntConsumer work) {
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            IntStream.range(0, count)
                    .mapToObj(number -> CompletableFuture.runAsync(() -> work.accept(number), executor))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            executor.shutdownNow();
        }
    }

    @Override
    public void close() {
        shops.values().forEach(Shop::close);
    }
}
