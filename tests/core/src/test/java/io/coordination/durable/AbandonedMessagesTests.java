package io.coordination.durable;

import static io.coordination.durable.SimulatedShop.TOPIC;
import static io.coordination.durable.SimulatedShop.orders;
import static io.coordination.durable.SimulatedShop.perInstanceSubscriber;
import static io.coordination.durable.SimulatedShop.withAttempts;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.causal.Outbox.Row;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.channel.Body;
import io.coordination.durable.SimulatedShop.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests how instances without the log send the messages that others have left in the outbox. */
@Timeout(60)
@ExtendWith(InlineWorkers.class)
class AbandonedMessagesTests {

    private static final long OUTBOX_BIT = 1L << 62;

    private final SimulatedShop shop = new SimulatedShop();
    private final Outbox outbox = shop.tables.outbox;
    private final Inbox inbox = new InMemoryInbox(shop.tables.transactions);
    private final List<String> handled = new ArrayList<>();

    private Subscriber<String> exactlyOnceSubscriber() {
        return perInstanceSubscriber("board", message -> handled.add(message.payload()))
                .withOptions(SubscriberOptions.defaults().withInbox(inbox));
    }

    @Test
    void abandonedMessagesAreTakenOverWithoutDuplicates() throws Exception {
        ProcessId deadOwner = new ProcessId("box-b", 1);
        List<String> orders = orders(200, 1);
        List<Row> rows = orders.stream()
                .map(order -> outbox.add(deadOwner, TOPIC, Body.of(order.getBytes(StandardCharsets.UTF_8))))
                .toList();
        List<MessageId> ids = IntStream.rangeClosed(1, 10)
                .mapToObj(number -> new MessageId(new ProcessId("box-b", OUTBOX_BIT | 1), number))
                .toList();
        outbox.claim(rows.subList(0, 10), deadOwner, ids);
        inbox.handleOnce("board", ids.get(4), () -> {});

        shop.startWithoutLog("box-a", exactlyOnceSubscriber());

        shop.drain();
        assertThat(handled).isEqualTo(orders.subList(5, 200));
    }

    @Test
    void messagesAreTakenOverOnlyAfterTheirOwnerHasDied() {
        Instance owner = shop.startWithoutLog(
                "box-b", withAttempts(Integer.MAX_VALUE, perInstanceSubscriber("board", message -> {
                    throw new IOException("The board is not responding.");
                })));
        owner.publish(orders(3, 1));
        shop.startWithoutLog("box-a", exactlyOnceSubscriber());

        shop.advance(Duration.ofMinutes(2));
        assertThat(handled).isEmpty();
        assertThat(outbox.owners()).containsOnlyKeys(owner.messages.status().process());

        owner.pause();
        shop.drain();
        assertThat(handled).isEqualTo(orders(3, 1));
    }

    @Test
    void inboxPurgesTerminatedSendersWithoutPendingMessages() throws Exception {
        ProcessId process = new ProcessId("box-b", 1);
        ProcessId terminated = new ProcessId("box-b", OUTBOX_BIT | 2);
        ProcessId withPendingRows = new ProcessId("box-b", OUTBOX_BIT | 3);
        long runningIncarnation =
                shop.startWithoutLog("box-d").messages.status().process().incarnation();
        ProcessId running = new ProcessId("box-d", OUTBOX_BIT | runningIncarnation);
        for (ProcessId sender : List.of(process, terminated, withPendingRows, running)) {
            inbox.handleOnce("board", new MessageId(sender, 1), () -> {});
        }
        List<Row> rows = List.of(outbox.add(process, TOPIC, Body.of(new byte[0])));
        outbox.claim(rows, new ProcessId("box-c", 1), List.of(new MessageId(withPendingRows, 2)));

        shop.startWithoutLog("box-a", exactlyOnceSubscriber());

        assertThat(inbox.senders()).containsExactlyInAnyOrder(process, withPendingRows, running);
    }
}
