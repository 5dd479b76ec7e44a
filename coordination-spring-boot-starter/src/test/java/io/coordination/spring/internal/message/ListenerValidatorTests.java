package io.coordination.spring.internal.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WithLock;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.spring.internal.lock.LockContext;
import io.coordination.spring.method.InvalidAnnotationException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.annotation.Transactional;

class ListenerValidatorTests {

    @Test
    void allInvalidListenerMethodsAreReported() {
        assertProblems(
                ListenerContext.with(Unreachable.class),
                "Unreachable.hidden(String): a private method would be called without the advice",
                "Unreachable.shared(String): a static method would be called without the bean",
                "Unreachable.answers(String): it returns CompletableFuture, which would be ignored",
                "Unreachable.nothing(): it takes 0 parameters that are not valid for a listener",
                "Unreachable.three(String, ReceivedMessage, int): it takes 3 parameters that are not"
                        + " valid for a listener",
                "Unreachable.two(String, String): it takes 2 parameters that are not valid for a listener",
                "Unreachable.rawMessage(ReceivedMessage): its payload type cannot be determined",
                "Unreachable.wildcardMessage(ReceivedMessage): its payload type cannot be determined",
                "Unreachable.generic(Object): its payload type cannot be determined");
    }

    @Test
    void invalidSettingsAreReported() {
        assertProblems(
                ListenerContext.with(Settings.class),
                "Settings.noTopic(String): A topic must have 1 to 128 characters",
                "Settings.placeholder(String): topic = \"${no.such.topic}\" refers to an undefined property",
                "Settings.longName(String): The name of a subscriber must have 1 to 128 characters",
                "Settings.many(String): concurrency: concurrency must be from 1 to 1024, but was 0",
                "Settings.many(String): attempts: attempts must be positive, but was 0",
                "Settings.many(String): timeout = \"soon\" is not a duration",
                "Settings.noTime(String): timeout: timeout must be positive",
                "Settings.twoTopics(String): the annotation has conflicting attributes",
                "Settings.once(String): exactlyOnce needs a database to record handled messages");
    }

    @Test
    void duplicateSubscriberNamesAreReported() {
        assertProblems(
                ListenerContext.with(Names.class, SubscriberBean.class),
                "Names.on(",
                "Names.board(String): its name \"board\" is also used by the bean \"boardSubscriber\"."
                        + " Rename one of them.");
    }

    @Test
    void methodNotDelegatedByProxyIsReported() {
        assertProblems(
                ListenerContext.withDatabase(Closed.class, NotInInterface.class)
                        .withPropertyValues("spring.aop.proxy-target-class=false"),
                "Closed.on(String): its proxy does not delegate this method. Make the method public and not final",
                "NotInInterface.on(String): its proxy does not delegate this method");
    }

    @Test
    void listenerAndLockProblemsAreReportedTogether() {
        assertProblems(
                ListenerContext.with(Both.class),
                "Both.on(String): lease = \"soon\" is not a duration",
                "Both.on(String): timeout = \"late\" is not a duration");
    }

    @Test
    void listenerWithoutMessagingIsReported() {
        assertProblems(
                LockContext.with(Listener.class),
                "Listener.on(String): no messages can be delivered to it."
                        + " Do not exclude CoordinationMessagesAutoConfiguration.");
    }

    private static void assertProblems(ApplicationContextRunner runner, String... expected) {
        runner.run(app -> {
            assertThat(app).hasFailed();
            assertThat(app.getStartupFailure()).isInstanceOf(InvalidAnnotationException.class);
            String message = app.getStartupFailure().getMessage();
            assertThat(message)
                    .contains(Stream.of(expected).map(problem -> "$" + problem).toList());
            assertThat(message.lines().skip(1)).as(message).hasSize(expected.length);
        });
    }

    static class Listener {

        @CausalListener("seats")
        void on(String seat) {}
    }

    static class Unreachable {

        @CausalListener("seats")
        private void hidden(String seat) {}

        @CausalListener("seats")
        static void shared(String seat) {}

        @CausalListener("seats")
        CompletableFuture<Void> answers(String seat) {
            return CompletableFuture.completedFuture(null);
        }

        @CausalListener("seats")
        void nothing() {}

        @CausalListener("seats")
        void three(String seat, ReceivedMessage<String> message, int more) {}

        @CausalListener("seats")
        void two(String seat, String other) {}

        @CausalListener("seats")
        @SuppressWarnings("rawtypes")
        void rawMessage(ReceivedMessage message) {}

        @CausalListener("seats")
        void wildcardMessage(ReceivedMessage<?> message) {}

        @CausalListener("seats")
        <T> void generic(T seat) {}
    }

    static class Settings {

        @CausalListener
        void noTopic(String seat) {}

        @CausalListener("${no.such.topic}")
        void placeholder(String seat) {}

        @CausalListener(
                topic = "seats",
                name =
                        "a name that is so long that it does not fit into a column of one hundred and twenty-eight characters,"
                                + " which is quite an achievement")
        void longName(String seat) {}

        @CausalListener(topic = "seats", concurrency = 0, attempts = 0, timeout = "soon")
        void many(String seat) {}

        @CausalListener(topic = "seats", timeout = "0s")
        void noTime(String seat) {}

        @CausalListener(value = "seats", topic = "sold")
        void twoTopics(String seat) {}

        @CausalListener(topic = "seats", exactlyOnce = true)
        void once(String seat) {}
    }

    static class Names {

        @CausalListener("seats")
        void on(String seat) {}

        @CausalListener("seats")
        void on(Integer seat) {}

        @CausalListener(topic = "seats", name = "board")
        void board(String seat) {}
    }

    @Configuration(proxyBeanMethods = false)
    static class SubscriberBean {

        @Bean
        Subscriber<?> boardSubscriber() {
            return Subscriber.of("seats", String.class, message -> {}).withName("board");
        }
    }

    static class Closed {

        @CausalListener("seats")
        final void on(String seat) {}

        @Transactional
        void other() {}
    }

    static class NotInInterface implements Runnable {

        @CausalListener("seats")
        public void on(String seat) {}

        @Override
        @Transactional
        public void run() {}
    }

    static class Both {

        @WithLock(lease = "soon")
        @CausalListener(topic = "seats", timeout = "late")
        void on(String seat) {}
    }
}
