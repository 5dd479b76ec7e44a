package io.coordination.test.simulation;

import static io.coordination.test.simulation.SimulatedCluster.DELAY;
import static io.coordination.test.simulation.SimulatedCluster.LEASE;
import static io.coordination.test.simulation.SimulatedCluster.MILLIS;
import static io.coordination.test.simulation.SimulatedCluster.voter;
import static io.coordination.test.simulation.SimulatedCluster.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Once the store has responded to a release, a call with zero wait on another instance gets the lock. */
class PeerReleaseTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");
    private static final LockOptions ZERO_WAIT = SimulatedCluster.PATIENT.withWaitAtMost(Duration.ZERO);
    private static final long ROUND_TRIP = 2 * DELAY;
    private static final long TIMEOUT = 800 * MILLIS;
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
    void alternatingCallsAreNeverRefused(int voters, String slow, String fast) {
        SimulatedCluster cluster = SimulatedCluster.of(voters, 2);
        for (int i = 1; i <= voters; i++) {
            cluster.sooner(slow, voter(i), -i * DELAY);
        }
        for (int i = 0; i < CALLS; i++) {
            call(cluster, i % 2 == 0 ? slow : fast);
        }
    }

    @Test
    void callsOnManyInstancesAreNeverRefused() {
        LongStream.range(0, SEEDS).forEach(PeerReleaseTests::callsOverRandomLinks);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void aWeakenedRuleIsNoticed(Mutation mutation) {
        mutation.assertNoticedWithin(SEEDS, PeerReleaseTests::callsOverRandomLinks);
    }

    static Stream<Mutation> mutations() throws ClassNotFoundException {
        Class<?> confirmations = Class.forName("io.coordination.peer.Confirmations");
        Class<?> replies = Class.forName("io.coordination.peer.Replies");
        return Stream.of(
                new Mutation(
                        "R11 one confirmation too few", "refused.*", Mutant.of(confirmations, "group.quorum()", "$0 - 1")),
                new Mutation(
                        "R12 different holders cause an immediate refusal",
                        "refused.*",
                        Mutant.of(replies, "&& isBlockedByOneHolder()", "")));
    }

    @Test
    void aReleaseDoesNotWaitForAMinority() {
        SimulatedCluster cluster = SimulatedCluster.of(7, 1);
        cluster.crash(voter(1));
        cluster.makeOld(voter(2));
        cluster.sooner(worker(1), voter(3), -100 * DELAY);
        assertThat(call(cluster, worker(1))).isEqualTo(ROUND_TRIP);
    }

    @Test
    void onlyTheFirstReleaseWaitsForOldVoters() {
        SimulatedCluster cluster = withTwoOldVoters();
        assertThat(call(cluster, worker(1))).isEqualTo(TIMEOUT);
        assertThat(call(cluster, worker(1))).isZero();
        assertThat(call(cluster, worker(1))).isZero();
    }

    @Test
    void releasesWaitAgainForAnUpdatedVoter() {
        SimulatedCluster cluster = withTwoOldVoters();
        call(cluster, worker(1));
        cluster.crash(voter(1));
        cluster.start(voter(1), 0);
        cluster.comeIn();
        assertThat(call(cluster, worker(1))).isEqualTo(ROUND_TRIP);
    }

    @Test
    void onlyOneReleaseWaitsWhileAVoterIsOldAndAnotherIsDown() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        cluster.makeOld(voter(1));
        call(cluster, worker(1));
        cluster.crash(voter(2));
        assertThat(call(cluster, worker(1))).isEqualTo(TIMEOUT);
        assertThat(call(cluster, worker(1))).isZero();
    }

    @Test
    void releasesWaitAgainAfterAnOutage() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        call(cluster, worker(1));
        Want holder = cluster.has(worker(1), SEAT);
        cluster.cut(voter(1), worker(1));
        cluster.cut(voter(2), worker(1));
        assertThat(release(cluster, holder)).isEqualTo(TIMEOUT);
        cluster.mend();
        assertThat(call(cluster, worker(1))).isEqualTo(ROUND_TRIP);
    }

    @Test
    void aRepeatedReleaseIsNotAnsweredEarlier() {
        SimulatedCluster cluster = SimulatedCluster.of(1, 1);
        // The manager retries the release after 100 ms
        Want holder = cluster.want(worker(1), SEAT, ZERO_WAIT.withLease(Duration.ofSeconds(1)));
        cluster.passUntil(holder::isServed, LEASE.toNanos());
        cluster.sooner(worker(1), voter(1), -300 * MILLIS);
        assertThat(release(cluster, holder)).isEqualTo(300 * MILLIS + ROUND_TRIP);
    }

    @Test
    void closingTheStoreAnswersItsReleases() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        Want holder = cluster.has(worker(1), SEAT);
        holder.lease().close();
        CompletableFuture<?> idle = holder.process.locks.whenIdle();
        assertThat(idle).isNotDone();
        holder.process.member.close();
        assertThat(idle).isDone();
    }

    private static SimulatedCluster withTwoOldVoters() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        cluster.makeOld(voter(1));
        cluster.makeOld(voter(2));
        return cluster;
    }

    /** Each direction of each link has its own delay, and one in three is slow. */
    private static void callsOverRandomLinks(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SimulatedCluster cluster = SimulatedCluster.of(3 + random.nextInt(3), 2);
        List<String> nodes =
                cluster.processes().stream().map(process -> process.id.nodeId()).toList();
        for (String from : nodes) {
            for (String to : nodes) {
                long delay = MILLIS + random.nextLong(random.nextInt(3) == 0 ? 60 * MILLIS : MILLIS);
                cluster.sooner(from, to, DELAY - delay);
            }
        }
        for (int i = 0; i < CALLS; i++) {
            call(cluster, nodes.get(random.nextInt(nodes.size())));
        }
    }

    /**
     * Acquires the lock with zero wait and releases it. Returns the virtual time until the store responded to the
     * release.
     */
    private static long call(SimulatedCluster cluster, String node) {
        Want want = cluster.want(node, SEAT, ZERO_WAIT);
        cluster.passUntil(() -> want.isServed() || want.isRefused(), LEASE.toNanos());
        if (want.isRefused()) {
            throw new AssertionError("refused: " + want.refused().getMessage());
        }
        return release(cluster, want);
    }

    private static long release(SimulatedCluster cluster, Want holder) {
        holder.lease().close();
        CompletableFuture<?> idle = holder.process.locks.whenIdle();
        return cluster.passUntil(idle::isDone, LEASE.toNanos());
    }
}
