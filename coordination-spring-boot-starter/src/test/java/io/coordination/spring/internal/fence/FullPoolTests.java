package io.coordination.spring.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.ReceivedMessage;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Tests listeners whose pool makes them wait for each connection, as it does when requests keep it full. */
@Tag("system")
class FullPoolTests {

    private static final int MESSAGES = 240;

    private static final class SlowForListeners extends DelegatingDataSource implements AutoCloseable {

        private final HikariDataSource pool;

        SlowForListeners(HikariDataSource pool) {
            super(pool);
            this.pool = pool;
        }

        @Override
        public Connection getConnection() throws SQLException {
            if (StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getClassName().endsWith("ListenerTransaction")))) {
                LockSupport.parkNanos(Duration.ofMillis(120).toNanos());
            }
            return pool.getConnection();
        }

        @Override
        public void close() {
            pool.close();
        }
    }

    static class Listeners {

        final AtomicReference<Consumer<ReceivedMessage<Long>>> work = new AtomicReference<>(message -> {});

        @CausalListener(topic = "shared", name = "shared", oncePerApplication = true)
        public void oncePerApplication(ReceivedMessage<Long> message) {
            work.get().accept(message);
        }

        @CausalListener(topic = "own", name = "own", exactlyOnce = true)
        public void exactlyOnce(ReceivedMessage<Long> message) {
            work.get().accept(message);
        }
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL, JPA, shared", "MARIADB, JDBC, shared", "POSTGRESQL, JDBC, own"})
    void listenerKeepsConnectionForNextMessagesOfSameTenant(Server server, Access access, String topic) {
        DataSource database = server.createDatabase();
        SlowForListeners dataSource = new SlowForListeners(Shop.pool(database));
        Map<Connection, Set<String>> tenantsByConnection = Collections.synchronizedMap(new IdentityHashMap<>());
        Set<Long> failedOnce = ConcurrentHashMap.newKeySet();
        AtomicInteger leftOverEntities = new AtomicInteger();
        try (Shop shop = new Shop(
                dataSource,
                database,
                access,
                List.of(Listeners.class),
                "coordination.messages.topics.own.publish=durable",
                "coordination.messages.topics." + topic + ".first-backoff=1ms")) {
            shop.bean(Listeners.class).work.set(message -> {
                tenantsByConnection
                        .computeIfAbsent(
                                DataSourceUtils.getConnection(dataSource), connection -> ConcurrentHashMap.newKeySet())
                        .add(message.headers().getOrDefault("tenant", ""));
                if (shop.usesJpa()) {
                    leftOverEntities.addAndGet(shop.entities()
                            .unwrap(Session.class)
                            .getStatistics()
                            .getEntityCount());
                }
                shop.addAccount(message.payload(), 1, () -> {});
                if (message.payload() == MESSAGES / 3 && failedOnce.add(message.payload())) {
                    throw new IllegalStateException("The first attempt is rolled back.");
                }
            });

            shop.inTransaction(() -> LongStream.range(0, MESSAGES).forEach(id -> {
                PublishOptions options =
                        PublishOptions.defaults().withHeader("tenant", id < MESSAGES / 2 ? "north" : "south");
                Object unused = shop.bean(CrossInstanceSynchronizer.class).publish(topic, id, options);
            }));

            Shop.await(() -> shop.outside.queryForList("select id from account").size() == MESSAGES);
            assertThat(tenantsByConnection.size()).isLessThan(MESSAGES / 3);
            assertThat(tenantsByConnection.values()).allMatch(tenants -> tenants.size() == 1);
            assertThat(leftOverEntities).hasValue(0);
            Shop.await(() -> dataSource.pool.getHikariPoolMXBean().getActiveConnections() == 0);
        }
    }
}
