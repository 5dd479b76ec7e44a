package io.coordination.test.simulation;

import static io.coordination.test.simulation.SimulatedCluster.DELAY_NANOS;
import static io.coordination.test.simulation.SimulatedCluster.LEASE;
import static io.coordination.test.simulation.SimulatedCluster.NANOS_PER_MILLI;
import static io.coordination.test.simulation.SimulatedCluster.voter;
import static io.coordination.test.simulation.SimulatedCluster.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.Seeds;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that once the store has responded to a release, an acquisition with zero wait on another instance succeeds.
 */
@Tag("integration")
class PeerReleaseTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");
    private static final LockOptions ZERO_WAIT = SimulatedCluster.LONG_WAIT.withWaitAtMost(Duration.ZERO);
    private static final long ROUND_TRIP_NANOS = 2 * DELAY_NANOS;
    private static final long TIMEOUT_NANOS = 800 * NANOS_PER_MILLI;
    private static final int CALLS = 30;
    private static final int SEEDS = 100;

    @ParameterizedTest
    @CsvSource({
        "3, worker-001, worker-002",
        "3, worker-001, voter-1",
        "3, voter-1,    worker-001",
        "3, voter-1,    voter-2",
        "4, voter-1,    voter-2",
        "5, worker-001, worker-002"
    })
    void alternatingCallsAreNeverRefused(int voters, String slowNode, String fastNode) {
        SimulatedCluster cluster = SimulatedCluster.of(voters, 2);
        for (int i = 1; i <= voters; i++) {
            cluster.speedUp(slowNode, voter(i), -i * DELAY_NANOS);
        }
        for (int i = 0; i < CALLS; i++) {
            acquireAndRelease(cluster, i % 2 == 0 ? slowNode : fastNode);
        }
    }

    @Test
    void callsOnManyInstancesAreNeverRefused() {
        LongStream.range(0, Seeds.outOf(SEEDS)).forEach(PeerReleaseTests::runCallsOverRandomLinks);
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(SEEDS, PeerReleaseTests::runCallsOverRandomLinks);
    }

    static Stream<Mutation> mutations() throws ClassNotFoundException {
        Class<?> confirmations = Class.forName("io.coordination.peer.Confirmations");
        Class<?> replies = Class.forName("io.coordination.peer.PendingReplies");
        return Stream.of(
                new Mutation(
                        "R11 one confirmation too few",
                        "refused.*",
                        Mutant.of(confirmations, "group.quorum()", "$0 - 1")),
                new Mutation(
                        "R12 different holders cause an immediate refusal",
                        "refused.*",
                        Mutant.of(replies, "&& isBlockedByOneHolder()", "")));
    }

    @Test
    void releaseDoesNotWaitForMinority() {
        SimulatedCluster cluster = SimulatedCluster.of(7, 1);
        cluster.crash(voter(1));
        cluster.cut(voter(2), worker(1));
        cluster.speedUp(worker(1), voter(3), -100 * DELAY_NANOS);
        assertThat(acquireAndRelease(cluster, worker(1))).isEqualTo(ROUND_TRIP_NANOS);
    }

    @Test
    void onlyOneReleaseTimesOutWithoutMajority() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        TrackedAcquisition first = cluster.acquire(worker(1), SEAT);
        TrackedAcquisition second = cluster.acquire(worker(1), Resource.of("seat", "other"));
        cluster.cut(voter(1), worker(1));
        cluster.cut(voter(2), worker(1));
        first.lease().close();
        cluster.advance(TIMEOUT_NANOS);
        assertThat(release(cluster, second)).isZero();
    }

    @Test
    void releasesAwaitConfirmationAgainAfterOutage() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        acquireAndRelease(cluster, worker(1));
        TrackedAcquisition holder = cluster.acquire(worker(1), SEAT);
        cluster.cut(voter(1), worker(1));
        cluster.cut(voter(2), worker(1));
        assertThat(release(cluster, holder)).isEqualTo(TIMEOUT_NANOS);
        cluster.restoreLinks();
        assertThat(acquireAndRelease(cluster, worker(1))).isEqualTo(ROUND_TRIP_NANOS);
    }

    @Test
    void retriedReleaseIsNotAnsweredEarly() {
        SimulatedCluster cluster = SimulatedCluster.of(1, 1);
        // The manager retries the release after 100 ms
        TrackedAcquisition holder = cluster.request(worker(1), SEAT, ZERO_WAIT.withLease(Duration.ofSeconds(1)));
        cluster.advanceUntil(holder::isGranted, LEASE.toNanos());
        cluster.speedUp(worker(1), voter(1), -300 * NANOS_PER_MILLI);
        assertThat(release(cluster, holder)).isEqualTo(300 * NANOS_PER_MILLI + ROUND_TRIP_NANOS);
    }

    @Test
    void closingStoreCompletesPendingReleases() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        TrackedAcquisition holder = cluster.acquire(worker(1), SEAT);
        holder.lease().close();
        CompletableFuture<?> idle = holder.process.locks.whenIdle();
        assertThat(idle).isNotDone();
        holder.process.leaseStore.close();
        assertThat(idle).isDone();
    }

    /**
     * Acquires and releases the lock on random instances. Each direction of each link has its own delay, and one in
     * three is slow.
     */
    private static void runCallsOverRandomLinks(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SimulatedCluster cluster = SimulatedCluster.of(3 + random.nextInt(3), 2);
        List<String> nodes =
                cluster.processes().stream().map(process -> process.id.nodeId()).toList();
        for (String from : nodes) {
            for (String to : nodes) {
                long delay = NANOS_PER_MILLI
                        + random.nextLong(random.nextInt(3) == 0 ? 60 * NANOS_PER_MILLI : NANOS_PER_MILLI);
                cluster.speedUp(from, to, DELAY_NANOS - delay);
            }
        }
        for (int i = 0; i < CALLS; i++) {
            acquireAndRelease(cluster, nodes.get(random.nextInt(nodes.size())));
        }
    }

    /**
     * Acquires the lock with zero wait and releases it. Returns the virtual time until the store responded to the
     * release.
     */
    private static long acquireAndRelease(SimulatedCluster cluster, String node) {
        TrackedAcquisition acquisition = cluster.request(node, SEAT, ZERO_WAIT);
        cluster.advanceUntil(() -> acquisition.isGranted() || acquisition.isRefused(), LEASE.toNanos());
        if (acquisition.isRefused()) {
            throw new AssertionError("refused: " + acquisition.refusal().getMessage());
        }
        return release(cluster, acquisition);
    }

    private static long release(SimulatedCluster cluster, TrackedAcquisition holder) {
        holder.lease().close();
        CompletableFuture<?> idle = holder.process.locks.whenIdle();
        return cluster.advanceUntil(idle::isDone, LEASE.toNanos());
    }
}
