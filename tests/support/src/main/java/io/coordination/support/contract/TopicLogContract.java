package io.coordination.support.contract;

import static io.coordination.support.contract.SalesTopic.TOPIC;
import static io.coordination.support.contract.SalesTopic.WEB;
import static io.coordination.support.contract.SalesTopic.body;
import static io.coordination.support.contract.SalesTopic.outboxId;
import static io.coordination.support.contract.SalesTopic.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.causal.Outbox.Row;
import io.coordination.durable.Cursor;
import io.coordination.durable.LogEntry;
import io.coordination.durable.TopicLog;
import io.coordination.durable.TopicLog.AddedMessage;
import io.coordination.work.internal.Headers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests that every {@link TopicLog} must pass. */
@Timeout(120)
public abstract class TopicLogContract {

    /** A process that writes its messages only to the outbox. */
    private static final ProcessId OLD = new ProcessId("old", 1);

    private final DurableStoreUnderTest database;
    private final TopicLog log;
    private final Outbox outbox;
    private final SalesTopic sales;

    protected TopicLogContract(DurableStoreUnderTest database) {
        this.database = database;
        this.log = database.store().log();
        this.outbox = database.outbox();
        this.sales = new SalesTopic(database.store()).create();
    }

    @Test
    void messageIsReadableOnceItHasAPosition() {
        AtomicInteger commits = new AtomicInteger();
        AddedMessage added = log.add(WEB, TOPIC, body("order"), commits::incrementAndGet);
        String key = added.row().key();
        assertThat(commits).hasValue(1);
        assertThat(added.id().sender()).isEqualTo(WEB);
        assertThat(outbox.first(WEB, 9)).containsExactly(added.row());
        assertThat(log.read(TOPIC, 0, 9)).isEmpty();
        assertThat(log.findPositions(List.of(key, "missing"))).isEqualTo(Map.of(key, 0L));

        assertThat(log.assignPositions(TOPIC, 9)).isOne();

        assertThat(log.read(TOPIC, 0, 9))
                .containsExactly(new LogEntry(added.row().key(), 1, added.id(), body("order"), null, Headers.NONE));
        assertThat(log.findPositions(List.of(key))).isEqualTo(Map.of(key, 1L));
        assertThat(log.assignPositions(TOPIC, 9)).isZero();
    }

    @Test
    void appendedMessageHasNoOutboxRow() {
        AtomicInteger commits = new AtomicInteger();

        log.append(WEB, TOPIC, body("alone"), SalesTopic.LARGEST_HEADERS, commits::incrementAndGet);
        database.inTransaction(() -> {
            log.append(WEB, TOPIC, body("first"), Headers.NONE, commits::incrementAndGet);
            sales.add("broadcast");
            log.append(WEB, TOPIC, body("last"), SalesTopic.LARGEST_HEADERS, commits::incrementAndGet);
        });

        assertThat(commits).hasValueGreaterThanOrEqualTo(2);
        assertThat(outbox.first(WEB, 9)).extracting(Row::payload).containsExactly(body("broadcast"));
        assertThat(sales.entries())
                .extracting(entry -> text(entry.payload()), LogEntry::headers)
                .containsExactly(
                        tuple("alone", SalesTopic.LARGEST_HEADERS),
                        tuple("first", Headers.NONE),
                        tuple("broadcast", Headers.NONE),
                        tuple("last", SalesTopic.LARGEST_HEADERS));
    }

    @Test
    void headersAreKeptOnEveryWayIntoTheLog() {
        log.add(WEB, TOPIC, body("added"), SalesTopic.LARGEST_HEADERS, () -> {});
        log.accept(TOPIC, OLD, new MessageId(OLD, 1), body("accepted"), SalesTopic.LARGEST_HEADERS);
        outbox.add(OLD, TOPIC, body("adopted"), SalesTopic.LARGEST_HEADERS);
        assertThat(outbox.first(OLD, 9)).extracting(Outbox.Row::headers).containsExactly(SalesTopic.LARGEST_HEADERS);
        log.adopt(OLD, Set.of());

        assertThat(sales.entries()).hasSize(3).extracting(LogEntry::headers).containsOnly(SalesTopic.LARGEST_HEADERS);
    }

    @Test
    void positionsAreAssignedAndReadInPages() {
        Stream.of("a", "b", "c", "d", "e").forEach(sales::add);
        log.add(WEB, "prices", body("tea"), () -> {});

        assertThat(log.assignPositions(TOPIC, 3)).isEqualTo(3);
        assertThat(log.assignPositions(TOPIC, 3)).isEqualTo(2);

        assertThat(log.read(TOPIC, 1, 3))
                .extracting(LogEntry::position, entry -> text(entry.payload()))
                .containsExactly(tuple(2L, "b"), tuple(3L, "c"), tuple(4L, "d"));
        assertThat(log.read("prices", 0, 9)).isEmpty();
    }

    @Test
    void rolledBackMessageLeavesNoGap() {
        AtomicInteger commits = new AtomicInteger();
        database.inRolledBackTransaction(() -> log.add(WEB, TOPIC, body("rolled back"), commits::incrementAndGet));
        assertThat(outbox.owners()).isEmpty();

        database.inTransaction(() -> {
            log.add(WEB, TOPIC, body("committed"), commits::incrementAndGet);
            assertThat(commits).hasValue(0);
        });

        assertThat(commits).hasValue(1);
        assertThat(sales.entries())
                .extracting(LogEntry::position, LogEntry::payload)
                .containsExactly(tuple(1L, body("committed")));
    }

    @Test
    void positionsFollowCommitOrderNotWriteOrder() {
        database.inTransaction(() -> {
            sales.add("written first");
            OtherThreads.run(() -> database.inTransaction(() -> sales.add("committed first")));
            sales.add("written last");
        });

        assertThat(sales.payloads()).containsExactly("committed first", "written first", "written last");
    }

    @Test
    void openTransactionBlocksNeitherPositionsNorDeletion() {
        database.inTransaction(() -> {
            sales.add("slow");
            OtherThreads.run(() -> {
                sales.append("fast");
                assertThat(log.delete(TOPIC, 9, 9)).isOne();
            });
        });

        assertThat(sales.entries())
                .extracting(LogEntry::position, LogEntry::payload)
                .containsExactly(tuple(2L, body("slow")));
    }

    @Test
    void concurrentCallsAssignEachPositionOnce() {
        database.inTransaction(() -> IntStream.range(0, 12).forEach(number -> sales.add("order " + number)));

        List<Integer> counts =
                OtherThreads.race(6, round -> log.assignPositions(TOPIC, 1), round -> log.assignPositions(TOPIC, 1));

        assertThat(counts).containsOnly(1);
        assertThat(log.read(TOPIC, 0, 99))
                .hasSize(12)
                .allSatisfy(entry -> assertThat(text(entry.payload())).isEqualTo("order " + (entry.position() - 1)));
    }

    @Test
    void deletionKeepsLaterAndUnsequencedMessages() {
        String deletedKey = sales.add("a").row().key();
        Stream.of("b", "c", "d").forEach(sales::add);
        assertThat(log.assignPositions(TOPIC, 9)).isEqualTo(4);
        sales.add("e");

        assertThat(log.delete("prices", 3, 9)).isZero();
        assertThat(log.delete(TOPIC, 3, 2)).isEqualTo(2);
        assertThat(log.findPositions(List.of(deletedKey))).isEmpty();
        assertThat(log.delete(TOPIC, 3, 2)).isOne();

        assertThat(sales.entries()).extracting(LogEntry::position).containsExactly(4L, 5L);
    }

    @Test
    void deletionOfHandledMessagesStopsAtTheStoredStart() {
        sales.append("a", "b", "c");
        assertThat(log.deleteHandled(TOPIC, 3, 9)).isZero();

        sales.put(new Cursor(Cursor.Kind.START, TOPIC, "", "", 2, 0));

        assertThat(log.deleteHandled(TOPIC, 1, 9)).isOne();
        assertThat(log.deleteHandled(TOPIC, 3, 9)).isOne();
        assertThat(sales.payloads()).containsExactly("c");
    }

    @Test
    void firstPositionIsFoundByCommitTime() {
        sales.append("old");
        database.advance(Duration.ofHours(2));
        sales.append("new", "newer");
        sales.add("without a position");
        long now = sales.progress().now();
        long hour = TimeUnit.HOURS.toMicros(1);

        assertThat(log.findFirstPositionSince(TOPIC, now - 3 * hour)).hasValue(1);
        assertThat(log.findFirstPositionSince(TOPIC, now - hour)).hasValue(2);
        assertThat(log.findFirstPositionSince(TOPIC, now + hour)).isEmpty();
    }

    @Test
    void receivedMessageIsAddedOnce() {
        for (long number : List.of(1L, 1L, 2L, 1L, 2L)) {
            assertThat(log.accept(TOPIC, OLD, outboxId(OLD, number), body("order")))
                    .isTrue();
        }

        assertThat(sales.entries()).extracting(LogEntry::id).containsExactly(outboxId(OLD, 1), outboxId(OLD, 2));

        assertThat(log.delete(TOPIC, 2, 9)).isEqualTo(2);
        assertThat(log.accept(TOPIC, OLD, outboxId(OLD, 2), body("order"))).isTrue();
        assertThat(sales.entries()).isEmpty();
    }

    @Test
    void concurrentReceiversAddMessageOnce() {
        IntFunction<Boolean> receive = round -> log.accept(TOPIC, OLD, outboxId(OLD, round + 1), body("" + round));

        assertThat(OtherThreads.race(3, receive, receive)).containsOnly(true);

        assertThat(sales.payloads()).containsExactly("0", "1", "2");
    }

    @Test
    void announcedWriterIsRememberedForADay() {
        log.announce(OLD);
        database.advance(Duration.ofHours(23));
        log.announce(OLD);
        database.advance(Duration.ofHours(23));
        log.announce(WEB);
        assertThat(log.accept(TOPIC, OLD, outboxId(OLD, 1), body("refused"))).isFalse();
        assertThat(log.accept(TOPIC, OLD, new MessageId(OLD, 1), body("not from its outbox")))
                .isTrue();

        database.advance(Duration.ofHours(2));
        log.announce(WEB);

        assertThat(log.accept(TOPIC, OLD, outboxId(OLD, 2), body("accepted"))).isTrue();
        assertThat(sales.payloads()).containsExactly("not from its outbox", "accepted");
    }

    @Test
    void adoptionMovesOnlyMessagesThatAreNotInTheLog() {
        List<Row> rows = Stream.of("a", "b", "c", "d")
                .map(payload -> outbox.add(OLD, TOPIC, body(payload)))
                .toList();
        assertThat(outbox.claim(rows.subList(0, 2), OLD, List.of(outboxId(OLD, 1), outboxId(OLD, 2))))
                .hasSize(2);
        outbox.add(WEB, TOPIC, body("of another owner"));
        assertThat(log.accept(TOPIC, OLD, outboxId(OLD, 1), body("a"))).isTrue();

        log.adopt(OLD, Set.of(TOPIC));

        // A broadcast may also arrive after the adoption
        assertThat(log.accept(TOPIC, OLD, outboxId(OLD, 2), body("b"))).isTrue();
        assertThat(sales.payloads()).containsExactly("a", "b", "c", "d");
        assertThat(outbox.owners()).containsOnlyKeys(WEB);
    }

    @Test
    void adoptedRowsAreNotCopiedTwice() {
        ProcessId newOwner = new ProcessId("old", 2);
        MessageId id = outboxId(newOwner, 1);
        log.add(OLD, TOPIC, body("in the log"), () -> {});
        outbox.add(OLD, TOPIC, body("in the outbox"));

        log.adopt(OLD, Set.of());
        log.adopt(OLD, Set.of());

        // An instance without the log takes the row over, and broadcasts it
        assertThat(outbox.claim(outbox.first(OLD, 9).subList(1, 2), newOwner, List.of(id)))
                .hasSize(1);
        assertThat(log.accept(TOPIC, newOwner, id, body("in the outbox"))).isTrue();
        assertThat(sales.payloads()).containsExactly("in the log", "in the outbox");
    }
}
