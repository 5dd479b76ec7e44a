package io.coordination.spring.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WithLock;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.message.FakeSynchronizer;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.annotation.AliasFor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

@Tag("aop")
class ListenerMethodTests {

    @Test
    void aMethodIsGivenThePayloadAsTheTypeItDeclaresOrTheMessageOrBoth() {
        ListenerContext.with(Board.class).run(app -> {
            give(app, "seats", List.of(new Seat("A-12")));

            List<Object> given = app.getBean(Board.class).given;
            assertThat(given).hasSize(5);
            assertThat(given).contains(List.of(new Seat("A-12")), Map.of("name", "A-12"));
            assertThat(given)
                    .filteredOn(ReceivedMessage.class::isInstance)
                    .hasSize(3)
                    .allSatisfy(message ->
                            assertThat(((ReceivedMessage<?>) message).payload()).isEqualTo(List.of(new Seat("A-12"))));
        });
    }

    @Test
    void theTypeOfThePayloadMayComeFromTheClassThatInheritsTheMethod() {
        ListenerContext.with(SeatLog.class).run(app -> {
            give(app, "seats", new Seat("A-12"));
            assertThat(app.getBean(SeatLog.class).given).containsExactly(new Seat("A-12"));
        });
    }

    @Test
    void whatTheMethodThrowsIsThrown() {
        ListenerContext.with(Failing.class)
                .run(app -> assertThatThrownBy(() -> give(app, "seats", "A-12"))
                        .isInstanceOf(IOException.class)
                        .hasMessage("no paper"));
    }

    @Test
    void theAdviceOfTheBeanIsInForce() {
        ListenerContext.withDatabaseAnd(Advised.class, ByInterface.class, ByGenericInterface.class)
                .withPropertyValues("spring.aop.proxy-target-class=false")
                .run(app -> {
                    assertThat(AopUtils.isJdkDynamicProxy(app.getBean("listenerMethodTests.ByInterface")))
                            .isTrue();
                    SEEN.clear();

                    give(app, "seats", "A-12");

                    assertThat(SEEN)
                            .containsExactlyInAnyOrder(
                                    "class in transaction under lock",
                                    "interface in transaction",
                                    "generic interface in transaction");
                });
    }

    @Test
    void aLazyBeanIsCreatedByTheFirstMessage() {
        ListenerContext.with(LazyBoard.class).run(app -> {
            assertThat(app.getBeanFactory().containsSingleton("listenerMethodTests.LazyBoard"))
                    .isFalse();

            give(app, "seats", "A-12");
            give(app, "seats", "A-13");

            assertThat(app.getBean(LazyBoard.class).given).containsExactly("A-12", "A-13");
        });
    }

    @Test
    void aLazyApplicationListensFromTheStart() {
        ListenerContext.with(SeatLog.class)
                .withInitializer(
                        app -> app.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .run(app -> {
                    give(app, "seats", new Seat("A-12"));
                    assertThat(app.getBean(SeatLog.class).given).containsExactly(new Seat("A-12"));
                });
    }

    @Test
    void aBeanWithAScopeIsAskedForEachMessage() {
        ListenerContext.with(PerMessage.class).run(app -> {
            PerMessage.created = 0;
            give(app, "seats", "A-12");
            give(app, "seats", "A-13");

            assertThat(PerMessage.created).isEqualTo(2);
            assertThat(synchronizer(app).subscribers())
                    .extracting(Subscriber::name)
                    .containsExactly("listenerMethodTests.PerMessage.on");
        });
    }

    @Test
    void topicNameAndSettingsAreAsTheAnnotationSays() {
        ListenerContext.with(Configured.class)
                .withPropertyValues("seats.topic=seats", "seats.timeout=3s")
                .run(app -> {
                    Subscriber<?> usual = synchronizer(app).subscriber("listenerMethodTests.Configured.usual");
                    assertThat(usual.topic()).isEqualTo("seats");
                    assertThat(usual.options()).isEqualTo(SubscriberOptions.defaults());

                    Subscriber<?> other = synchronizer(app).subscriber("board of seats");
                    assertThat(other.topic()).isEqualTo("seats");
                    assertThat(other.options())
                            .isEqualTo(SubscriberOptions.defaults()
                                    .withConcurrency(4)
                                    .withAttempts(2)
                                    .withTimeout(Duration.ofSeconds(3)));

                    assertThat(synchronizer(app)
                                    .subscriber("listenerMethodTests.Configured.own")
                                    .topic())
                            .isEqualTo("sold");
                });
    }

    @Test
    void exactlyOnceRunsTheMethodInOneTransactionWithTheRecord() {
        ListenerContext.withDatabaseAnd(Ledger.class).run(app -> {
            JdbcTemplate jdbc = app.getBean(JdbcTemplate.class);
            jdbc.execute("create table sale (seat varchar(20))");

            assertThatThrownBy(() -> give(app, "seats", "refused")).hasMessage("no such seat");
            give(app, "seats", "A-12");

            assertThat(jdbc.queryForList("select seat from sale", String.class)).containsExactly("A-12");
            assertThat(jdbc.queryForList("select subscriber from coordination_inbox", String.class))
                    .containsExactly("ledger");
        });
    }

    private static void give(ApplicationContext app, String topic, Object payload) throws Exception {
        synchronizer(app).give(topic, payload);
    }

    private static FakeSynchronizer synchronizer(ApplicationContext app) {
        return app.getBean(FakeSynchronizer.class);
    }

    record Seat(String name) {}

    static class Board {

        final List<Object> given = new ArrayList<>();

        @CausalListener("seats")
        void payload(List<Seat> seats) {
            given.add(seats);
        }

        @CausalListener("seats")
        void undeclared(List<Map<String, ?>> seats) {
            given.add(seats.get(0));
        }

        @CausalListener("seats")
        void message(ReceivedMessage<List<Seat>> message) {
            given.add(message);
        }

        @CausalListener("seats")
        public void both(List<Seat> seats, ReceivedMessage<?> message) {
            assertThat(message.payload()).isSameAs(seats);
            given.add(message);
        }

        @CausalListener("seats")
        protected void bothTurnedAround(ReceivedMessage<List<Seat>> message, List<Seat> seats) {
            assertThat(message.payload()).isSameAs(seats);
            given.add(message);
        }
    }

    static class Log<T> {

        final List<T> given = new ArrayList<>();

        @CausalListener("seats")
        void on(T payload) {
            given.add(payload);
        }
    }

    static class SeatLog extends Log<Seat> {}

    static class Failing {

        @CausalListener("seats")
        void on(String seat) throws IOException {
            throw new IOException("no paper");
        }
    }

    static class Advised {

        private final DistributedLockManager locks;

        Advised(DistributedLockManager locks) {
            this.locks = locks;
        }

        @CausalListener("seats")
        @WithLock("seats")
        @Transactional
        void on(String seat) {
            see(locks.current().isPresent() ? "class%s under lock" : "class%s");
        }
    }

    static final List<String> SEEN = new ArrayList<>();

    static void see(String what) {
        boolean inTransaction = TransactionSynchronizationManager.isActualTransactionActive();
        SEEN.add(what.formatted(inTransaction ? " in transaction" : ""));
    }

    interface OfSeats {

        void on(String seat);
    }

    static class ByInterface implements OfSeats {

        @Override
        @CausalListener("seats")
        @Transactional
        public void on(String seat) {
            see("interface%s");
        }
    }

    interface Of<T> {

        @CausalListener("seats")
        void on(T payload);
    }

    static class ByGenericInterface implements Of<String> {

        @Override
        @Transactional
        public void on(String seat) {
            see("generic interface%s");
        }
    }

    @Lazy
    static class LazyBoard {

        final List<String> given = new ArrayList<>();

        @CausalListener("seats")
        void on(String seat) {
            given.add(seat);
        }
    }

    @Scope(scopeName = ConfigurableBeanFactory.SCOPE_PROTOTYPE, proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class PerMessage {

        static int created;

        PerMessage() {
            created++;
        }

        @CausalListener("seats")
        void on(String seat) {}
    }

    @Retention(RetentionPolicy.RUNTIME)
    @CausalListener("sold")
    @interface OnSold {

        @AliasFor(annotation = CausalListener.class, attribute = "concurrency")
        int threads() default 1;
    }

    static class Configured {

        @CausalListener("seats")
        void usual(String seat) {}

        @CausalListener(
                topic = "${seats.topic}",
                name = "board of ${seats.topic}",
                concurrency = 4,
                attempts = 2,
                timeout = "${seats.timeout}")
        void other(String seat) {}

        @OnSold(threads = 2)
        void own(String seat) {}
    }

    static class Ledger {

        private final JdbcTemplate jdbc;

        Ledger(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @CausalListener(topic = "seats", name = "ledger", exactlyOnce = true)
        @Transactional
        void on(String seat) {
            jdbc.update("insert into sale (seat) values (?)", seat);
            if (seat.equals("refused")) {
                throw new IllegalArgumentException("no such seat");
            }
        }
    }
}
