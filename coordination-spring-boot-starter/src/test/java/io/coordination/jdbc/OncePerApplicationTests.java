package io.coordination.jdbc;

import static io.coordination.jdbc.DurableInstances.eventually;
import static io.coordination.jdbc.DurableInstances.groupByKey;
import static io.coordination.jdbc.DurableInstances.oncePerApplicationSubscriber;
import static io.coordination.jdbc.DurableInstances.orders;
import static io.coordination.jdbc.DurableInstances.perInstanceSubscriber;
import static io.coordination.jdbc.DurableInstances.withAttempts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import io.coordination.causal.Subscriber;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.ListenerBacklog;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.jdbc.DurableInstances.Instance;
import java.io.IOException;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests for once-per-application listeners, on each database. */
@Timeout(120)
@ParameterizedClass
@StoreSource
class OncePerApplicationTests {

    @RegisterExtension
    final DurableInstances shop;

    private final List<String> handled = new CopyOnWriteArrayList<>();

    OncePerApplicationTests(RealDatabase database) {
        shop = new DurableInstances(database);
    }

    private Subscriber<String> shippingSubscriber() {
        return oncePerApplicationSubscriber("shipping", message -> {
            shop.ship(message.payload());
            handled.add(message.payload());
        });
    }

    @Test
    void instancesShareWorkAndPreserveOrderPerKey() {
        CountDownLatch allWorking = new CountDownLatch(3);
        List<Instance> instances = new ArrayList<>();
        for (String node : List.of("a", "b", "c")) {
            AtomicBoolean hasStarted = new AtomicBoolean();
            Subscriber<String> shippingSubscriber = oncePerApplicationSubscriber("shipping", message -> {
                if (!hasStarted.getAndSet(true)) {
                    allWorking.countDown();
                }
                allWorking.await();
                shop.ship(message.payload());
                handled.add(message.payload());
            });
            instances.add(shop.start(
                    node,
                    shippingSubscriber.withOptions(shippingSubscriber.options().withConcurrency(2))));
        }
        List<String> orders = orders(300, 20);

        shop.publishOrders(instances.get(0), orders);

        shop.awaitEmptyTables();
        assertThat(shop.queryShipments()).containsExactlyInAnyOrderElementsOf(orders);
        assertThat(groupByKey(handled)).isEqualTo(groupByKey(orders));
    }

    @Test
    void messagesAreHandledInCommitOrder() {
        shop.start("worker", shippingSubscriber()).close();
        Instance first = shop.start("a");
        Instance second = shop.start("b");
        // Closed instances no longer assign positions, as if they were killed right after committing
        first.close();
        second.close();
        TransactionTemplate inner = TransactionScenario.transaction(shop.dataSource);
        inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

        TransactionScenario.transaction(shop.dataSource).executeWithoutResult(status -> {
            first.publish("k written first");
            inner.executeWithoutResult(innerStatus -> second.publish("k committed first"));
            first.publish("k written last");
        });
        shop.start("worker", shippingSubscriber());

        eventually(() -> assertThat(handled).containsExactly("k committed first", "k written first", "k written last"));
    }

    @Test
    void commitCallbackMessagesAreHandledAndRolledBackOnesDropped() {
        Instance instance = shop.start("a", shippingSubscriber());

        TransactionScenario.transaction(shop.dataSource).executeWithoutResult(status -> {
            Object savepoint = status.createSavepoint();
            instance.publish("k undone");
            status.rollbackToSavepoint(savepoint);
        });
        TransactionScenario.transaction(shop.dataSource)
                .executeWithoutResult(status ->
                        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                            @Override
                            public void beforeCommit(boolean readOnly) {
                                instance.publish("k before the commit");
                            }

                            @Override
                            public void beforeCompletion() {
                                instance.publish("k before the completion");
                            }

                            @Override
                            public void afterCommit() {
                                instance.publish("k after the commit");
                            }
                        }));

        shop.awaitEmptyTables();
        assertThat(handled).containsExactly("k before the commit", "k before the completion", "k after the commit");
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    }

    @Test
    void failingMessageIsRolledBackAndBlocksOnlyItsKey() {
        AtomicBoolean isDown = new AtomicBoolean(true);
        Instance instance =
                shop.start("a", withAttempts(Integer.MAX_VALUE, oncePerApplicationSubscriber("shipping", message -> {
                    shop.ship(message.payload());
                    if (isDown.get() && message.payload().startsWith("k0")) {
                        throw new IOException("The carrier is not responding.");
                    }
                    handled.add(message.payload());
                })));
        List<String> blockedOrders = orders(300, 1);

        shop.publishOrders(instance, blockedOrders);
        instance.publish("other key");

        eventually(() -> assertThat(shop.queryShipments()).containsExactly("other key"));
        eventually(() -> assertThat(instance.backlogs()).containsEntry("shipping", 300L));
        isDown.set(false);
        shop.awaitEmptyTables();
        assertThat(handled.subList(1, handled.size())).isEqualTo(blockedOrders);
        assertThat(shop.queryShipments()).hasSize(301);
    }

    /**
     * On PostgreSQL, every message after an instance's first one is marked as handled in the same round trip as the
     * commit, so both cases are tested.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void onlyOneOfTwoConcurrentHandlersCommits(int handledBefore) throws Exception {
        CountDownLatch pausedLatch = new CountDownLatch(1);
        CountDownLatch resumeLatch = new CountDownLatch(1);
        Instance paused = shop.start("paused", oncePerApplicationSubscriber("shipping", message -> {
            shop.ship(message.payload());
            if (message.payload().equals("k0 " + handledBefore)) {
                pausedLatch.countDown();
                resumeLatch.await();
            }
        }));
        shop.publishOrders(paused, orders(3, 1));
        pausedLatch.await();

        shop.start("other", shippingSubscriber());
        eventually(() -> {
            // Simulate an expired lease
            shop.jdbc.update("update logged_outbox_key set due_at = 0 where owner like 'paused/%'");
            assertThat(shop.queryShipments()).hasSize(3);
        });
        resumeLatch.countDown();
        paused.close();

        assertThat(shop.queryShipments()).containsExactlyInAnyOrderElementsOf(orders(3, 1));
    }

    @Test
    void messageIsRedeliveredAfterUnnoticedRollback() {
        Instance instance = shop.start("a", oncePerApplicationSubscriber("shipping", message -> {
            shop.ship(message.payload());
            if (message.attempt() == 1) {
                // Simulate a deadlock exception that the listener catches
                assertThatException().isThrownBy(() -> shop.jdbc.execute("select 1 from missing"));
                if (!Dialect.of(shop.jdbc).abortsTransactionOnError()) {
                    shop.jdbc.execute("rollback");
                }
            }
            handled.add(message.payload());
        }));

        shop.publishOrders(instance, orders(2, 1));

        shop.awaitEmptyTables();
        assertThat(shop.queryShipments()).containsExactlyInAnyOrderElementsOf(orders(2, 1));
        assertThat(handled).containsExactly("k0 0", "k0 0", "k0 1", "k0 1");
    }

    @Test
    void networkTimeoutExceedsListenerTimeout() {
        List<Integer> timeouts = new CopyOnWriteArrayList<>();
        Instance instance = shop.start(
                "a",
                oncePerApplicationSubscriber(
                        "shipping", message -> timeouts.add(shop.jdbc.execute(Connection::getNetworkTimeout))));

        shop.publishOrders(instance, orders(2, 1));

        shop.awaitEmptyTables();
        assertThat(timeouts).hasSize(2).containsOnly(60_000);
    }

    @Test
    void deadLettersSurviveRestartAndAreRedeliveredOnce() {
        Instance failing = shop.start("old", withAttempts(2, oncePerApplicationSubscriber("shipping", message -> {
            throw new IllegalStateException("No address for \0 \u20ac " + message.payload());
        })));
        shop.publishOrders(failing, List.of("k 1", "k 2", "keyless"));
        shop.awaitEmptyTables();
        failing.close();

        DurableListeners web = shop.start("web").listeners();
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
        List<String> otherListenerMessages = new CopyOnWriteArrayList<>();
        shop.start(
                "new",
                shippingSubscriber(),
                perInstanceSubscriber("mails", message -> otherListenerMessages.add(message.payload())));

        shop.awaitEmptyTables();
        assertThat(shop.queryShipments()).containsExactly("k 1");
        assertThat(otherListenerMessages).isEmpty();
        assertThat(web.deadLetters(null, 10)).isEqualTo(byAttempts.get(0));
    }

    @Test
    void backlogSurvivesTogglingOncePerApplication() {
        shop.start("first", perInstanceSubscriber("shipping", message -> {})).close();
        shop.publishOrders(shop.start("job"), List.of("k 1", "k 2"));
        Instance failing = shop.start("second", oncePerApplicationSubscriber("shipping", message -> {
            if (message.payload().equals("k 2")) {
                throw new IOException("The carrier is not responding.");
            }
            handled.add(message.payload());
        }));
        eventually(() -> assertThat(handled).hasSize(1));
        failing.close();

        shop.start("third", perInstanceSubscriber("shipping", message -> handled.add(message.payload())));

        shop.awaitEmptyTables();
        assertThat(handled).containsExactly("k 1", "k 2");
    }
}
