package io.coordination.test.simulation;

import static io.coordination.test.simulation.SimulatedCluster.DELAY_NANOS;
import static io.coordination.test.simulation.SimulatedCluster.LEASE;
import static io.coordination.test.simulation.SimulatedCluster.NANOS_PER_MILLI;
import static io.coordination.test.simulation.SimulatedCluster.voter;
import static io.coordination.test.simulation.SimulatedCluster.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the cost of acquiring, renewing, waiting and handing over when nothing fails. The cost is measured in messages
 * and in message delays (one-way network latencies).
 */
class PeerCostTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");

    /** A voter needs no message to reach itself. */
    @ParameterizedTest
    @CsvSource({"3, worker-001, 3", "3, voter-1, 2", "5, worker-001, 5", "5, voter-1, 4", "1, worker-001, 1"})
    void freeLockCostsOneRoundTripToEachVoter(int voters, String requester, int remoteVoters) {
        SimulatedCluster cluster = SimulatedCluster.of(voters, 1);
        TrackedAcquisition request = cluster.acquire(requester, SEAT);
        assertThat(request.messageDelays()).isEqualTo(2);
        assertThat(cluster.sent()).isEqualTo(Map.of("Ask", remoteVoters, "Grant", remoteVoters));

        cluster.resetCounts();
        cluster.advance(LEASE.toNanos() / 3);
        assertThat(cluster.sent()).as("a renewal").isEqualTo(Map.of("Ask", remoteVoters, "Grant", remoteVoters));
        cluster.resetCounts();
        cluster.advance(10 * LEASE.toNanos());
        int renewals = cluster.messageCount() / (2 * remoteVoters);
        assertThat(cluster.sent()).isEqualTo(Map.of("Ask", renewals * remoteVoters, "Grant", renewals * remoteVoters));
        assertThat(renewals).as("renewals in ten lease durations").isBetween(30, 34);

        cluster.resetCounts();
        request.lease().close();
        cluster.advance(LEASE.toNanos());
        assertThat(cluster.sent())
                .as("a release")
                .isEqualTo(Map.of("Free", remoteVoters, "confirmation", remoteVoters));
    }

    @Test
    void singleVoterSendsNoMessages() {
        SimulatedCluster cluster = SimulatedCluster.of(1, 0);
        TrackedAcquisition request = cluster.acquire(voter(1), SEAT);
        assertThat(request.messageDelays()).isZero();
        request.lease().close();
        cluster.advance(LEASE.toNanos());
        assertThat(cluster.messageCount()).isZero();
    }

    @Test
    void idleClusterSendsNoMessages() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 2);
        cluster.advance(Duration.ofHours(1).toNanos());
        assertThat(cluster.messageCount()).as("before any lock was requested").isZero();
        for (int i = 0; i < 20; i++) {
            cluster.acquire(worker(1 + i % 2), Resource.of("seat", "A-" + i))
                    .lease()
                    .close();
        }
        cluster.advance(2 * DELAY_NANOS);
        cluster.resetCounts();
        cluster.advance(Duration.ofHours(1).toNanos());
        assertThat(cluster.messageCount())
                .as("while records age and are dropped")
                .isZero();
    }

    @Test
    void handoverWithinAProcessNeedsNoMessages() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        TrackedAcquisition first = cluster.acquire(worker(1), SEAT);
        TrackedAcquisition second = cluster.request(worker(1), SEAT);
        cluster.advance(DELAY_NANOS);
        cluster.resetCounts();
        assertThat(first.handOverTo(second, cluster)).isZero();
        assertThat(cluster.messageCount()).isZero();
    }

    /**
     * If the releaser or the waiter is a voter, one request or response is saved. If both are, one message delay is
     * saved as well.
     */
    @ParameterizedTest
    @CsvSource({
        "worker-001, worker-002, 2, 3, 3",
        "worker-001, voter-1,    2, 3, 2",
        "voter-1,    worker-001, 2, 2, 3",
        "voter-1,    voter-2,    1, 2, 2"
    })
    void handoverTakesTwoMessageDelays(String from, String to, int delays, int freeMessages, int grantMessages) {
        SimulatedCluster cluster = SimulatedCluster.of(3, 2);
        TrackedAcquisition first = cluster.acquire(from, SEAT);
        TrackedAcquisition second = cluster.request(to, SEAT);
        cluster.advance(1_000 * NANOS_PER_MILLI);
        cluster.resetCounts();
        assertThat(first.handOverTo(second, cluster)).isEqualTo(delays);
        cluster.advance(1_000 * NANOS_PER_MILLI);
        assertThat(cluster.sent())
                .isEqualTo(Map.of("Free", freeMessages, "confirmation", freeMessages, "Grant", grantMessages));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 10, 100})
    void handoverCostIsIndependentOfTheNumberOfWaiters(int extraWaiters) {
        SimulatedCluster cluster = SimulatedCluster.of(3, extraWaiters + 2);
        TrackedAcquisition holder = cluster.acquire(worker(1), SEAT);
        List<TrackedAcquisition> waiters = new ArrayList<>();
        for (int i = 0; i <= extraWaiters; i++) {
            cluster.advance(NANOS_PER_MILLI);
            waiters.add(cluster.request(worker(i + 2), SEAT));
        }
        cluster.advance(1_000 * NANOS_PER_MILLI);
        for (TrackedAcquisition next : waiters) {
            cluster.resetCounts();
            assertThat(holder.handOverTo(next, cluster)).isEqualTo(2);
            // Let all grants arrive before the release; a late grant would cost an additional Free message.
            cluster.advance(DELAY_NANOS);
            holder = next;
            if (cluster.now() < waiters.get(0).requestedAt + LEASE.toNanos() / 4) {
                // No keep-alives yet.
                assertThat(cluster.sent()).isEqualTo(Map.of("Free", 3, "confirmation", 3, "Grant", 3));
            }
        }
    }

    /**
     * Lock requests made in the same microsecond propose the same fencing token base, so the next waiter is notified
     * that its base is stale and chooses a new one.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 10, 100})
    void staleTokenBaseCostsOneWaiterAnExtraRoundTrip(int extraWaiters) {
        SimulatedCluster cluster = SimulatedCluster.of(3, extraWaiters + 2);
        TrackedAcquisition holder = cluster.acquire(worker(1), SEAT);
        List<TrackedAcquisition> waiters = new ArrayList<>();
        for (int i = 0; i <= extraWaiters; i++) {
            waiters.add(cluster.request(worker(i + 2), SEAT));
        }
        cluster.advance(1_000 * NANOS_PER_MILLI);
        cluster.resetCounts();
        assertThat(holder.handOverTo(waiters.get(0), cluster)).isEqualTo(2);
        cluster.advance(1_000 * NANOS_PER_MILLI);
        assertThat(cluster.sent())
                .isEqualTo(Map.of(
                        "Free", 3, "confirmation", 3, "Grant", 3, "Stale", 3, "Ask", 3, "Queued", 3, "Wanted", 3));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 10, 100})
    void waiterSendsThreeKeepAlivesPerLeaseDuration(int waiters) {
        SimulatedCluster cluster = SimulatedCluster.of(3, waiters + 1);
        cluster.acquire(worker(1), SEAT);
        cluster.resetCounts();
        for (int i = 0; i < waiters; i++) {
            cluster.request(worker(i + 2), SEAT);
        }
        cluster.advance(150 * NANOS_PER_MILLI);
        // The holder is notified of the first waiter only.
        Map<String, Integer> messagesPerRound = Map.of("Ask", 3 * waiters, "Queued", 3 * waiters, "Wanted", 3);
        assertThat(cluster.sent()).as("joining the queue").isEqualTo(messagesPerRound);
        cluster.resetCounts();
        cluster.advance(850 * NANOS_PER_MILLI);
        assertThat(cluster.sent()).as("the retry after 200 ms").isEqualTo(messagesPerRound);

        cluster.resetCounts();
        cluster.advance(LEASE.toNanos());
        Map<String, Integer> sent = cluster.sent();
        assertThat(sent).containsEntry("Queued", 9 * waiters).containsEntry("Wanted", 9);
        assertThat(sent.get("Grant")).as("renewals by the holder").isBetween(9, 12);
        assertThat(sent).containsEntry("Ask", sent.get("Queued") + sent.get("Grant"));
        assertThat(sent).hasSize(4);
    }

    @Test
    void timedOutWaiterNotifiesEachVoterOnce() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 2);
        cluster.acquire(worker(1), SEAT);
        TrackedAcquisition shortWaiter =
                cluster.request(worker(2), SEAT, SimulatedCluster.LONG_WAIT.withWaitAtMost(Duration.ofSeconds(1)));
        cluster.advance(999 * NANOS_PER_MILLI);
        cluster.resetCounts();
        cluster.advance(1_000 * NANOS_PER_MILLI);
        assertThat(shortWaiter.isRefused()).isTrue();
        assertThat(cluster.sent()).isEqualTo(Map.of("Free", 3, "confirmation", 3));
    }
}
