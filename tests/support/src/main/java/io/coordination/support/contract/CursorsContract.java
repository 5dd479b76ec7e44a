package io.coordination.support.contract;

import static io.coordination.support.contract.SalesTopic.INVOICES;
import static io.coordination.support.contract.SalesTopic.SHIPPING;
import static io.coordination.support.contract.SalesTopic.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.durable.Cursor;
import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.Cursors;
import io.coordination.durable.Cursors.Changes;
import io.coordination.durable.Cursors.Waiting;
import io.coordination.durable.ListenerName;
import io.coordination.durable.TopicProgress;
import io.coordination.durable.TopicProgress.PendingWork;
import io.coordination.durable.internal.Gap;
import io.coordination.durable.internal.UnsavedGap;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests that every implementation of {@link Cursors} must pass. */
@Timeout(120)
public abstract class CursorsContract {

    private static final ListenerName MAILS = new ListenerName(TOPIC, "mails");
    private static final long HOUR = TimeUnit.HOURS.toMicros(1);

    private final DurableStoreUnderTest database;
    private final Cursors cursors;
    private final SalesTopic sales;

    protected CursorsContract(DurableStoreUnderTest database) {
        this.database = database;
        this.cursors = database.store().cursors();
        this.sales = new SalesTopic(database.store());
    }

    private static Cursor mails(String node, long position) {
        return new Cursor(node.isEmpty() ? Kind.EACH : Kind.READER, TOPIC, MAILS.name(), node, position, 1);
    }

    private List<Cursor> storedCursors() {
        return sales.progress().cursors().stream()
                .filter(cursor -> cursor.isListener() || cursor.isInstance())
                .toList();
    }

    @Test
    void firstChangeCreatesEmptyTopic() {
        assertThat(cursors.queryProgress("a", List.of(MAILS))).isEmpty();

        TopicProgress progress = sales.create().progress();

        assertThat(progress.cursors())
                .extracting(Cursor::kind, Cursor::position)
                .containsExactlyInAnyOrder(tuple(Kind.HEAD, 0L), tuple(Kind.START, 0L));
        assertThat(progress.first()).isEqualTo(Long.MAX_VALUE);
        assertThat(progress.hasUnsequenced()).isFalse();
    }

    @Test
    void changeSeesAndWritesOnlyItsTopic() {
        Cursor prices = new Cursor(Kind.EACH, "prices", MAILS.name(), "", 7, 1);
        sales.put(mails("", 1), mails("a", 2), mails("A", 3));
        cursors.change("prices", progress -> new Changes(List.of(prices), List.of()));
        Changes changes = new Changes(List.of(mails("b", 4)), List.of(mails("a", 2)));

        assertThat(cursors.change(TOPIC, progress -> {
                    assertThat(progress.cursors()).contains(mails("a", 2)).doesNotContain(prices);
                    return changes;
                }))
                .isEqualTo(changes);

        assertThat(storedCursors()).containsExactlyInAnyOrder(mails("", 1), mails("A", 3), mails("b", 4));
        assertThat(cursors.queryProgress("", List.of()))
                .extracting(TopicProgress::topic)
                .containsExactlyInAnyOrder(TOPIC, "prices");
        assertThat(cursors.queryProgress(List.of("prices", "unknown")))
                .singleElement()
                .satisfies(progress -> assertThat(progress.cursors()).hasSize(3).contains(prices));
    }

    @Test
    void changeReplacesKindAndTimeButNeverLowersPosition() {
        sales.put(mails("", 5));

        sales.put(new Cursor(Kind.ONCE, TOPIC, MAILS.name(), "", 3, 99));

        assertThat(storedCursors()).containsExactly(new Cursor(Kind.ONCE, TOPIC, MAILS.name(), "", 5, 99));
    }

    /** The first round also races to create the topic. */
    @Test
    void changesToOneTopicRunSequentially() {
        IntFunction<Changes> increment = round -> cursors.change(TOPIC, progress -> {
            long start = progress.cursor(Kind.START).position();
            return new Changes(List.of(new Cursor(Kind.START, TOPIC, "", "", start + 1, 1)), List.of());
        });

        assertThat(OtherThreads.race(6, increment, increment)).doesNotHaveDuplicates();

        assertThat(sales.progress().cursor(Kind.START).position()).isEqualTo(12);
    }

    @Test
    void advanceMovesInstanceAndListenerOnlyForward() {
        sales.put(mails("", 0), mails("a", 0), mails("b", 0), mails("c", 0));

        cursors.advance(MAILS, "a", 5);
        cursors.advance(MAILS, "b", 3);
        cursors.advance(MAILS, "a", 4);
        cursors.advance(MAILS, "evicted", 2);

        assertThat(storedCursors())
                .containsExactlyInAnyOrder(mails("", 5), mails("a", 5), mails("b", 3), mails("c", 0));
    }

    @Test
    void onlyCursorsInAGapPassIt() {
        sales.create().append("a", "b", "c", "d");
        sales.register(SHIPPING);
        sales.register(INVOICES);
        sales.put(mails("", 2), mails("a", 1), mails("behind", 0), mails("other", 1));
        cursors.advance(SHIPPING, "", 4);
        Gap gap = new Gap(1, 3, database.store().log().read(TOPIC, 2, 1).get(0).key());

        cursors.pass(List.of(
                new UnsavedGap(MAILS, "a", gap), new UnsavedGap(SHIPPING, "", gap), new UnsavedGap(INVOICES, "", gap)));
        cursors.pass(List.of(new UnsavedGap(MAILS, "behind", gap)));

        assertThat(storedCursors())
                .extracting(Cursor::listener, Cursor::node, Cursor::position)
                .containsExactlyInAnyOrder(
                        tuple(MAILS.name(), "", 3L),
                        tuple(MAILS.name(), "a", 3L),
                        tuple(MAILS.name(), "behind", 0L),
                        tuple(MAILS.name(), "other", 1L),
                        tuple(SHIPPING.name(), "", 4L),
                        tuple(INVOICES.name(), "", 0L));
    }

    @Test
    void eachCursorMustLieInItsOwnGap() {
        String last = sales.create().entryAt(3).key();
        sales.register(SHIPPING);
        sales.register(INVOICES);
        sales.put(mails("", 2));

        cursors.pass(List.of(
                new UnsavedGap(SHIPPING, "", new Gap(0, 3, last)),
                new UnsavedGap(INVOICES, "", new Gap(1, 3, last)),
                new UnsavedGap(MAILS, "", new Gap(2, 3, last))));

        assertThat(storedCursors())
                .extracting(Cursor::listener, Cursor::position)
                .containsExactlyInAnyOrder(
                        tuple(SHIPPING.name(), 3L), tuple(INVOICES.name(), 0L), tuple(MAILS.name(), 3L));
    }

    @Test
    void gapOfAnotherLogIsNotPassed() {
        sales.create().append("a", "b");
        sales.put(mails("", 0));

        for (String key : List.of("lost in a failover", sales.entryAt(1).key())) {
            cursors.pass(List.of(new UnsavedGap(MAILS, "", new Gap(0, 2, key))));
        }

        assertThat(storedCursors()).containsExactly(mails("", 0));
    }

    @Test
    void heartbeatIsRecordedOnlyForRegisteredListenersOfTheInstance() {
        sales.put(mails("", 0), mails("a", 0), mails("b", 0));

        TopicProgress progress =
                cursors.queryProgress("a", List.of(MAILS, SHIPPING)).get(0);

        assertThat(progress.cursors())
                .filteredOn(cursor -> !cursor.listener().isEmpty() && cursor.seenAt() > progress.now() - HOUR)
                .extracting(Cursor::listener, Cursor::node)
                .containsExactly(tuple(MAILS.name(), "a"));
    }

    @Test
    void progressDescribesTheLog() {
        sales.create().append("a", "b", "c");
        assertThat(database.store().log().delete(TOPIC, 1, 9)).isOne();
        assertThat(sales.progress().hasUnsequenced()).isFalse();
        sales.add("d");

        TopicProgress progress = sales.progress();

        assertThat(progress.cursor(Kind.HEAD).position()).isEqualTo(3);
        assertThat(progress.first()).isEqualTo(2);
        assertThat(progress.hasUnsequenced()).isTrue();
    }

    @Test
    void progressHasPendingWorkOfEachListener() {
        sales.register(SHIPPING);
        sales.register(INVOICES);
        sales.assign(SHIPPING, sales.key(SHIPPING, "early position", 20), 2L, 5L);
        sales.assign(SHIPPING, sales.key(SHIPPING, "early time", 10), 3L);
        sales.assign(INVOICES, sales.key(INVOICES, "early time", 30), 4L);

        assertThat(sales.progress().pending())
                .isEqualTo(Map.of(SHIPPING.name(), new PendingWork(2, 10), INVOICES.name(), new PendingWork(4, 30)));
    }

    @Test
    void waitingMessagesAreCountedWithTheirAge() {
        sales.register(SHIPPING);
        assertThat(cursors.unsequenced(TOPIC)).isEqualTo(new Waiting(0, 0));
        sales.append("a");
        database.advance(Duration.ofHours(1));
        sales.append("b", "c");
        sales.assign(SHIPPING, sales.key(SHIPPING, "key", 0), 2L, 3L);
        database.advance(Duration.ofHours(1));
        sales.add("d");
        database.advance(Duration.ofHours(1));
        sales.add("e");
        sales.add("f");

        Waiting deliveries = cursors.deliveries(storedCursors().get(0), 2);
        Waiting unsequenced = cursors.unsequenced(TOPIC);

        long now = sales.progress().now();
        assertThat(List.of(deliveries, unsequenced))
                .extracting(Waiting::messages, waiting -> (now - waiting.oldest() + HOUR / 2) / HOUR)
                .containsExactly(tuple(2L, 2L), tuple(3L, 1L));
    }

    @Test
    void messageThatGetsItsPositionAfterTheSnapshotIsCounted() {
        sales.register(SHIPPING);
        sales.add("a");
        TopicProgress snapshot = sales.progress();
        Cursor shipping = storedCursors().get(0);

        database.store().log().assignPositions(TOPIC, 1);

        assertThat(cursors.unhandled(snapshot, shipping).messages()).isEqualTo(1);
    }

    @Test
    void messageThatGetsItsDeliveryAfterTheSnapshotIsCountedOnce() {
        sales.register(SHIPPING);
        sales.append("a");
        TopicProgress snapshot = sales.progress();
        Cursor shipping = storedCursors().get(0);

        sales.assign(SHIPPING, sales.key(SHIPPING, "key", 0), 1L);
        cursors.advance(SHIPPING, "", 1);

        assertThat(cursors.unhandled(snapshot, shipping).messages()).isEqualTo(1);
    }

    @Test
    void unhandledMessagesOfAllStagesAreCountedWithTheOldestAge() {
        sales.register(SHIPPING);
        sales.register(INVOICES);
        sales.append("handled");
        database.advance(Duration.ofHours(1));
        sales.append("with a delivery");
        database.advance(Duration.ofHours(1));
        sales.append("with a position");
        database.advance(Duration.ofHours(1));
        sales.add("without a position");
        sales.assign(SHIPPING, sales.key(SHIPPING, "key", 0), 2L);
        cursors.advance(SHIPPING, "", 2);
        cursors.advance(INVOICES, "", 3);
        database.advance(Duration.ofHours(1));

        TopicProgress snapshot = sales.progress();

        assertThat(storedCursors())
                .extracting(listener -> cursors.unhandled(snapshot, listener))
                .extracting(Waiting::messages, waiting -> (snapshot.now() - waiting.oldest() + HOUR / 2) / HOUR)
                .containsExactlyInAnyOrder(tuple(3L, 3L), tuple(1L, 1L));
    }

    @Test
    void messagesAreCountedFromTheStartCursorOrFromThatOfAListenerOnEachInstance() {
        sales.create().append("a", "b", "c");
        sales.put(new Cursor(Kind.START, TOPIC, "", "", 1, 1), mails("", 2));
        sales.add("d");

        TopicProgress snapshot = sales.progress();

        assertThat(List.of(snapshot.cursor(Kind.START), snapshot.cursor(Kind.EACH)))
                .extracting(cursor -> cursors.unhandled(snapshot, cursor).messages())
                .containsExactly(3L, 2L);
    }
}
