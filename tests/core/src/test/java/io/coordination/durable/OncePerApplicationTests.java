package io.coordination.durable;

import static io.coordination.durable.SimulatedShop.groupByKey;
import static io.coordination.durable.SimulatedShop.oncePerApplicationSubscriber;
import static io.coordination.durable.SimulatedShop.orders;
import static io.coordination.durable.SimulatedShop.perInstanceSubscriber;
import static io.coordination.durable.SimulatedShop.withAttempts;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.Subscriber;
import io.coordination.durable.SimulatedShop.Instance;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests for listeners that run once per application. */
@Timeout(60)
@ExtendWith(InlineWorkers.class)
class OncePerApplicationTests {

    private final SimulatedShop shop = new SimulatedShop();

    private Subscriber<String> shippingSubscriber() {
        return oncePerApplicationSubscriber("shipping", message -> shop.ship(message.payload()));
    }

    @Test
    void instancesShareWorkAndPreserveOrderPerKey() {
        Set<String> workingNodes = new HashSet<>();
        List<Instance> instances = Stream.of("a", "b", "c")
                .map(node -> shop.start(node, oncePerApplicationSubscriber("shipping", message -> {
                    workingNodes.add(node);
                    shop.ship(message.payload());
                })))
                .toList();
        List<String> orders = orders(1_000, 40);

        instances.get(0).publish(orders);

        shop.drain();
        assertThat(workingNodes).hasSize(3);
        assertThat(groupByKey(shop.shipments)).isEqualTo(groupByKey(orders));
    }

    @Test
    void messagesOfStoppedPublishersAreHandledInCommitOrder() {
        shop.start("worker", shippingSubscriber()).stop();
        Instance first = shop.start("a");
        Instance second = shop.start("b");
        // Stopped instances no longer assign positions, as if they were killed right after committing
        first.stop();
        second.stop();
        shop.tables.transactions.run(() -> {
            first.publish("k written first");
            second.publish(List.of("k committed first"));
            first.publish("k written last");
        });

        shop.start("worker", shippingSubscriber());

        shop.drain();
        assertThat(shop.shipments).containsExactly("k committed first", "k written first", "k written last");
    }

    @Test
    void failingMessageIsRolledBackAndBlocksOnlyItsKey() {
        AtomicBoolean isDown = new AtomicBoolean(true);
        Instance instance = shop.start("a", oncePerApplicationSubscriber("shipping", message -> {
            shop.ship(message.payload());
            if (isDown.get() && message.payload().startsWith("k0")) {
                throw new IOException("The carrier is not responding.");
            }
        }));
        List<String> blockedOrders = orders(300, 1);

        instance.publish(blockedOrders);
        instance.publish("other key");
        shop.advance(Duration.ofSeconds(10));

        assertThat(shop.shipments).containsExactly("other key");
        assertThat(instance.backlogs()).containsEntry("shipping", 300L);
        isDown.set(false);
        shop.drain();
        assertThat(shop.shipments.subList(1, shop.shipments.size())).isEqualTo(blockedOrders);
    }

    @Test
    void onlyOneOfTwoConcurrentHandlersCommits() {
        List<String> calls = new ArrayList<>();
        AtomicReference<Instance> paused = new AtomicReference<>();
        paused.set(shop.start("paused", oncePerApplicationSubscriber("shipping", message -> {
            calls.add(message.payload());
            shop.ship(message.payload());
            if (message.payload().equals("k0 1")) {
                paused.get().pause();
                shop.start("other", shippingSubscriber());
                shop.advance(Poll.LEASE.minusSeconds(1));
                calls.add(shop.shipments.size() + " shipped during the lease");
                shop.advance(Duration.ofSeconds(3));
                calls.add(shop.shipments.size() + " shipped after the lease");
                paused.get().resume();
            }
        })));

        paused.get().publish(orders(3, 1));

        shop.drain();
        assertThat(calls).containsExactly("k0 0", "k0 1", "1 shipped during the lease", "3 shipped after the lease");
        assertThat(shop.shipments).isEqualTo(orders(3, 1));
    }

    @Test
    void deadLettersSurviveRestartAndAreRedeliveredOnce() {
        Instance failing = shop.start("old", withAttempts(2, oncePerApplicationSubscriber("shipping", message -> {
            throw new IllegalStateException("No address for " + message.payload());
        })));
        failing.publish(List.of("k 1", "k 2", "keyless"));
        shop.drain();
        failing.stop();

        DurableListeners web = shop.start("web").topics.listeners();
        Map<Integer, List<StoredDeadLetter>> byAttempts =
                web.deadLetters("shipping", 10).stream().collect(Collectors.groupingBy(StoredDeadLetter::attempts));
        assertThat(byAttempts.get(0))
                .singleElement()
                .satisfies(letter -> assertThat(letter.error()).contains("StringIndexOutOfBounds"));
        assertThat(byAttempts.get(2)).extracting(StoredDeadLetter::node).containsExactly("old", "old");
        assertThat(web.backlogs()).extracting(ListenerBacklog::deadLetters).containsExactly(3L);
        String first = byAttempts.get(2).get(0).id();
        assertThat(List.of(web.redeliver(first), web.redeliver(first))).containsExactly(true, false);
        assertThat(web.discard(byAttempts.get(2).get(1).id())).isTrue();
        List<String> otherListenerMessages = new ArrayList<>();
        shop.start(
                "new",
                shippingSubscriber(),
                perInstanceSubscriber("mails", message -> otherListenerMessages.add(message.payload())));

        shop.drain();
        assertThat(shop.shipments).containsExactly("k 1");
        assertThat(otherListenerMessages).isEmpty();
        assertThat(web.deadLetters(null, 10)).isEqualTo(byAttempts.get(0));
    }

    @Test
    void backlogSurvivesTogglingOncePerApplication() {
        shop.start("first", perInstanceSubscriber("shipping", message -> {})).stop();
        shop.start("job").publish(List.of("k 1", "k 2"));
        Instance failing = shop.start("second", oncePerApplicationSubscriber("shipping", message -> {
            shop.ship(message.payload());
            if (message.payload().equals("k 2")) {
                throw new IOException("The carrier is not responding.");
            }
        }));
        shop.advance(Duration.ofSeconds(2));
        assertThat(shop.shipments).containsExactly("k 1");
        failing.stop();

        shop.start("third", perInstanceSubscriber("shipping", message -> shop.ship(message.payload())));

        shop.drain();
        assertThat(shop.shipments).containsExactly("k 1", "k 2");
    }
}
