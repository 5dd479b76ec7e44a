package io.coordination.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.StoreSource;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.transaction.Shop.Access;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.timer.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.Transactional;

/** The database commits, and its reply is lost. Nothing happens twice, and nothing is undone, even if the driver reconnects. */
@Tag("integration")
class LostCommitReplyTests {

    private enum Feature {
        LOCK,
        FENCING_GUARD,
        OPERATION,
        OPERATION_WITH_ITS_OWN_TRANSACTION,
        DURABLE_OPERATION,
        DURABLE_OPERATION_WITH_ITS_OWN_TRANSACTION,
        MESSAGE,
        DURABLE_MESSAGE,
        TIMER,
        STATE,
        EXACTLY_ONCE_LISTENER,
        ONCE_PER_APPLICATION_LISTENER
    }

    static class Services {

        private final List<Long> refunds = new CopyOnWriteArrayList<>();
        private final List<Long> received = new CopyOnWriteArrayList<>();
        private final JdbcTemplate jdbc;

        Services(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        public List<Long> refunds() {
            return refunds;
        }

        public List<Long> received() {
            return received;
        }

        public void deposit(long id) {
            jdbc.update("update account set balance = balance + 1 where id = " + id);
        }

        @WithLock(name = "account", key = "#p0")
        @Transactional
        public void depositUnderLock(long id) {
            deposit(id);
        }

        @AtomicOperation(name = "charge", rollback = "refund")
        public void charge(long id) {}

        @AtomicOperation(name = "durable-charge", rollback = "refund", durable = true)
        public void chargeDurably(long id) {}

        @AtomicOperation(name = "sale", rollback = "cancelSale", retries = 1, retryBackoff = "0")
        @Transactional
        public void sell(long id, Runnable step) {
            step.run();
            deposit(id);
        }

        @AtomicOperation(name = "durable-sale", rollback = "refund", durable = true, retries = 1, retryBackoff = "0")
        @Transactional
        public void sellDurably(long id) {
            deposit(id);
        }

        public void refund(long id) {
            refunds.add(id);
        }

        public void cancelSale(long id, Runnable step) {
            refunds.add(id);
        }

        @CausalListener(topic = "mails")
        public void mail(Long id) {
            received.add(id);
        }

        @CausalListener(topic = "sales", name = "shipping", oncePerApplication = true)
        public void ship(Long id) {
            received.add(id);
        }

        @CausalListener(topic = "imports", name = "import", exactlyOnce = true)
        public void depositExactlyOnce(Long id) {
            deposit(id);
        }

        @CausalListener(topic = "bookings", name = "booking", oncePerApplication = true)
        public void depositOncePerApplication(Long id) {
            deposit(id);
        }
    }

    /** PostgreSQL's driver has no settings for reconnecting. Without prepared statements on the server, the relay sees each commit. */
    @ParameterizedTest
    @StoreSource(
            value = {
                "POSTGRESQL, JDBC, //HOST, &prepareThreshold=0",
                "POSTGRESQL, JPA, //HOST, &prepareThreshold=0",
                "MARIADB, JDBC, //HOST, &tcpKeepAlive=true",
                "MARIADB, JPA, sequential://HOST, &tcpKeepAlive=true",
                "MARIADB, JDBC, sequential://HOST, &transactionReplay=true",
                "MYSQL, JDBC, //HOST, &tcpKeepAlive=true",
                "MYSQL, JPA, //HOST, &autoReconnect=true",
                "MYSQL, JDBC, //HOST+HOST, &failOverReadOnly=false"
            },
            embeddedOnly = "POSTGRESQL")
    void committedWorkStaysAndIsNotRepeated(Server server, Access access, String hosts, String settings)
            throws IOException {
        DataSource database = server.createDatabase();
        try (DatabaseRelay relay = new DatabaseRelay(database);
                Shop shop = new Shop(
                        Shop.pool(new DriverManagerDataSource(relay.url.replaceFirst(
                                        "//([^/]+)", hosts.replace("HOST", "$1").replace('+', ','))
                                + settings)),
                        database,
                        access,
                        List.of(Services.class),
                        "coordination.store=jdbc",
                        "coordination.operations.durable.retry-backoff=10ms",
                        "coordination.messages.topics.mails.publish=after-commit",
                        "coordination.messages.topics.sales.publish=durable",
                        "coordination.messages.topics.imports.first-backoff=1ms",
                        "coordination.messages.topics.bookings.first-backoff=1ms",
                        "coordination.messages.topics.bookings.publish=durable")) {
            Services services = shop.bean(Services.class);
            Map<Feature, Long> accounts = new EnumMap<>(Feature.class);

            for (Feature feature : Feature.values()) {
                long id = shop.createAccount();
                accounts.put(feature, id);
                relay.loseReplyToCommitAfter("+ 1 where id = " + id);
                Throwable unused = catchThrowable(() -> use(feature, shop, id));
                Shop.await(() -> relay.lostReplies() == accounts.size());
            }
            awaitBackgroundWork(shop);

            accounts.forEach((feature, id) ->
                    assertThat(shop.committedBalance(id)).as("%s", feature).isOne());
            assertThat(services.refunds()).isEmpty();
            assertThat(services.received())
                    .doesNotHaveDuplicates()
                    .contains(accounts.get(Feature.DURABLE_MESSAGE), accounts.get(Feature.TIMER));
            assertThat(stateOf(shop, Objects.requireNonNull(accounts.get(Feature.STATE)))
                            .state())
                    .isEqualTo("paid");
        }
    }

    private static void use(Feature feature, Shop shop, long id) {
        Services services = shop.bean(Services.class);
        switch (feature) {
            case LOCK -> services.depositUnderLock(id);
            case OPERATION_WITH_ITS_OWN_TRANSACTION -> services.sell(id, () -> services.charge(id));
            case DURABLE_OPERATION_WITH_ITS_OWN_TRANSACTION -> services.sellDurably(id);
            case EXACTLY_ONCE_LISTENER -> publish(shop, "imports", id);
            case ONCE_PER_APPLICATION_LISTENER -> publish(shop, "bookings", id);
            default ->
                shop.inTransaction(() -> {
                    useInTransaction(feature, shop, id);
                    services.deposit(id);
                });
        }
    }

    private static void useInTransaction(Feature feature, Shop shop, long id) {
        switch (feature) {
            case FENCING_GUARD ->
                shop.bean(JdbcFencingGuard.class).check(Resource.named("guarded"), new FencingToken(7));
            case OPERATION -> shop.bean(Services.class).charge(id);
            case DURABLE_OPERATION -> shop.bean(Services.class).chargeDurably(id);
            case MESSAGE -> publish(shop, "mails", id);
            case DURABLE_MESSAGE -> publish(shop, "sales", id);
            case TIMER -> shop.bean(Timers.class).publishAfter("sales", "sale", id, Duration.ZERO);
            case STATE ->
                assertThatNoException()
                        .isThrownBy(() -> stateOf(shop, id).fire("pay").orThrow());
            default -> throw new IllegalArgumentException(feature + " begins its own transaction.");
        }
    }

    /** A listener handles the messages of one publisher in order, and the journal is empty once each operation is settled. */
    private static void awaitBackgroundWork(Shop shop) {
        for (String topic : List.of("imports", "bookings")) {
            long last = shop.createAccount();
            publish(shop, topic, last);
            Shop.await(() -> shop.committedBalance(last) == 1);
        }
        Shop.await(() -> !shop.hasRow("coordination_outbox_timer"));
        long last = Shop.newId();
        publish(shop, "sales", last);
        Shop.await(() -> shop.bean(Services.class).received().contains(last)
                && !shop.hasRow("coordination_outbox_delivery")
                && !shop.hasRow("coordination_operation"));
    }

    private static void publish(Shop shop, String topic, long id) {
        Object unused = shop.bean(CrossInstanceSynchronizer.class).publish(topic, id);
    }

    private static AtomicStateManager<String, String> stateOf(Shop shop, long id) {
        StateDefinition<String, String> order = StateDefinition.<String, String>named("order")
                .initial("new")
                .transition(
                        "new",
                        "paid",
                        transition -> transition
                                .on("pay")
                                .then(
                                        "charge",
                                        context -> {},
                                        context -> shop.bean(Services.class).refund(id)))
                .build();
        return shop.bean(SharedStates.class).of(order, Long.toString(id));
    }
}
