package io.coordination.compatibility.api.program.since03;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.discovery.Mailbox;
import io.coordination.discovery.NodeIdReservations;
import io.coordination.job.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Implements the parts of a store other than its leases. */
class StorePartsTests {

    private static final class OneJob implements JobStore {

        private Row row = new Row(0, "");
        private String history = "";

        @Override
        public Rows read(List<String> jobs) {
            return new Rows(Instant.EPOCH, Map.of(jobs.get(0), row));
        }

        @Override
        public Set<String> replace(List<Change> changes) {
            Change change = changes.get(0);
            if (change.expected() != row.version()) {
                return Set.of();
            }
            row = change.next();
            history = change.prependTo(history);
            return Set.of(change.job());
        }

        @Override
        public Map<String, String> histories(List<String> jobs) {
            return Map.of(jobs.get(0), history);
        }
    }

    private static final class Reservations implements NodeIdReservations {

        private final Map<String, Reservation> byNodeId = new HashMap<>();

        @Override
        public Reservation reserve(String nodeId, String claimant, Duration lifetime) {
            return byNodeId.computeIfAbsent(nodeId, free -> new Reservation(claimant, lifetime.toMillis()));
        }

        @Override
        public void release(String nodeId, String claimant) {
            byNodeId.remove(nodeId);
        }
    }

    @Test
    void jobStoreTruncatesItsHistory() {
        JobStore store = new OneJob();
        List<String> jobs = List.of("inventory");
        JobStore.Change change = new JobStore.Change("inventory", 0, new JobStore.Row(1, "done"), "x".repeat(9_000));

        assertThat(store.replace(List.of(change))).containsExactly("inventory");

        JobStore.Rows rows = store.read(jobs);
        assertThat(rows.now()).isEqualTo(Instant.EPOCH);
        assertThat(rows.rows().values()).map(JobStore.Row::state).containsExactly("done");
        assertThat(store.histories(jobs).values())
                .containsExactly(change.history().substring(0, JobStore.HISTORY_LENGTH));
        assertThat(store.warning()).isNull();
    }

    @Test
    void releasedNodeIdCanBeReservedAgain() {
        NodeIdReservations reservations = new Reservations();
        reservations.reserve("hall", "first", Duration.ofSeconds(1));
        reservations.release("hall", "first");

        NodeIdReservations.Reservation next = reservations.reserve("hall", "second", Duration.ofSeconds(2));

        assertThat(next.claimant()).isEqualTo("second");
        assertThat(next.until()).isEqualTo(2_000);
    }

    @Test
    void packetMayHaveTheMaximumLength() {
        String text = "x".repeat(Mailbox.Packet.MAXIMUM_LENGTH);

        assertThat(new Mailbox.Packet("0".repeat(32), text).text()).isEqualTo(text);
    }
}
