package io.coordination.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.transaction.annotation.Transactional;

/** Crosses each way in which a transaction can end with each feature that depends on that end. */
@Tag("integration")
class TransactionEndTests {

    private enum Feature {
        OPERATION,
        DURABLE_OPERATION,
        MESSAGE,
        MESSAGE_FROM_FLUSH,
        DURABLE_MESSAGE,
        DURABLE_MESSAGE_FROM_FLUSH,
        STATE,
        FENCING_GUARD,
        FENCING_GUARD_WITH_STORED_TOKEN,
        FENCED_LOCK,
        SECOND_TRANSACTION_OF_FENCED_LOCK,
        EXACTLY_ONCE_LISTENER,
        ONCE_PER_APPLICATION_LISTENER
    }

    private record Run(
            Feature feature,
            TransactionEnd end,
            long id,
            @Nullable Throwable failure) {}

    static class Services {
        /** Charges without a refund, and received messages. */
        private final Set<Long> effects = ConcurrentHashMap.newKeySet();

        private final Map<Long, Runnable> listenerBodies = new ConcurrentHashMap<>();

        public Set<Long> effects() {
            return effects;
        }

        public Map<Long, Runnable> listenerBodies() {
            return listenerBodies;
        }

        @Transactional
        public void run(Runnable work) {
            work.run();
        }

        @WithLock(name = "order", key = "#p0", fenced = true)
        @Transactional
        public void runFenced(long id, Runnable work) {
            work.run();
        }

        @WithLock(name = "order", key = "#p0", fenced = true)
        public void hold(long id, Runnable work) {
            work.run();
        }

        @AtomicOperation(name = "charge", rollback = "refund")
        public void charge(long id) {
            effects.add(id);
        }

        @AtomicOperation(name = "durable-charge", id = "#p0", rollback = "refund", durable = true)
        public String chargeDurably(long id) {
            effects.add(id);
            return "receipt " + id;
        }

        public void refund(long id) {
            effects.remove(id);
        }

        @CausalListener(topic = "mails")
        public void mail(Long id) {
            effects.add(id);
        }

        @CausalListener(topic = "sales", name = "shipping", oncePerApplication = true)
        public void ship(Long id) {
            effects.add(id);
        }

        @CausalListener(topic = "imports", name = "import", exactlyOnce = true)
        @Transactional
        public void handleExactlyOnce(Long id) {
            Objects.requireNonNull(listenerBodies.get(id)).run();
        }

        @CausalListener(topic = "bookings", name = "booking", oncePerApplication = true)
        @Transactional
        public void handleOncePerApplication(Long id) {
            Objects.requireNonNull(listenerBodies.get(id)).run();
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL, JDBC", "POSTGRESQL, JPA", "MARIADB, JDBC", "MARIADB, JPA", "MYSQL, JDBC", "MYSQL, JPA"
            },
            embeddedOnly = "POSTGRESQL")
    void effectsRemainOnlyIfTheTransactionCommits(Server server, Access access) {
        try (Shop shop = Shop.start(
                server.createDatabase(),
                access,
                List.of(Services.class),
                "coordination.store=jdbc",
                "coordination.operations.durable.retry-backoff=10ms",
                "coordination.messages.topics.mails.publish=after-commit",
                "coordination.messages.topics.sales.publish=durable",
                "coordination.messages.topics.imports.first-backoff=1ms",
                "coordination.messages.topics.bookings.first-backoff=1ms",
                "coordination.messages.topics.bookings.publish=durable")) {
            new Matrix(server, shop).verify();
        }
    }

    private static final class Matrix {
        private final Server server;
        private final Shop shop;
        private final Services services;
        private final CrossInstanceSynchronizer messages;
        private final StateDefinition<String, String> order;
        private final Set<Long> notified = ConcurrentHashMap.newKeySet();

        Matrix(Server server, Shop shop) {
            this.server = server;
            this.shop = shop;
            this.services = shop.bean(Services.class);
            this.messages = shop.bean(CrossInstanceSynchronizer.class);
            this.order = StateDefinition.<String, String>named("order")
                    .initial("new")
                    .transition(
                            "new",
                            "paid",
                            transition -> transition
                                    .on("pay")
                                    .then(
                                            "charge",
                                            context -> services.effects().add(Long.valueOf(context.key())),
                                            context -> services.refund(Long.parseLong(context.key()))))
                    .build();
        }

        void verify() {
            List<Run> runs = new ArrayList<>();
            for (Feature feature : Feature.values()) {
                for (TransactionEnd end : TransactionEnd.possibleIn(shop)) {
                    long id = Shop.newId();
                    runs.add(new Run(feature, end, id, catchThrowable(() -> run(feature, end, id))));
                }
            }
            // A message that was sent by mistake arrives before these
            for (String topic : List.of("mails", "sales")) {
                long last = Shop.newId();
                Object unused = messages.publish(topic, last);
                Shop.await(() -> services.effects().contains(last));
            }
            // Rollbacks may finish after their callers have returned
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .pollDelay(Duration.ZERO)
                    .untilAsserted(() -> assertSoftly(softly -> runs.forEach(run -> check(run, softly))));
        }

        private void run(Feature feature, TransactionEnd end, long id) {
            Runnable body = () -> end.runAfter(() -> use(feature, id), server, shop);
            switch (feature) {
                case FENCED_LOCK -> services.runFenced(id, body);
                case SECOND_TRANSACTION_OF_FENCED_LOCK ->
                    services.hold(id, () -> {
                        services.run(() -> {});
                        services.run(body);
                    });
                case FENCING_GUARD_WITH_STORED_TOKEN -> {
                    services.run(() -> checkToken(id));
                    services.run(body);
                }
                case EXACTLY_ONCE_LISTENER -> deliver("imports", end, id);
                case ONCE_PER_APPLICATION_LISTENER -> deliver("bookings", end, id);
                default -> services.run(body);
            }
        }

        private void use(Feature feature, long id) {
            shop.addAccount(id, 0, () -> {
                switch (feature) {
                    case MESSAGE_FROM_FLUSH -> publish("mails", id);
                    case DURABLE_MESSAGE_FROM_FLUSH -> publish("sales", id);
                    default -> {}
                }
            });
            switch (feature) {
                case OPERATION -> services.charge(id);
                case DURABLE_OPERATION -> assertThat(services.chargeDurably(id)).isEqualTo("receipt " + id);
                case MESSAGE -> publish("mails", id);
                case DURABLE_MESSAGE -> publish("sales", id);
                case STATE -> pay(id);
                case FENCING_GUARD -> checkToken(id);
                case FENCING_GUARD_WITH_STORED_TOKEN -> {
                    checkToken(id);
                    publish("mails", id);
                }
                default -> {}
            }
        }

        private void checkToken(long id) {
            shop.bean(JdbcFencingGuard.class).check(Resource.of("guarded", Long.toString(id)), new FencingToken(7));
        }

        private void publish(String topic, long id) {
            Object unused = messages.publish(topic, id);
        }

        private AtomicStateManager<String, String> stateOf(long id) {
            return shop.bean(SharedStates.class).of(order, Long.toString(id));
        }

        private void pay(long id) {
            AtomicStateManager<String, String> state = stateOf(id);
            Object unused = state.watch((before, after) -> notified.add(id));
            assertThatNoException().isThrownBy(() -> state.fire("pay").orThrow());
        }

        /** Only the first attempt ends in the given way. Each attempt deposits, so the balance counts the commits. */
        private void deliver(String topic, TransactionEnd end, long id) {
            shop.outside.update("insert into account (id) values (?)", id);
            Runnable deposit = () -> shop.deposit(id, () -> {});
            services.listenerBodies().put(id, () -> {
                services.listenerBodies().put(id, deposit);
                end.runAfter(deposit, server, shop);
            });
            long next = shop.createAccount();
            services.listenerBodies().put(next, () -> shop.deposit(next, () -> {}));
            publish(topic, id);
            publish(topic, next);
            Shop.await(() -> shop.committedBalance(next) == 1);
        }

        private void check(Run run, SoftAssertions softly) {
            String name = run.feature() + " with " + run.end();
            if (run.feature() == Feature.EXACTLY_ONCE_LISTENER
                    || run.feature() == Feature.ONCE_PER_APPLICATION_LISTENER) {
                softly.assertThat(run.failure()).as(name).isNull();
                softly.assertThat(shop.committedBalance(run.id()))
                        .as(name)
                        .isEqualTo(run.end() == TransactionEnd.ROLLBACK_TO_SAVEPOINT ? 0 : 1);
                return;
            }
            boolean commits = run.end().commitsOn(server) || isRepeatedByFlush(run);
            softly.assertThat(run.failure() == null)
                    .as("%s: returns; failure %s", name, run.failure())
                    .isEqualTo(commits || run.end().isRequestedRollback());
            softly.assertThat(shop.hasRow("account where id = ?", run.id()))
                    .as("%s: the row", name)
                    .isEqualTo(commits);
            softly.assertThat(effectsOf(run)).as("%s: the effects", name).doesNotContain(!commits);
        }

        /**
         * After a deadlock, MariaDB and MySQL continue in a new transaction. If nothing had depended on the old one,
         * the flush commits the entity and its message together in the new one.
         */
        private boolean isRepeatedByFlush(Run run) {
            return run.end() == TransactionEnd.CAUGHT_DEADLOCK
                    && server != Server.POSTGRESQL
                    && shop.usesJpa()
                    && (run.feature() == Feature.MESSAGE_FROM_FLUSH
                            || run.feature() == Feature.DURABLE_MESSAGE_FROM_FLUSH);
        }

        private List<Boolean> effectsOf(Run run) {
            boolean hasEffect = services.effects().contains(run.id());
            return switch (run.feature()) {
                case STATE ->
                    List.of(
                            hasEffect,
                            notified.contains(run.id()),
                            stateOf(run.id()).state().equals("paid"));
                case FENCING_GUARD ->
                    List.of(shop.hasRow("coordination_fence where lock_key = ?", Long.toString(run.id())));
                case FENCED_LOCK, SECOND_TRANSACTION_OF_FENCED_LOCK ->
                    List.of(shop.hasRow("account where id = ?", run.id()));
                default -> List.of(hasEffect);
            };
        }
    }
}
