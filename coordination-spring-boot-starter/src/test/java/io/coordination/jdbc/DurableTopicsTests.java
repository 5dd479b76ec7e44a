package io.coordination.jdbc;

import static io.coordination.jdbc.DurableInstances.TOPIC;
import static io.coordination.jdbc.DurableInstances.eventually;
import static io.coordination.jdbc.DurableInstances.oncePerApplicationSubscriber;
import static io.coordination.jdbc.DurableInstances.orders;
import static io.coordination.jdbc.DurableInstances.perInstanceSubscriber;
import static io.coordination.jdbc.DurableInstances.withAttempts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.ProcessId;
import io.coordination.causal.ClockOrder;
import io.coordination.causal.Guarantee;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.Outbox;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.channel.Body;
import io.coordination.durable.TopicLog;
import io.coordination.jdbc.DurableInstances.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** Verifies on each database that durable messages are retained until every registered listener has handled them. */
@Timeout(120)
@ParameterizedClass
@StoreSource
class DurableTopicsTests {

    @RegisterExtension
    final DurableInstances shop;

    private final List<String> mailed = new CopyOnWriteArrayList<>();

    DurableTopicsTests(RealDatabase database) {
        shop = new DurableInstances(database);
    }

    private Subscriber<String> mailSubscriber() {
        return perInstanceSubscriber("mails", message -> mailed.add(message.payload()));
    }

    @Test
    void everyInstanceReceivesAllMessagesInOrder() {
        List<ReceivedMessage<String>> receivedByOther = new CopyOnWriteArrayList<>();
        Instance instance = shop.start("a", mailSubscriber());
        shop.start("b", perInstanceSubscriber("mails", receivedByOther::add));
        List<String> orders = orders(200, 1);

        shop.publishOrders(instance, orders.subList(0, 199));
        MessageId last = instance.messages()
                .publish(TOPIC, orders.get(199), PublishOptions.defaults().withGuarantee(Guarantee.HANDLED))
                .toCompletableFuture()
                .join();

        assertThat(mailed).isEqualTo(orders);
        assertThat(receivedByOther).extracting(ReceivedMessage::payload).isEqualTo(orders);
        assertThat(receivedByOther.get(199).id()).isEqualTo(last);
        assertThat(last.sender()).isEqualTo(instance.messages().status().process());
        assertThat(receivedByOther.get(0).order(receivedByOther.get(199))).isEqualTo(ClockOrder.BEFORE);
        assertThat(instance.messages().status().subscribers())
                .extracting(SubscriberProgress::name)
                .containsExactly("mails");
        shop.awaitEmptyTables();
    }

    @Test
    void backlogIsRetainedUntilListenerIsRetired() {
        Instance worker =
                shop.start("worker", mailSubscriber(), oncePerApplicationSubscriber("shipping", message -> {}));
        Instance web = shop.start("web", perInstanceSubscriber("prices", message -> {}));
        assertThatIllegalStateException()
                .isThrownBy(() -> web.listeners().retire(TOPIC, "mails"))
                .withMessageContaining("[worker]");
        worker.close();

        shop.publishOrders(web, orders(3, 1));

        eventually(() -> assertThat(web.backlogs()).isEqualTo(Map.of("mails", 3L, "shipping", 3L, "prices", 0L)));
        assertThat(web.listeners().backlogs().get(0).oldest()).isPositive();
        assertThat(List.of(
                        web.listeners().retire(TOPIC, "shipping"),
                        web.listeners().retire(TOPIC, "shipping")))
                .containsExactly(true, false);
        shop.start("another worker", mailSubscriber());
        shop.awaitEmptyTables();
        assertThat(mailed).isEqualTo(orders(3, 1));
    }

    @Test
    void messagesWithoutListenerAreKeptForRetentionPeriod() {
        Instance job = shop.start("job");
        job.publish("too old");
        eventually(() -> assertThat(job.backlogs()).isEqualTo(Map.of("", 1L)));
        shop.retention = Duration.ZERO;
        try (Instance withoutRetention = shop.start("no-retention")) {
            shop.awaitEmptyTables();
            assertThat(withoutRetention.backlogs()).isEqualTo(Map.of("", 0L));
        }
        job.publish("kept");

        shop.start("worker", mailSubscriber());

        shop.awaitEmptyTables();
        assertThat(mailed).containsExactly("kept");
    }

    @Test
    void restartedInstanceWithInboxCatchesUpWithoutDuplicates() {
        Subscriber<String> exactlyOnceSubscriber = mailSubscriber()
                .withOptions(SubscriberOptions.defaults()
                        .withInbox(new JdbcInbox(
                                shop.dataSource,
                                new JdbcTransactionManager(shop.dataSource),
                                "a of " + shop.application)));
        Instance other = shop.start("b", perInstanceSubscriber("mails", message -> {}));
        Instance beforeRestart = shop.start("a", exactlyOnceSubscriber);
        other.publish("first");
        eventually(() -> assertThat(mailed).hasSize(1));
        beforeRestart.close();
        other.publish("second");
        eventually(() -> assertThat(other.backlogs()).containsEntry("mails", 0L));

        shop.start("a", exactlyOnceSubscriber);

        shop.awaitEmptyTables();
        assertThat(mailed).containsExactly("first", "second");
    }

    @Test
    void deadLetterIsRedeliveredOnlyOnTheRequestingInstance() {
        Instance failing = shop.start("old", withAttempts(1, perInstanceSubscriber("mails", message -> {
            throw new IOException("The mail server is not responding.");
        })));
        List<String> receivedByOther = new CopyOnWriteArrayList<>();
        shop.start("other", perInstanceSubscriber("mails", message -> receivedByOther.add(message.payload())));
        failing.publish("order");
        shop.awaitEmptyTables();
        assertThat(failing.keptDeadLetters().letters())
                .isEqualTo(shop.deadLetters)
                .hasSize(1);
        failing.close();

        KeptDeadLetters keptDeadLetters = shop.start("new", mailSubscriber()).keptDeadLetters();
        assertThat(keptDeadLetters.letters())
                .singleElement()
                .satisfies(letter -> assertThat(letter.cause()).hasMessageContaining("The mail server"));
        keptDeadLetters
                .redeliver(keptDeadLetters.letters().get(0))
                .toCompletableFuture()
                .join();

        shop.awaitEmptyTables();
        assertThat(mailed).containsExactly("order");
        assertThat(receivedByOther).containsExactly("order");
        assertThat(keptDeadLetters.letters()).isEmpty();
    }

    @Test
    void clustersAreIsolatedFromEachOther() {
        Outbox production = new JdbcOutbox(shop.dataSource, shop.table, "production");
        production.add(new ProcessId("ended", 1), TOPIC, bodyOf("left in the outbox"));
        Instance publisher = shop.start("web");
        publisher.publish("in the log");
        shop.cluster = "staging";
        List<String> stagingMessages = new CopyOnWriteArrayList<>();

        Instance staging =
                shop.start("web", perInstanceSubscriber("mails", message -> stagingMessages.add(message.payload())));
        staging.publish("from staging");
        eventually(() -> assertThat(stagingMessages).isNotEmpty());
        shop.cluster = "production";
        shop.start("worker", mailSubscriber());

        eventually(() -> assertThat(mailed).containsExactlyInAnyOrder("left in the outbox", "in the log"));
        assertThat(stagingMessages).containsExactly("from staging");
        assertThat(new JdbcOutbox(shop.dataSource, shop.table, "staging").owners())
                .doesNotContainKey(new ProcessId("ended", 1));
    }

    @Test
    void rowsOfPreviousReleaseAreHandledOnceInOrder() {
        Outbox legacyOutbox = new JdbcOutbox(shop.dataSource, shop.table);
        ProcessId owner = new ProcessId("ended", 1);
        ProcessId sender = new ProcessId("ended", 1L << 62 | 1);
        List<String> orders = orders(100, 1);
        List<Outbox.Row> rows = orders.stream()
                .map(order -> legacyOutbox.add(owner, TOPIC, bodyOf(order)))
                .toList();
        List<MessageId> ids = IntStream.rangeClosed(1, 10)
                .mapToObj(number -> new MessageId(sender, number))
                .toList();
        assertThat(legacyOutbox.claim(rows.subList(0, 10), owner, ids)).hasSize(10);
        Instance first = shop.start(
                "first",
                mailSubscriber(),
                oncePerApplicationSubscriber("shipping", message -> shop.ship(message.payload())));

        // The broadcast of the message also arrives, before or after the takeover
        for (int attempt = 0; attempt < 2; attempt++) {
            first.tables().store().log().accept(TOPIC, owner, ids.get(0), bodyOf(orders.get(0)));
        }

        shop.awaitEmptyTables();
        assertThat(mailed).isEqualTo(orders);
        assertThat(shop.queryShipments()).containsExactlyInAnyOrderElementsOf(orders);
    }

    @Test
    void adoptedRowsAreNotCopiedTwice() {
        Outbox legacyOutbox = new JdbcOutbox(shop.dataSource, shop.table);
        ProcessId owner = new ProcessId("ended", 1);
        ProcessId newOwner = new ProcessId("old", 1);
        MessageId id = new MessageId(new ProcessId("old", 1L << 62 | 1), 1);
        legacyOutbox.add(owner, TOPIC, bodyOf("order"));
        try (JdbcDurableStore tables = new JdbcDurableStore(
                new JdbcOutbox(shop.dataSource, shop.table, shop.cluster), shop.cluster, () -> null)) {
            TopicLog log = tables.store().log();
            log.adopt(owner, Set.of());
            log.adopt(owner, Set.of());
            // An instance of the previous release takes the row over, and broadcasts it
            assertThat(legacyOutbox.claim(legacyOutbox.first(owner, 9), newOwner, List.of(id)))
                    .hasSize(1);
            log.accept(TOPIC, newOwner, id, bodyOf("order"));

            assertThat(log.assignPositions(TOPIC, 9)).isOne();
            log.announce(newOwner);
            assertThat(log.accept(TOPIC, newOwner, id, bodyOf("order"))).isFalse();
        }
    }

    private static Body bodyOf(String text) {
        return Body.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
