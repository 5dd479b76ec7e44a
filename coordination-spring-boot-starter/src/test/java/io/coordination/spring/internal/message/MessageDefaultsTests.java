package io.coordination.spring.internal.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Subscriber;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.spring.internal.lifecycle.Applications;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("integration")
class MessageDefaultsTests {

    @RegisterExtension
    final Applications applications = new Applications();

    static class Board {

        final List<String> received = new CopyOnWriteArrayList<>();

        @CausalListener("orders")
        void onOrder(String text) {
            received.add(text);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "unused=1, committed",
        "coordination.messages.topics.orders.attempts=2, committed",
        "coordination.messages.topics.orders.publish=now, rolled back;committed",
        "coordination.messages.publish=now, rolled back;committed"
    })
    void messageWaitsForTheCommitUnlessItsTopicSaysOtherwise(String setting, String expected) {
        ApplicationContext instance = applications.start("H2", List.of(Board.class), setting);
        CrossInstanceSynchronizer messages = instance.getBean(CrossInstanceSynchronizer.class);
        TransactionTemplate transaction = instance.getBean(TransactionTemplate.class);
        List<String> received = instance.getBean(Board.class).received;

        transaction.executeWithoutResult(status -> {
            messages.publish("orders", "rolled back");
            status.setRollbackOnly();
        });
        transaction.executeWithoutResult(status -> messages.publish("orders", "committed"));

        StoreBackedInstances.eventually(() -> assertThat(received).contains("committed"));
        assertThat(received).containsExactly(expected.split(";"));
    }

    static class Listeners {

        @CausalListener(topic = "a", name = "plain")
        void plain(String text) {}

        @CausalListener(topic = "a", name = "explicit", attempts = 5)
        void explicit(String text) {}

        @Bean
        static Subscriber<String> subscriber() {
            return Subscriber.of("a", String.class, message -> {}).withName("bean");
        }
    }

    @Test
    void listenersWithoutOwnAttemptsGetTheDefault() {
        ApplicationContext instance = applications.start("NONE", List.of(Listeners.class), "coordination.store=local");

        assertThat(instance.getBean(MessageRuntime.class))
                .extracting("subscribers", InstanceOfAssertFactories.list(Subscriber.class))
                .map(subscriber ->
                        subscriber.name() + "=" + subscriber.options().attempts())
                .containsExactlyInAnyOrder("plain=25", "explicit=5", "bean=25");
    }
}
