package io.coordination.spring.internal.message;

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
@Tag("integration")
class ListenerMethodTests {

    @Test
    void methodReceivesThePayloadTheMessageOrBoth() {
        ListenerContext.with(MultiSignatureListener.class).run(app -> {
            deliver(app, "seats", List.of(new Seat("A-12")));

            List<Object> received = app.getBean(MultiSignatureListener.class).received;
            assertThat(received).hasSize(5);
            assertThat(received).contains(List.of(new Seat("A-12")), Map.of("name", "A-12"));
            assertThat(received)
                    .filteredOn(ReceivedMessage.class::isInstance)
                    .hasSize(3)
                    .allSatisfy(message ->
                            assertThat(((ReceivedMessage<?>) message).payload()).isEqualTo(List.of(new Seat("A-12"))));
        });
    }

    @Test
    void payloadTypeIsResolvedFromTheSubclass() {
        ListenerContext.with(SeatRecorder.class).run(app -> {
            deliver(app, "seats", new Seat("A-12"));
            assertThat(app.getBean(SeatRecorder.class).received).containsExactly(new Seat("A-12"));
        });
    }

    @Test
    void exceptionFromTheMethodIsPropagated() {
        ListenerContext.with(FailingListener.class)
                .run(app -> assertThatThrownBy(() -> deliver(app, "seats", "A-12"))
                        .isInstanceOf(IOException.class)
                        .hasMessage("listener failed"));
    }

    @Test
    void beanAdviceIsApplied() {
        ListenerContext.withDatabase(AdvisedListener.class, ByInterface.class, ByGenericInterface.class)
                .withPropertyValues("spring.aop.proxy-target-class=false")
                .run(app -> {
                    assertThat(AopUtils.isJdkDynamicProxy(app.getBean("listenerMethodTests.ByInterface")))
                            .isTrue();
                    CALLS.clear();

                    deliver(app, "seats", "A-12");

                    assertThat(CALLS)
                            .containsExactlyInAnyOrder(
                                    "class in transaction under lock",
                                    "interface in transaction",
                                    "generic interface in transaction");
                });
    }

    @Test
    void lazyBeanIsCreatedOnTheFirstMessage() {
        ListenerContext.with(LazyBoard.class).run(app -> {
            assertThat(app.getBeanFactory().containsSingleton("listenerMethodTests.LazyBoard"))
                    .isFalse();

            deliver(app, "seats", "A-12");
            deliver(app, "seats", "A-13");

            assertThat(app.getBean(LazyBoard.class).received).containsExactly("A-12", "A-13");
        });
    }

    @Test
    void lazyApplicationListensFromStartup() {
        ListenerContext.with(SeatRecorder.class)
                .withInitializer(
                        app -> app.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .run(app -> {
                    deliver(app, "seats", new Seat("A-12"));
                    assertThat(app.getBean(SeatRecorder.class).received).containsExactly(new Seat("A-12"));
                });
    }

    @Test
    void scopedBeanIsResolvedForEachMessage() {
        ListenerContext.with(PerMessage.class).run(app -> {
            PerMessage.instanceCount = 0;
            deliver(app, "seats", "A-12");
            deliver(app, "seats", "A-13");

            assertThat(PerMessage.instanceCount).isEqualTo(2);
            assertThat(synchronizer(app).subscribers())
                    .extracting(Subscriber::name)
                    .containsExactly("listenerMethodTests.PerMessage.on");
        });
    }

    @Test
    void topicNameAndOptionsComeFromTheAnnotation() {
        ListenerContext.with(Configured.class)
                .withPropertyValues("seats.topic=seats", "seats.timeout=3s")
                .run(app -> {
                    Subscriber<?> withDefaults =
                            synchronizer(app).subscriber("listenerMethodTests.Configured.defaults");
                    assertThat(withDefaults.topic()).isEqualTo("seats");
                    assertThat(withDefaults.options())
                            .isEqualTo(SubscriberOptions.defaults().withAttempts(25));

                    Subscriber<?> customized = synchronizer(app).subscriber("board of seats");
                    assertThat(customized.topic()).isEqualTo("seats");
                    assertThat(customized.options())
                            .isEqualTo(SubscriberOptions.defaults()
                                    .withConcurrency(4)
                                    .withAttempts(2)
                                    .withTimeout(Duration.ofSeconds(3)));

                    assertThat(synchronizer(app)
                                    .subscriber("listenerMethodTests.Configured.composed")
                                    .topic())
                            .isEqualTo("sold");
                });
    }

    @Test
    void exactlyOnceSharesOneTransactionWithTheInbox() {
        ListenerContext.withDatabase(Ledger.class).run(app -> {
            JdbcTemplate jdbc = app.getBean(JdbcTemplate.class);
            jdbc.execute("create table sale (seat varchar(20))");

            assertThatThrownBy(() -> deliver(app, "seats", "refused")).hasMessage("no such seat");
            deliver(app, "seats", "A-12");

            assertThat(jdbc.queryForList("select seat from sale", String.class)).containsExactly("A-12");
            assertThat(jdbc.queryForList("select subscriber from coordination_inbox", String.class))
                    .containsExactly("ledger");
        });
    }

    private static void deliver(ApplicationContext app, String topic, Object payload) throws Exception {
        synchronizer(app).deliver(topic, payload);
    }

    private static FakeSynchronizer synchronizer(ApplicationContext app) {
        return app.getBean(FakeSynchronizer.class);
    }

    record Seat(String name) {}

    static class MultiSignatureListener {

        final List<Object> received = new ArrayList<>();

        @CausalListener("seats")
        void payload(List<Seat> seats) {
            received.add(seats);
        }

        @CausalListener("seats")
        void untypedPayload(List<Map<String, ?>> seats) {
            received.add(seats.get(0));
        }

        @CausalListener("seats")
        void message(ReceivedMessage<List<Seat>> message) {
            received.add(message);
        }

        @CausalListener("seats")
        public void payloadAndMessage(List<Seat> seats, ReceivedMessage<?> message) {
            assertThat(message.payload()).isSameAs(seats);
            received.add(message);
        }

        @CausalListener("seats")
        protected void messageAndPayload(ReceivedMessage<List<Seat>> message, List<Seat> seats) {
            assertThat(message.payload()).isSameAs(seats);
            received.add(message);
        }
    }

    static class RecordingListener<T> {

        final List<T> received = new ArrayList<>();

        @CausalListener("seats")
        void on(T payload) {
            received.add(payload);
        }
    }

    static class SeatRecorder extends RecordingListener<Seat> {}

    static class FailingListener {

        @CausalListener("seats")
        void on(String seat) throws IOException {
            throw new IOException("listener failed");
        }
    }

    static class AdvisedListener {

        private final DistributedLockManager locks;

        AdvisedListener(DistributedLockManager locks) {
            this.locks = locks;
        }

        @CausalListener("seats")
        @WithLock("seats")
        @Transactional
        void on(String seat) {
            recordCall(locks.current().isPresent() ? "class%s under lock" : "class%s");
        }
    }

    static final List<String> CALLS = new ArrayList<>();

    static void recordCall(String format) {
        boolean inTransaction = TransactionSynchronizationManager.isActualTransactionActive();
        CALLS.add(format.formatted(inTransaction ? " in transaction" : ""));
    }

    interface SeatListener {

        void on(String seat);
    }

    static class ByInterface implements SeatListener {

        @Override
        @CausalListener("seats")
        @Transactional
        public void on(String seat) {
            recordCall("interface%s");
        }
    }

    interface GenericListener<T> {

        @CausalListener("seats")
        void on(T payload);
    }

    static class ByGenericInterface implements GenericListener<String> {

        @Override
        @Transactional
        public void on(String seat) {
            recordCall("generic interface%s");
        }
    }

    @Lazy
    static class LazyBoard {

        final List<String> received = new ArrayList<>();

        @CausalListener("seats")
        void on(String seat) {
            received.add(seat);
        }
    }

    @Scope(scopeName = ConfigurableBeanFactory.SCOPE_PROTOTYPE, proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class PerMessage {

        static int instanceCount;

        PerMessage() {
            instanceCount++;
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
        void defaults(String seat) {}

        @CausalListener(
                topic = "${seats.topic}",
                name = "board of ${seats.topic}",
                concurrency = 4,
                attempts = 2,
                timeout = "${seats.timeout}")
        void customized(String seat) {}

        @OnSold(threads = 2)
        void composed(String seat) {}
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
