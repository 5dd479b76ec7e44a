package io.coordination.support.contract;

import static io.coordination.support.contract.SalesTopic.INVOICES;
import static io.coordination.support.contract.SalesTopic.SHIPPING;
import static io.coordination.support.contract.SalesTopic.TOPIC;
import static io.coordination.support.contract.SalesTopic.body;
import static io.coordination.support.contract.SalesTopic.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.coordination.ProcessId;
import io.coordination.causal.Inbox;
import io.coordination.causal.Outbox;
import io.coordination.durable.Cursor;
import io.coordination.durable.Deliveries;
import io.coordination.durable.KeyTransaction;
import io.coordination.durable.KeyTransaction.KeyRow;
import io.coordination.durable.KeyTransaction.Snapshot;
import io.coordination.durable.KeyTransaction.StoredKeys;
import io.coordination.durable.ListenerName;
import io.coordination.durable.LogEntry;
import io.coordination.durable.TopicProgress.PendingWork;
import io.coordination.durable.internal.Gap;
import io.coordination.durable.internal.Scan;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests that every implementation of {@link Deliveries} and its {@link KeyTransaction} must pass. */
@Timeout(120)
public abstract class DeliveriesContract {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final ProcessId SHIPPER = new ProcessId("shipper", 1);

    private final Deliveries deliveries;
    private final Outbox outbox;
    private final SalesTopic sales;
    private final KeyRow early;
    private final KeyRow late;

    protected DeliveriesContract(DurableStoreUnderTest database) {
        this.deliveries = database.store().deliveries();
        this.outbox = database.outbox();
        this.sales = new SalesTopic(database.store());
        this.early = sales.key(SHIPPING, "early", 10);
        this.late = sales.key(SHIPPING, "late", 20);
        sales.register(SHIPPING);
    }

    private Snapshot snapshot(List<String> keys, int earliest, int messages) {
        return deliveries.runExclusively(SHIPPING, transaction -> transaction.begin(keys, earliest, messages));
    }

    /** Handles a message with a listener whose effect is a row in the outbox. */
    private boolean handle(long position, String effect, Inbox.Handling then) throws Exception {
        return deliveries.handle(SHIPPING, sales.entryAt(position), TIMEOUT, () -> {
            outbox.add(SHIPPER, TOPIC, body(effect));
            then.run();
        });
    }

    private List<String> effects() {
        return outbox.first(SHIPPER, 99).stream()
                .map(row -> text(row.payload()))
                .toList();
    }

    @Test
    void storageKeysDifferByTopicListenerAndKey() {
        assertThat(deliveries.toStorageKey(SHIPPING, "early")).isEqualTo(early.key());
        assertThat(List.of(
                        early.key(),
                        deliveries.toStorageKey(SHIPPING, "Early"),
                        deliveries.toStorageKey(SHIPPING, "early "),
                        deliveries.toStorageKey(INVOICES, "early"),
                        deliveries.toStorageKey(new ListenerName("prices", SHIPPING.name()), "early")))
                .doesNotHaveDuplicates();
    }

    @Test
    void deliveryIsPendingUntilItIsHandled() throws Exception {
        sales.assign(SHIPPING, early, 1L, 2L);

        assertThat(handle(1, "shipped", () -> {})).isTrue();

        assertThat(deliveries.isPending(SHIPPING, 1)).isFalse();
        assertThat(deliveries.isPending(SHIPPING, 2)).isTrue();
    }

    @Test
    void unregisteredListenerCannotBegin() {
        assertThatIllegalStateException()
                .isThrownBy(() -> deliveries.runExclusively(INVOICES, keys -> keys.begin(List.of(), 1, 1)))
                .withMessageContaining(INVOICES.name());
    }

    @Test
    void snapshotHasMessagesAfterTheCursor() {
        sales.append("a", "b", "c", "d");
        for (long cursor : List.of(1L, 0L)) {
            deliveries.runExclusively(SHIPPING, transaction -> {
                transaction.begin(List.of(), 1, 0);
                transaction.write(cursor, Map.of(), List.of(), List.of());
                return true;
            });
        }

        Snapshot snapshot = snapshot(List.of(), 1, 2);

        assertThat(snapshot.messages()).isEqualTo(sales.entries().subList(1, 3));
        assertThat(snapshot.now()).isCloseTo(sales.progress().now(), within(TimeUnit.MINUTES.toMicros(2)));
        assertThat(snapshot(List.of(), 1, 0).messages()).isEmpty();
    }

    @Test
    void snapshotLeavesOutTheUnwantedMessagesOfAScan() {
        sales.append("a", "B", "c", "D", "e", "f", "g", "h");
        Scan scan = scanOfCapitals(0, sales.entries().subList(0, 6));

        assertThat(payloadsWith(scan, 0, 9)).containsExactly("B", "D", "f", "g", "h");
        assertThat(payloadsWith(scan, 0, 1)).containsExactly("B");
        assertThat(payloadsWith(scan, 0, 0)).isEmpty();
        assertThat(payloadsWith(scan, 2, 3)).containsExactly("D", "f", "g");
        assertThat(payloadsWith(scan, 6, 9)).containsExactly("g", "h");
        assertThat(payloadsWith(scan, 7, 9)).containsExactly("h");
    }

    @Test
    void snapshotLeavesOutNothingUnlessTheScanHolds() {
        sales.append("a", "b", "C", "d", "e");
        List<LogEntry> log = sales.entries();
        Scan afterTheCursor = scanOfCapitals(1, log);
        Scan known = scanOfCapitals(0, log);
        Scan replaced = new Scan(0, known.wanted(), new Gap(3, 5, "lost in a failover"));
        Scan moved = new Scan(0, known.wanted(), new Gap(3, 4, log.get(4).key()));

        for (Scan scan : List.of(afterTheCursor, replaced, moved)) {
            assertThat(payloadsWith(scan, 0, 9)).containsExactly("a", "b", "C", "d", "e");
            assertThat(payloadsWith(scan, 0, 2)).containsExactly("a", "b");
        }
    }

    private static Scan scanOfCapitals(long from, List<LogEntry> page) {
        return Objects.requireNonNull(
                Scan.emptyAt(from).extend(page, entry -> text(entry.payload()).matches("[A-Z]")));
    }

    private List<String> payloadsWith(Scan scan, long cursor, int messages) {
        sales.put(new Cursor(Cursor.Kind.ONCE, TOPIC, SHIPPING.name(), "", cursor, 0));
        return deliveries.runExclusively(SHIPPING, keys -> keys.begin(List.of(), 1, messages, scan)).messages().stream()
                .map(entry -> text(entry.payload()))
                .toList();
    }

    @Test
    void snapshotHasRequestedAndEarliestKeysOfItsListener() {
        sales.register(INVOICES);
        sales.assign(INVOICES, sales.key(INVOICES, "early", 1), 1L);
        sales.assign(SHIPPING, new KeyRow(late.key(), "a/1", 20, 2, 3, 0, 2), 4L, 2L);
        sales.assign(SHIPPING, early);

        Snapshot snapshot = snapshot(List.of(late.key(), "missing"), 1, 0);

        assertThat(snapshot.requested()).containsExactly(new KeyRow(late.key(), "a/1", 20, 2, 3, 2, 2));
        assertThat(snapshot.earliest()).containsExactly(early);
    }

    @Test
    void readReturnsExistingKeysAndFirstDeliveriesOfEachClaimedKey() {
        sales.append("a", "b", "c", "d", "e");
        sales.assign(SHIPPING, early, 5L, 1L, 3L);
        sales.assign(SHIPPING, late, 2L);
        List<LogEntry> log = sales.entries();

        StoredKeys stored = deliveries.runExclusively(SHIPPING, transaction -> {
            transaction.begin(List.of(), 1, 0);
            return transaction.read(List.of(late.key(), "missing"), List.of(early.key(), late.key()), 2);
        });

        assertThat(stored.existing()).containsExactly(late.key());
        assertThat(stored.deliveries())
                .isEqualTo(Map.of(early.key(), List.of(log.get(0), log.get(2)), late.key(), List.of(log.get(1))));
    }

    @Test
    void writeReplacesAndDeletesKeys() {
        sales.assign(SHIPPING, early);
        sales.assign(SHIPPING, late);
        KeyRow claimed = new KeyRow(late.key(), "a/1", 30, 0, 0, 0);

        deliveries.runExclusively(SHIPPING, transaction -> {
            transaction.begin(List.of(), 1, 0);
            transaction.read(List.of(late.key()), List.of(), 1);
            transaction.write(0, Map.of(), List.of(claimed), List.of(early.key()));
            return true;
        });

        assertThat(snapshot(List.of(), 9, 0).earliest()).containsExactly(claimed);
    }

    @Test
    void failingKeyTransactionWritesNothing() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> deliveries.runExclusively(SHIPPING, transaction -> {
                    transaction.begin(List.of(), 1, 0);
                    transaction.write(1, Map.of(1L, early.key()), List.of(early), List.of());
                    throw new IllegalArgumentException();
                }));

        assertThat(snapshot(List.of(), 9, 0).earliest()).isEmpty();
        assertThat(sales.countDeliveries(SHIPPING)).isZero();
    }

    @Test
    void transactionsOfOneListenerRunSequentially() {
        sales.assign(SHIPPING, early);
        IntFunction<Integer> countAttempt = round -> deliveries.runExclusively(SHIPPING, transaction -> {
            int attempts = transaction.begin(List.of(), 1, 0).earliest().get(0).attempts() + 1;
            transaction.write(0, Map.of(), List.of(new KeyRow(early.key(), "", 10, 1, attempts, 0)), List.of());
            return attempts;
        });

        assertThat(OtherThreads.race(6, countAttempt, countAttempt)).doesNotHaveDuplicates();
    }

    @Test
    void handlingCommitsOnlyWhileTheDeliveryExists() throws Exception {
        sales.assign(SHIPPING, early, 1L, 2L);

        assertThat(handle(1, "first", () -> {})).isTrue();
        assertThat(handle(1, "duplicate", () -> {})).isFalse();
        assertThat(handle(2, "second", () -> {})).isTrue();

        assertThat(effects()).containsExactly("first", "second");
        assertThat(sales.countDeliveries(SHIPPING)).isZero();
    }

    /** Runs twice, because a store may handle its first message differently from later ones. */
    @Test
    void messageOfAnotherDatabaseDoesNotTakeTheDeliveryAtItsPosition() throws Exception {
        sales.assign(SHIPPING, early, 1L, 2L);

        for (long position : List.of(1L, 2L)) {
            LogEntry other = SalesTopic.otherMessageAt(sales.entryAt(position));
            assertThat(deliveries.handle(SHIPPING, other, TIMEOUT, () -> outbox.add(SHIPPER, TOPIC, body("other"))))
                    .isFalse();
            assertThat(handle(position, "own", () -> {})).isTrue();
        }

        assertThat(effects()).containsExactly("own", "own");
    }

    @Test
    void messageThatHasMovedDoesNotTakeTheDeliveryAtItsFormerPosition() throws Exception {
        sales.assign(SHIPPING, early, 1L, 2L);
        LogEntry second = sales.entryAt(2);
        LogEntry moved = new LogEntry(second.key(), 1, second.id(), second.payload(), null, second.headers());

        assertThat(deliveries.handle(SHIPPING, moved, TIMEOUT, () -> {})).isFalse();

        assertThat(sales.countDeliveries(SHIPPING)).isEqualTo(2);
    }

    @Test
    void deliveryCanBeHandledByItsPositionAlone() throws Exception {
        sales.assign(SHIPPING, early, 1L);

        assertThat(deliveries.handle(SHIPPING, 1, TIMEOUT, () -> {})).isTrue();
        assertThat(deliveries.handle(SHIPPING, 1, TIMEOUT, () -> {})).isFalse();
    }

    @Test
    void failingHandlerIsRolledBackAndKeepsItsDelivery() {
        sales.assign(SHIPPING, early, 1L);

        for (Exception failure : List.of(new IOException(), new IllegalStateException(), new IOException())) {
            assertThatThrownBy(() -> handle(1, "failed", () -> {
                        throw failure;
                    }))
                    .isSameAs(failure);
        }

        assertThat(effects()).isEmpty();
        assertThat(sales.countDeliveries(SHIPPING)).isOne();
    }

    /** Runs twice, because a store may handle its first message differently from later ones. */
    @Test
    void pausedHandlerBlocksNoOtherHandlerAndCannotCommitAfterIt() throws Exception {
        sales.assign(SHIPPING, early, 1L, 2L);

        for (long position : List.of(1L, 2L)) {
            Runnable takeOver = () -> assertThatNoException()
                    .isThrownBy(() ->
                            assertThat(handle(position, "other", () -> {})).isTrue());
            assertThat(handle(position, "paused", () -> OtherThreads.run(takeOver)))
                    .isFalse();
        }

        assertThat(effects()).containsExactly("other", "other");
    }

    @Test
    void clearDeletesEarlierDeliveriesAndEmptyKeysOfItsListener() {
        sales.register(INVOICES);
        sales.assign(INVOICES, sales.key(INVOICES, "early", 1), 1L);
        sales.assign(SHIPPING, early, 1L);
        sales.assign(SHIPPING, late, 2L, 3L);

        deliveries.clear(SHIPPING, 2);

        assertThat(sales.progress().pending())
                .isEqualTo(Map.of(SHIPPING.name(), new PendingWork(3, 20), INVOICES.name(), new PendingWork(1, 1)));
    }
}
