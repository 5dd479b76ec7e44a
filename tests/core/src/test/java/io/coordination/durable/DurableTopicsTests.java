package io.coordination.durable;

import static io.coordination.durable.SimulatedShop.TOPIC;
import static io.coordination.durable.SimulatedShop.oncePerApplicationSubscriber;
import static io.coordination.durable.SimulatedShop.orders;
import static io.coordination.durable.SimulatedShop.perInstanceSubscriber;
import static io.coordination.durable.SimulatedShop.withAttempts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.ProcessId;
import io.coordination.causal.ClockOrder;
import io.coordination.causal.Guarantee;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.Outbox.Row;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.channel.Body;
import io.coordination.durable.SimulatedShop.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Verifies that durable messages are retained until every registered listener has handled them. */
@Timeout(60)
@ExtendWith(InlineWorkers.class)
class DurableTopicsTests {

    private static final PublishOptions UNTIL_HANDLED =
            PublishOptions.defaults().withGuarantee(Guarantee.HANDLED);

    private final SimulatedShop shop = new SimulatedShop();
    private final List<String> mailed = new ArrayList<>();

    private Subscriber<String> mailSubscriber() {
        return perInstanceSubscriber("mails", message -> mailed.add(message.payload()));
    }

    /** There are more orders than fit into a page of positions, reads or deletions. */
    @Test
    void everyInstanceReceivesAllMessagesInOrder() {
        List<ReceivedMessage<String>> receivedByOther = new ArrayList<>();
        Instance instance = shop.start("a", mailSubscriber());
        shop.start("b", perInstanceSubscriber("mails", receivedByOther::add));
        List<String> orders = orders(600, 1);

        instance.publish(orders.subList(0, 599));
        MessageId last = shop.await(instance.messages.publish(TOPIC, orders.get(599), UNTIL_HANDLED));

        assertThat(mailed).isEqualTo(orders);
        assertThat(receivedByOther).extracting(ReceivedMessage::payload).isEqualTo(orders);
        assertThat(receivedByOther.get(599).id()).isEqualTo(last);
        assertThat(last.sender()).isEqualTo(instance.messages.status().process());
        assertThat(receivedByOther.get(0).order(receivedByOther.get(599))).isEqualTo(ClockOrder.BEFORE);
        assertThat(instance.messages.status().subscribers())
                .extracting(SubscriberProgress::name)
                .containsExactly("mails");
        shop.drain();
    }

    @Test
    void backlogIsRetainedUntilListenerIsRetired() {
        Instance worker =
                shop.start("worker", mailSubscriber(), oncePerApplicationSubscriber("shipping", message -> {}));
        Instance web = shop.start("web", perInstanceSubscriber("prices", message -> {}));
        DurableListeners listeners = web.topics.listeners();
        assertThatIllegalStateException()
                .isThrownBy(() -> listeners.retire(TOPIC, "mails"))
                .withMessageContaining("[worker]");
        worker.stop();

        web.publish(orders(3, 1));
        shop.advance(SimulatedShop.RETENTION.multipliedBy(2));

        assertThat(web.backlogs()).isEqualTo(Map.of("mails", 3L, "shipping", 3L, "prices", 0L));
        assertThat(listeners.backlogs().get(0).oldest())
                .isCloseTo(SimulatedShop.RETENTION.multipliedBy(2), Duration.ofSeconds(1));
        assertThat(List.of(listeners.retire(TOPIC, "shipping"), listeners.retire(TOPIC, "shipping")))
                .containsExactly(true, false);
        shop.start("another worker", mailSubscriber());
        shop.drain();
        assertThat(mailed).isEqualTo(orders(3, 1));
    }

    @Test
    void messagesWithoutListenerAreKeptForRetentionPeriod() {
        Instance job = shop.start("job");
        job.publish("too old");
        shop.advance(SimulatedShop.RETENTION.minusSeconds(5));
        job.publish("kept");
        assertThat(job.backlogs()).isEqualTo(Map.of("", 2L));

        shop.advance(Duration.ofSeconds(10));

        assertThat(job.backlogs()).isEqualTo(Map.of("", 1L));
        shop.start("worker", mailSubscriber());
        shop.drain();
        assertThat(mailed).containsExactly("kept");
    }

    @Test
    void restartedInstanceWithInboxCatchesUpWithoutDuplicates() {
        Subscriber<String> exactlyOnceSubscriber = mailSubscriber()
                .withOptions(SubscriberOptions.defaults().withInbox(new InMemoryInbox(shop.tables.transactions)));
        Instance other = shop.start("b", perInstanceSubscriber("mails", message -> {}));
        Instance beforeRestart = shop.start("a", exactlyOnceSubscriber);
        other.publish("first");
        shop.advanceUntil(() -> mailed.size() == 1);
        beforeRestart.stop();
        other.publish("second");
        shop.advance(Duration.ofSeconds(10));
        assertThat(other.backlogs()).containsEntry("mails", 0L);

        shop.start("a", exactlyOnceSubscriber);

        shop.drain();
        assertThat(mailed).containsExactly("first", "second");
    }

    @Test
    void pausedInstanceSkipsMessagesOnlyAfterItsTimeout() {
        Instance running = shop.start("a", perInstanceSubscriber("mails", message -> {}));
        Instance paused = shop.start("b", mailSubscriber());

        for (Duration pause : List.of(SimulatedShop.INSTANCE_TIMEOUT, SimulatedShop.INSTANCE_TIMEOUT.plusSeconds(10))) {
            paused.pause();
            running.publish("during a pause of " + pause.toSeconds() + " s");
            shop.advance(pause);
            paused.resume();
            shop.advance(Duration.ofSeconds(2));
        }
        running.publish("afterwards");

        shop.drain();
        assertThat(mailed).containsExactly("during a pause of 30 s", "afterwards");
    }

    @Test
    void deadLetterIsRedeliveredOnlyOnTheRequestingInstance() {
        Instance failing = shop.start("old", withAttempts(1, perInstanceSubscriber("mails", message -> {
            throw new IOException("The mail server is not responding.");
        })));
        List<String> receivedByOther = new ArrayList<>();
        shop.start("other", perInstanceSubscriber("mails", message -> receivedByOther.add(message.payload())));
        failing.publish("order");
        shop.drain();
        assertThat(failing.keptDeadLetters.letters())
                .isEqualTo(shop.deadLetters)
                .hasSize(1);
        failing.stop();

        KeptDeadLetters kept = shop.start("new", mailSubscriber()).keptDeadLetters;
        assertThat(kept.letters())
                .singleElement()
                .satisfies(letter -> assertThat(letter.cause()).hasMessageContaining("The mail server"));
        shop.await(kept.redeliver(kept.letters().get(0)));

        shop.drain();
        assertThat(mailed).containsExactly("order");
        assertThat(receivedByOther).containsExactly("order");
        assertThat(kept.letters()).isEmpty();
    }

    @Test
    void rowsOfPreviousReleaseAreHandledOnceInOrder() {
        ProcessId owner = new ProcessId("ended", 1);
        ProcessId sender = new ProcessId("ended", 1L << 62 | 1);
        List<String> orders = orders(100, 1);
        List<Row> rows = orders.stream()
                .map(order -> shop.tables.outbox.add(owner, TOPIC, Body.of(order.getBytes(StandardCharsets.UTF_8))))
                .toList();
        List<MessageId> ids = IntStream.rangeClosed(1, 10)
                .mapToObj(number -> new MessageId(sender, number))
                .toList();
        shop.tables.outbox.claim(rows.subList(0, 10), owner, ids);

        shop.start(
                "first",
                mailSubscriber(),
                oncePerApplicationSubscriber("shipping", message -> shop.ship(message.payload())));
        // The broadcast of the first message also arrives
        shop.tables.store.log().accept(TOPIC, owner, ids.get(0), rows.get(0).payload());

        shop.drain();
        assertThat(mailed).isEqualTo(orders);
        assertThat(shop.shipments).isEqualTo(orders);
    }
}
