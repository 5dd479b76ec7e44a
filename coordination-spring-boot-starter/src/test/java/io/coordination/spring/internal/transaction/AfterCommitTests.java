package io.coordination.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.jdbc.StoreSource;
import io.coordination.jdbc.internal.dialect.PoolTimeouts;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.transaction.Shop.Access;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.timer.Timers;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A thread that still holds a connection does not wait for a second one. The pool has only one, so a wait would fail. */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class AfterCommitTests {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Queue<Long> REFUNDS = new ConcurrentLinkedQueue<>();
    private static final Queue<Long> RECEIVED = new ConcurrentLinkedQueue<>();

    enum Status {
        RESERVED,
        PAID,
        EXPIRED
    }

    static class Services {

        private final JdbcTemplate jdbc;

        Services(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Bean
        static StateDefinition<Status, Void> plain() {
            return StateDefinition.<Status, Void>named("plain")
                    .initial(Status.RESERVED)
                    .transition(Status.RESERVED, Status.PAID)
                    .build();
        }

        @Bean
        static StateDefinition<Status, Void> expiring() {
            return StateDefinition.<Status, Void>named("expiring")
                    .initial(Status.RESERVED)
                    .transition(Status.RESERVED, Status.PAID)
                    .transition(Status.PAID, Status.EXPIRED, expire -> expire.after(HOUR))
                    .build();
        }

        @AtomicOperation(name = "charge", id = "#p0", rollback = "refund", durable = true)
        public void chargeDurably(long id) {}

        @AtomicOperation(name = "declined", rollback = "refund", rollbackAttempts = 1)
        public void decline(long id) {
            throw new IllegalStateException("The card is declined.");
        }

        @AtomicOperation(name = "impatient", rollback = "refund", rollbackAttempts = 1, rollbackTimeout = "100ms")
        public void declineWithShortRollback(long id) {
            decline(id);
        }

        @AtomicOperation(name = "durable-declined", rollback = "refund", durable = true)
        public void declineDurably(long id) {
            throw new IllegalStateException("The card is declined.");
        }

        public void refund(long id) {
            jdbc.update("insert into account (id) values (?)", id);
            REFUNDS.add(id);
        }

        @CausalListener(topic = "sales", oncePerApplication = true)
        public void onSale(Long id) {
            RECEIVED.add(id);
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {
                "POSTGRESQL, JDBC, false",
                "POSTGRESQL, JPA, true",
                "MARIADB, JDBC, true",
                "H2, JPA, true",
                "MYSQL, JPA, false"
            },
            embeddedOnly = "POSTGRESQL")
    void noFeatureWaitsForASecondConnection(Server server, Access access, boolean isAutoCommit, CapturedOutput output) {
        DataSource database = server.createDatabase();
        HikariDataSource pool = Shop.pool(database);
        pool.setAutoCommit(isAutoCommit);
        try (Shop shop = new Shop(
                pool,
                database,
                access,
                List.of(Services.class),
                "coordination.messages.topics.sales.publish=durable")) {
            shrinkToOne(pool);
            List<Consumer<Runnable>> places = new ArrayList<>(List.of(
                    work -> shop.inTransaction(() -> onCompletion(shop, work)),
                    work -> shop.inTransaction(() -> afterCommit(work)),
                    work -> shop.transaction(TransactionDefinition.ISOLATION_DEFAULT)
                            .executeWithoutResult(status -> {
                                onCompletion(shop, work);
                                status.setRollbackOnly();
                            }),
                    work -> {
                        TransactionTemplate readOnly =
                                shop.transaction(TransactionDefinition.ISOLATION_REPEATABLE_READ);
                        readOnly.setReadOnly(true);
                        readOnly.executeWithoutResult(status -> onCompletion(shop, work));
                    }));
            if (shop.usesJpa()) {
                places.add(work -> inView(shop, work));
                places.add(work -> inView(shop, () -> shop.inTransaction(() -> onCompletion(shop, work))));
            }
            places.forEach(place -> useEachFeature(shop, place));
            if (isAutoCommit) {
                rollbackWaitsForTheConnection(shop, pool, output);
            } else {
                writeOfACallbackIsNotCommitted(shop);
            }
        }
    }

    /** Each caller reads after its commit, so the connection that it holds is busy. */
    @Test
    void allFeaturesShareSixConnections() throws IOException {
        DataSource database = Server.POSTGRESQL.createDatabase();
        try (DatabaseRelay relay = new DatabaseRelay(database);
                HikariDataSource pool = Shop.pool(new DriverManagerDataSource(relay.url))) {
            pool.setMaximumPoolSize(3);
            try (Shop shop =
                    new Shop(pool, database, Access.JDBC, List.of(Services.class), "coordination.store=jdbc")) {
                Consumer<Runnable> afterARead = work -> shop.locked(
                        Resource.of("order", Long.toString(Shop.newId())),
                        () -> shop.inTransaction(() -> afterCommit(() -> {
                            shop.jdbc.queryForList("select id from account");
                            work.run();
                        })));
                Runnable caller = () -> IntStream.range(0, 5).forEach(call -> useEachFeature(shop, afterARead));

                List<DatabaseRelay.Request> requests = relay.record(() -> Stream.generate(
                                () -> CompletableFuture.runAsync(caller, task -> new Thread(task).start()))
                        .limit(8)
                        .toList()
                        .forEach(CompletableFuture::join));

                assertThat(requests.stream()
                                .map(DatabaseRelay.Request::connection)
                                .distinct())
                        .hasSizeLessThanOrEqualTo(3 + 6);
            }
        }
    }

    static void shrinkToOne(HikariDataSource pool) {
        pool.setMaximumPoolSize(1);
        pool.getHikariPoolMXBean().softEvictConnections();
        Shop.await(() -> pool.getHikariPoolMXBean().getTotalConnections() <= 1);
    }

    private static void useEachFeature(Shop shop, Consumer<Runnable> place) {
        long id = Shop.newId();
        String key = Long.toString(id);
        Timers timers = shop.bean(Timers.class);
        CompletableFuture<Boolean> isDone = new CompletableFuture<>();

        place.accept(() -> {
            try {
                shop.bean(CrossInstanceSynchronizer.class).publish("sales", id);
                timers.publishAfter("sales", key, id, HOUR);
                timers.publishAfter("sales", "cancelled" + id, id, HOUR);
                assertThat(timers.cancel("sales", "cancelled" + id)).isTrue();
                assertThat(timers.find("sales", key)).isPresent();
                pay(shop, "plain", key);
                pay(shop, "expiring", key);
                shop.bean(Services.class).chargeDurably(id);
                isDone.complete(true);
            } catch (RuntimeException | AssertionError failure) {
                // Spring only logs the failure of afterCompletion
                isDone.completeExceptionally(failure);
            }
        });

        assertThat(isDone.getNow(false)).isTrue();
        Shop.await(() -> RECEIVED.contains(id));
        assertThat(shop.hasRow("coordination_outbox_timer where timer_id = ?", key))
                .isTrue();
        assertThat(shop.hasRow("coordination_outbox_timer where timer_id like ?", key + "/%"))
                .isTrue();
        assertThat(shop.outside.queryForList(
                        "select state from coordination_state where state_key = ?", String.class, key))
                .containsExactly("PAID", "PAID");
    }

    @SuppressWarnings("unchecked") // both definitions have these types
    static void pay(Shop shop, String name, String key) {
        StateDefinition<Status, Void> definition = shop.bean(name, StateDefinition.class);
        assertThatNoException()
                .isThrownBy(() -> shop.bean(SharedStates.class)
                        .of(definition, key)
                        .transitionTo(Status.PAID)
                        .orThrow());
    }

    private static void rollbackWaitsForTheConnection(Shop shop, HikariDataSource pool, CapturedOutput output) {
        Services services = shop.bean(Services.class);
        for (LongConsumer operation : List.<LongConsumer>of(services::decline, services::declineDurably)) {
            long id = Shop.newId();
            shop.inTransaction(() ->
                    onCompletion(shop, () -> assertThatIllegalStateException().isThrownBy(() -> operation.accept(id))));
            Shop.await(() -> REFUNDS.contains(id));
        }

        assertThat(output).doesNotContain("The rollback of declined", "The rollback of durable-declined");

        // The starter cannot see who holds this connection, so the only attempt of the rollback times out
        long id = Shop.newId();

        new JdbcTemplate(pool)
                .execute((Connection held) ->
                        assertThatIllegalStateException().isThrownBy(() -> services.declineWithShortRollback(id)));
        Shop.await(() -> REFUNDS.contains(id));
    }

    /** Without auto-commit, the pool rolls back what a callback has written on the connection. */
    private static void writeOfACallbackIsNotCommitted(Shop shop) {
        long id = Shop.newId();

        useEachFeature(
                shop,
                work -> shop.inTransaction(() -> afterCommit(() -> {
                    shop.jdbc.update("insert into account (id) values (?)", id);
                    work.run();
                })));

        assertThat(shop.hasRow("account where id = ?", id)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void featuresMayStartAfterACommit(boolean isWrapped) {
        DataSource database = Server.POSTGRESQL.createDatabase();
        HikariDataSource pool = Shop.pool(database);
        try (pool;
                Shop shop = new Shop(
                        isWrapped ? new DelegatingDataSource(pool) : pool,
                        database,
                        Access.JDBC,
                        List.of(),
                        "coordination.messages.topics.sales.publish=durable")) {
            shrinkToOne(pool);

            shop.inTransaction(() -> afterCommit(() -> {
                shop.bean(CrossInstanceSynchronizer.class).publish("sales", 1L);
                shop.bean(Timers.class).publishAfter("sales", "1", 1L, HOUR);
                assertThatNoException()
                        .isThrownBy(() -> shop.bean(SharedStates.class)
                                .of(Services.plain(), "1")
                                .transitionTo(Status.PAID)
                                .orThrow());
            }));

            assertThat(shop.hasRow("coordination_outbox_timer")).isTrue();
            assertThat(shop.hasRow("coordination_state")).isTrue();
        }
    }

    @Test
    void statesAloneMayStartBehindAWrapper() {
        DataSource database = Server.POSTGRESQL.createDatabase();
        try (HikariDataSource pool = Shop.pool(database);
                Shop shop = new Shop(new DelegatingDataSource(pool), database, Access.JDBC, List.of())) {
            shrinkToOne(pool);

            shop.inTransaction(() -> afterCommit(() -> assertThatNoException()
                    .isThrownBy(() -> shop.bean(SharedStates.class)
                            .of(Services.plain(), "1")
                            .transitionTo(Status.PAID)
                            .orThrow())));

            assertThat(shop.hasRow("coordination_state")).isTrue();
        }
    }

    @Test
    void onlyAFullPoolDelaysARollback() throws SQLException {
        try (HikariDataSource full = Shop.pool(Server.H2.createDatabase());
                HikariDataSource refused = new HikariDataSource()) {
            full.setMaximumPoolSize(1);
            full.setConnectionTimeout(250);
            refused.setJdbcUrl("jdbc:h2:mem:missing;IFEXISTS=TRUE");
            try (Connection only = full.getConnection()) {
                assertThat(only.isClosed()).isFalse();
                assertThat(catchThrowable(() -> new JdbcTemplate(full).execute("select 1")))
                        .matches(PoolTimeouts::isCauseOf);
            }
            assertThat(PoolTimeouts.isCauseOf(catchThrowable(() -> new JdbcTemplate(refused).execute("select 1"))))
                    .isFalse();
        }
    }

    private static void inView(Shop shop, Runnable work) {
        Runnable close = shop.openInView();
        try {
            shop.inTransaction(() -> shop.addAccount(Shop.newId(), 0, () -> {}));
            work.run();
        } finally {
            close.run();
        }
    }

    /** Runs the work as a {@code @TransactionalEventListener} is run. */
    private static void onCompletion(Shop shop, Runnable work) {
        shop.jdbc.queryForList("select id from account");
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                work.run();
            }
        });
    }

    static void afterCommit(Runnable work) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                work.run();
            }
        });
    }
}
