package io.coordination.spring.autoconfigure;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Subscriber;
import io.coordination.jdbc.StoreBackedInstances;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** A durable message is broadcast only while some subscriber of a linked instance does not read the log. */
@Timeout(120)
@Tag("system")
class DurableBroadcastTests {

    private static final String DURABLE = "--coordination.messages.topics.sales.publish=durable";

    @RegisterExtension
    final StoreBackedInstances instances = new StoreBackedInstances();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Shop {}

    static class Mails {

        final List<String> mailed = new CopyOnWriteArrayList<>();

        @CausalListener(topic = "sales", name = "mails")
        void mail(String order) {
            mailed.add(order);
        }
    }

    @Test
    void broadcastIsUsedOnlyWhileASubscriberNeedsIt() {
        ApplicationContext publisher = instances.start("H2", List.of(Shop.class), DURABLE, "--coordination.node-id=a");
        ApplicationContext listener =
                instances.start("H2", List.of(Shop.class, Mails.class), DURABLE, "--coordination.node-id=b");
        CrossInstanceSynchronizer messages = publisher.getBean(CrossInstanceSynchronizer.class);
        eventually(() -> assertThat(messages.status().members()).hasSize(1));
        awaitMessagesWithoutBroadcast(messages);
        publishAndAwait(messages, "only in the log");
        assertThat(listener.getBean(Mails.class).mailed).endsWith("only in the log");

        List<CompletionStage<MessageId>> undone = new ArrayList<>();
        for (ApplicationContext instance : List.of(listener, publisher)) {
            List<String> late = new CopyOnWriteArrayList<>();
            Subscriber<String> subscriber = Subscriber.of("sales", String.class, message -> late.add(message.payload()))
                    .withName("late");

            CrossInstanceSynchronizer.Subscription subscription = publisher
                    .getBean(TransactionTemplate.class)
                    .execute(status -> {
                        var unused = messages.publish("sales", "committed after the subscription");
                        undone.add(publishAndUndo(publisher));
                        return instance.getBean(CrossInstanceSynchronizer.class).subscribe(subscriber);
                    });
            publishAndAwait(messages, "published after the subscription");

            assertThat(late).containsExactly("committed after the subscription", "published after the subscription");
            assertThat(listener.getBean(Mails.class).mailed)
                    .endsWith("committed after the subscription", "published after the subscription");
            subscription.close();
            awaitMessagesWithoutBroadcast(messages);
        }

        assertThat(undone)
                .allSatisfy(stage -> assertThatException()
                        .isThrownBy(stage.toCompletableFuture()::join)
                        .withCauseInstanceOf(MessageRefusedException.class));

        // This instance does not know that the topic is durable, so its listener is on the broadcast
        ApplicationContext unaware =
                instances.start("H2", List.of(Shop.class, Mails.class), "--coordination.node-id=c");

        eventually(() -> assertThat(messages.status().members()).hasSize(2));
        publishAndAwait(messages, "for the third instance");
        eventually(() -> assertThat(unaware.getBean(Mails.class).mailed).endsWith("for the third instance"));
    }

    @Test
    void fullBroadcastRefusesNoDurableMessage() {
        ApplicationContext shop =
                instances.start("H2", List.of(Shop.class, Mails.class), DURABLE, "--coordination.messages.window=4");
        CrossInstanceSynchronizer messages = shop.getBean(CrossInstanceSynchronizer.class);
        awaitMessagesWithoutBroadcast(messages);
        CountDownLatch isStuck = new CountDownLatch(1);
        messages.subscribe(Subscriber.of("prices", String.class, message -> isStuck.await()));

        try {
            eventually(() -> assertThat(messages.tryPublish("prices", "tea")).isFalse());
            publishAndAwait(messages, "beside the full broadcast");
        } finally {
            isStuck.countDown();
        }

        assertThat(shop.getBean(Mails.class).mailed).endsWith("beside the full broadcast");
    }

    private static CompletionStage<MessageId> publishAndUndo(ApplicationContext instance) {
        JdbcTemplate jdbc = instance.getBean(JdbcTemplate.class);
        jdbc.execute("savepoint own");
        CompletionStage<MessageId> stage =
                instance.getBean(CrossInstanceSynchronizer.class).publish("sales", "undone");
        jdbc.execute("rollback to savepoint own");
        return stage;
    }

    /** The clock of a process counts the messages that it has broadcast. */
    private static void awaitMessagesWithoutBroadcast(CrossInstanceSynchronizer messages) {
        LongSupplier broadcastCount =
                () -> messages.status().clock().get(messages.status().process().toString());
        eventually(() -> {
            long before = broadcastCount.getAsLong();
            publishAndAwait(messages, "probe");
            assertThat(broadcastCount.getAsLong()).isEqualTo(before);
        });
    }

    private static void publishAndAwait(CrossInstanceSynchronizer messages, String order) {
        messages.publish("sales", order, PublishOptions.defaults().withGuarantee(Guarantee.HANDLED))
                .toCompletableFuture()
                .join();
    }
}
