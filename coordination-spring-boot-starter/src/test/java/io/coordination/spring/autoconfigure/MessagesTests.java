package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.DeadLetters;
import io.coordination.causal.Guarantee;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.MessagesStatus.MemberProgress;
import io.coordination.causal.MessagesStatus.State;
import io.coordination.causal.PublishOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

/** Tests that several instances in one JVM publish and receive messages over real WebSockets. */
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MessagesTests {

    private static final PublishOptions HANDLED = PublishOptions.defaults()
            .withGuarantee(Guarantee.HANDLED)
            .withWaitAtMost(Duration.ofSeconds(60))
            .withConfirmWithin(Duration.ofSeconds(60));

    private static final Instances instances = new Instances(
            Application.class,
            WebApplicationType.NONE,
            "--coordination.messages.topics.sales.attempts=2",
            "--coordination.messages.topics.sales.first-backoff=1ms");

    @BeforeAll
    static void startAll() {
        Instances.VOTERS.forEach(instances::start);
    }

    /**
     * Waits until all instances have joined and know each other, because a publisher does not wait for an unknown
     * instance.
     */
    @BeforeEach
    void reset() {
        awaitAllJoined();
        Instances.VOTERS.forEach(node -> recorder(node).clear());
    }

    @AfterAll
    static void stopAll() {
        instances.close();
    }

    @Test
    void everyInstanceReceivesEachMessageOnceInOrder() throws Exception {
        for (int i = 0; i < 50; i++) {
            publish("box-a", new Sale("A-" + i, i));
        }

        for (String node : Instances.VOTERS) {
            assertThat(recorder(node).sales)
                    .hasSize(50)
                    .extracting(Sale::price)
                    .isSorted()
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void replyIsNeverDeliveredBeforeItsQuestion() throws Exception {
        for (int i = 0; i < 30; i++) {
            synchronizer(Instances.VOTERS.get(i % 3)).publish("talk", "question " + i);
        }

        for (String node : Instances.VOTERS) {
            List<String> chatMessages = recorder(node).chatMessages;
            await(node).atMost(Duration.ofSeconds(60)).until(() -> chatMessages.size() == 30 + 3 * 30);
            for (int i = 0; i < 30; i++) {
                String question = "question " + i;
                assertThat(chatMessages.indexOf(question)).isNotNegative();
                for (String other : Instances.VOTERS) {
                    assertThat(chatMessages.indexOf(other + " answers " + question))
                            .isGreaterThan(chatMessages.indexOf(question));
                }
            }
        }
    }

    @Test
    @Order(1) // Later dead letters with the same cause are only counted
    void deadLetterIsLoggedOnceAndPublishedAsEvent(CapturedOutput output) throws Exception {
        MessageId id = publish("box-a", new Sale("poison", 13));
        publish("box-a", new Sale("A-12", 7));

        for (String node : Instances.VOTERS) {
            MessageRecorder recorder = recorder(node);
            assertThat(recorder.sales).containsExactly(new Sale("A-12", 7));
            await(node)
                    .untilAsserted(() -> assertThat(recorder.deadLetterEvents).hasSize(1));
            DeadLetter letter = recorder.deadLetterEvents.get(0);
            assertThat(letter.id()).isEqualTo(id);
            assertThat(letter.attempts()).isEqualTo(2);
            assertThat(letter.cause()).hasMessage("poison");
            assertThat(recorder.handledDeadLetterIds).containsExactly(id);
        }
        assertThat(output.toString().lines().filter(line -> line.contains(" ERROR ") && line.contains(id.toString())))
                .hasSize(Instances.VOTERS.size());
    }

    @Test
    void deadLetterIsRedeliveredOnlyOnRequestingInstance() throws Exception {
        publish("box-a", new Sale("poison", 13));
        await().until(() -> Instances.VOTERS.stream()
                .allMatch(node -> recorder(node).deadLetterEvents.size() == 1));

        instances
                .instance("box-b")
                .getBean(KeptDeadLetters.class)
                .redeliver(recorder("box-b").deadLetterEvents.get(0))
                .toCompletableFuture()
                .get(120, TimeUnit.SECONDS);

        await().until(() -> recorder("box-b").deadLetterEvents.size() == 2);
        assertThat(recorder("box-a").deadLetterEvents).hasSize(1);
        assertThat(recorder("box-c").deadLetterEvents).hasSize(1);
    }

    @Test
    void restartedInstanceRejoins() throws Exception {
        publish("box-a", new Sale("A-1", 1));
        instances.stop("box-b");
        publish("box-a", new Sale("A-2", 2));

        instances.start("box-b");
        awaitAllJoined();
        publish("box-b", new Sale("A-3", 3));

        assertThat(recorder("box-b").sales).contains(new Sale("A-3", 3));
        assertThat(recorder("box-c").sales).extracting(Sale::price).containsExactly(1, 2, 3);
    }

    private void awaitAllJoined() {
        for (String node : Instances.VOTERS) {
            await(node + " has joined all other instances")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> {
                        MessagesStatus status = synchronizer(node).status();
                        return status.state() == State.JOINED
                                && status.members().stream()
                                                .filter(MemberProgress::linked)
                                                .count()
                                        == Instances.VOTERS.size() - 1;
                    });
        }
    }

    private MessageId publish(String node, Sale sale) throws Exception {
        return synchronizer(node)
                .publish("sales", sale, HANDLED)
                .toCompletableFuture()
                .get(120, TimeUnit.SECONDS);
    }

    private CrossInstanceSynchronizer synchronizer(String node) {
        return instances.instance(node).getBean(CrossInstanceSynchronizer.class);
    }

    private MessageRecorder recorder(String node) {
        return instances.instance(node).getBean(MessageRecorder.class);
    }

    record Sale(String seat, int price) {}

    @Configuration(proxyBeanMethods = false)
    @Import(LocksAndLinks.class)
    @ImportAutoConfiguration(CoordinationMessagesAutoConfiguration.class)
    static class Application {

        @Bean
        MessageRecorder recorder(CrossInstanceSynchronizer messages) {
            return new MessageRecorder(messages);
        }

        /** Depends on a bean that itself depends on the synchronizer. */
        @Bean
        DeadLetters deadLetters(MessageRecorder recorder) {
            return letter -> recorder.handledDeadLetterIds.add(letter.id());
        }
    }

    static class MessageRecorder {

        final List<Sale> sales = new CopyOnWriteArrayList<>();
        final List<String> chatMessages = new CopyOnWriteArrayList<>();
        final List<DeadLetter> deadLetterEvents = new CopyOnWriteArrayList<>();
        final List<MessageId> handledDeadLetterIds = new CopyOnWriteArrayList<>();
        private final CrossInstanceSynchronizer messages;

        MessageRecorder(CrossInstanceSynchronizer messages) {
            this.messages = messages;
        }

        void clear() {
            List.of(sales, chatMessages, deadLetterEvents, handledDeadLetterIds).forEach(List::clear);
        }

        @CausalListener("sales")
        void onSale(Sale sale) {
            if (sale.seat().equals("poison")) {
                throw new IllegalArgumentException("poison");
            }
            sales.add(sale);
        }

        @CausalListener("talk")
        void onChatMessage(String text) {
            chatMessages.add(text);
            if (text.startsWith("question")) {
                String self = messages.status().process().nodeId();
                messages.publish("talk", self + " answers " + text);
            }
        }

        @EventListener
        void onDeadLetter(DeadLetter letter) {
            deadLetterEvents.add(letter);
        }
    }
}
