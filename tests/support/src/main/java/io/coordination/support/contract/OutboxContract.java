package io.coordination.support.contract;

import static io.coordination.support.contract.SalesTopic.TOPIC;
import static io.coordination.support.contract.SalesTopic.WEB;
import static io.coordination.support.contract.SalesTopic.body;
import static io.coordination.support.contract.SalesTopic.outboxId;
import static io.coordination.support.contract.SalesTopic.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.causal.Outbox.Row;
import io.coordination.channel.Body;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests that every {@link Outbox} must pass. */
@Timeout(120)
public abstract class OutboxContract {

    private static final ProcessId OTHER = new ProcessId("other", 1);

    private final DurableStoreUnderTest database;
    private final Outbox outbox;

    protected OutboxContract(DurableStoreUnderTest database) {
        this.database = database;
        this.outbox = database.outbox();
    }

    private Row add(String payload) {
        return outbox.add(WEB, TOPIC, body(payload));
    }

    @Test
    void largestBinaryPayloadIsStoredUnchanged() {
        byte[] bytes = new byte[Body.LONGEST];
        IntStream.range(0, bytes.length).forEach(index -> bytes[index] = (byte) index);

        Row row = outbox.add(WEB, TOPIC, Body.of(bytes));

        assertThat(outbox.first(WEB, 9)).containsExactly(new Row(row.key(), WEB, null, TOPIC, Body.of(bytes)));
        assertThat(outbox.first(OTHER, 9)).isEmpty();
    }

    @Test
    void messageIsVisibleOnlyAfterItsTransactionCommits() {
        database.inRolledBackTransaction(() -> add("rolled back"));
        database.inTransaction(() -> {
            add("committed");
            assertThat(OtherThreads.call(outbox::owners)).isEmpty();
        });

        assertThat(outbox.first(WEB, 9)).extracting(Row::payload).containsExactly(body("committed"));
    }

    @Test
    void messagesWithIdsComeFirstThenTheRestInWriteOrder() {
        List<Row> rows = Stream.of("a", "b", "c", "d", "e").map(this::add).toList();
        assertThat(outbox.claim(List.of(rows.get(1), rows.get(3)), WEB, List.of(outboxId(WEB, 10), outboxId(WEB, 9))))
                .hasSize(2);

        assertThat(outbox.first(WEB, 4)).extracting(row -> text(row.payload())).containsExactly("d", "b", "a", "c");
        assertThat(outbox.senders()).containsExactly(outboxId(WEB, 1).sender());
    }

    @Test
    void rowsClaimedByTheirOwnerCannotBeClaimedByOthers() {
        List<Row> rows = List.of(add("order"));
        List<MessageId> ids = List.of(outboxId(WEB, 1));

        assertThat(outbox.claim(rows, WEB, ids)).containsExactly(rows.get(0).key());

        assertThat(outbox.claim(rows, OTHER, List.of(outboxId(OTHER, 1)))).isEmpty();
        assertThat(outbox.claim(rows, WEB, ids)).as("a retry after an error").hasSize(1);
        assertThat(outbox.first(WEB, 9)).extracting(Row::id).isEqualTo(ids);
    }

    @Test
    void formerOwnerCannotClaimRowsThatWereTakenOver() {
        List<MessageId> ids = List.of(outboxId(WEB, 1));
        assertThat(outbox.claim(List.of(add("order")), WEB, ids)).hasSize(1);
        List<Row> numbered = outbox.first(WEB, 9);

        assertThat(outbox.claim(numbered, OTHER, ids)).hasSize(1);

        assertThat(outbox.claim(numbered, WEB, ids)).isEmpty();
        assertThat(outbox.owners()).containsOnlyKeys(OTHER);
    }

    @Test
    void onlyOneOfTwoConcurrentClaimsSucceeds() {
        List<Row> rows = Stream.of("a", "b", "c", "d").map(this::add).toList();

        List<Set<String>> claimed = OtherThreads.race(
                rows.size(),
                round -> outbox.claim(List.of(rows.get(round)), WEB, List.of(outboxId(WEB, round + 1))),
                round -> outbox.claim(List.of(rows.get(round)), OTHER, List.of(outboxId(OTHER, round + 1))));

        assertThat(claimed.stream().flatMap(Set::stream))
                .containsExactlyElementsOf(rows.stream().map(Row::key).toList());
    }

    @Test
    void removingOldestMessageRaisesItsOwnersTimestamp() {
        Row oldest = add("a");
        long before = outbox.owners().getOrDefault(WEB, 0L);
        add("b");
        assertThat(outbox.owners()).isEqualTo(Map.of(WEB, before));
        assertThat(outbox.size()).isEqualTo(2);

        outbox.remove(List.of(oldest.key(), "missing"));

        assertThat(outbox.owners().get(WEB)).isGreaterThan(before);
        assertThat(outbox.size()).isOne();
        assertThat(outbox.claim(List.of(oldest), WEB, List.of(outboxId(WEB, 1))))
                .isEmpty();
    }
}
