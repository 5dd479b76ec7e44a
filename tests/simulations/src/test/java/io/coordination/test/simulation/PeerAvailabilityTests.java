package io.coordination.test.simulation;

import static io.coordination.test.simulation.SimulatedCluster.DELAY;
import static io.coordination.test.simulation.SimulatedCluster.LEASE;
import static io.coordination.test.simulation.SimulatedCluster.LONG_WAIT;
import static io.coordination.test.simulation.SimulatedCluster.MILLIS;
import static io.coordination.test.simulation.SimulatedCluster.voter;
import static io.coordination.test.simulation.SimulatedCluster.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which locks can be acquired, and when, while voters or holders are down and after they have returned. */
class PeerAvailabilityTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");

    /** How long a voter excludes others from a lease, and how long it stays out of voting after losing its state. */
    private static final long EXCLUSION = LEASE.toNanos() * 1_021 / 1_000;

    private static final long RETRY = 200 * MILLIS;

    @ParameterizedTest
    @CsvSource({"3, 1", "5, 1", "5, 2"})
    void freeLockCostsNoMoreWhileAMinorityIsDown(int voters, int down) {
        SimulatedCluster cluster = SimulatedCluster.of(voters, 2);
        for (int i = 1; i <= down; i++) {
            cluster.crash(voter(i));
        }
        TrackedAcquisition request = cluster.acquire(worker(1), SEAT);
        assertThat(request.delays()).isEqualTo(2);
        assertThat(cluster.sent()).isEqualTo(Map.of("Ask", voters, "Grant", voters - down));
        cluster.resetCounts();
        cluster.advance(LEASE.toNanos() / 4);
        assertThat(cluster.messages())
                .as("the holder does not retry the unresponsive voters")
                .isZero();
        cluster.advance(LEASE.toNanos() / 5);
        assertThat(cluster.sent()).as("a renewal").isEqualTo(Map.of("Ask", voters, "Grant", voters - down));
        TrackedAcquisition next = cluster.request(worker(2), SEAT);
        cluster.advance(20 * LEASE.toNanos());
        assertThat(request.lease().state()).as("renewed").isEqualTo(LeaseState.HELD);
        assertThat(request.handOverTo(next, cluster)).isEqualTo(2);
    }

    /**
     * Two voters request the lock simultaneously while the third is down: each gets one vote, and no third vote breaks
     * the tie.
     */
    @Test
    void splitVoteIsResolvedWithinFourDelays() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 0);
        cluster.crash(voter(3));
        List<TrackedAcquisition> requests = cluster.requestAll(List.of(voter(1), voter(2)), SEAT);
        assertThat(cluster.advanceUntil(
                        () -> requests.stream().anyMatch(TrackedAcquisition::isServed), LEASE.toNanos()))
                .isLessThanOrEqualTo(4 * DELAY);
    }

    /** Waiters retry more often because a response is missing: after 200, 400 and 800 ms, and then every 800 ms. */
    @Test
    void waitersRetryMoreOftenWhileAMinorityIsDown() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 2);
        cluster.crash(voter(3));
        cluster.acquire(worker(1), SEAT);
        cluster.request(worker(2), SEAT);
        cluster.advance(LEASE.toNanos());
        cluster.resetCounts();
        cluster.advance(4 * 800 * MILLIS);
        assertThat(cluster.sentBy(worker(2))).isEqualTo(4 * 3);
    }

    @Test
    void lockOfACrashedHolderIsGrantedAfterItsExclusion() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 2);
        cluster.acquire(worker(1), SEAT);
        cluster.advance(LEASE.toNanos());
        TrackedAcquisition next = cluster.request(worker(2), SEAT);
        cluster.advance(MILLIS);
        cluster.crash(worker(1));
        long elapsed = cluster.advanceUntil(next::isServed, 3 * LEASE.toNanos());
        assertThat(elapsed).isBetween(EXCLUSION - LEASE.toNanos() * 11 / 30, EXCLUSION + 2 * DELAY);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1_000, 5_000, 20_000})
    void attemptWithoutAMajorityFailsAndNamesTheVoters(long waitMillis) {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        cluster.crash(voter(2));
        cluster.crash(voter(3));
        TrackedAcquisition request =
                cluster.request(worker(1), SEAT, LONG_WAIT.withWaitAtMost(Duration.ofMillis(waitMillis)));
        long elapsed = cluster.advanceUntil(request::isRefused, 2 * LEASE.toNanos() + waitMillis * MILLIS);
        // A single attempt waits for the voters' responses, but no longer than four retry intervals.
        assertThat(elapsed).isEqualTo(waitMillis == 0 ? 4 * RETRY : waitMillis * MILLIS);
        assertThat(request.refused())
                .isInstanceOfSatisfying(
                        LockNotAcquiredException.class,
                        refused -> assertThat(refused.reason())
                                .isEqualTo(LockNotAcquiredException.Reason.STORE_UNAVAILABLE))
                .hasMessageContaining("1 of 3 voters answered")
                .hasMessageContaining("2 are needed")
                .hasMessageContaining("No response from: [voter-2, voter-3]");
        cluster.advance(LEASE.toNanos() * 2);
        assertThat(cluster.process(worker(1)).locks.locks()).isEmpty();
    }

    /**
     * After such a short wait it is not yet known which voters will respond, but none has reported the lock as held.
     */
    @ParameterizedTest
    @ValueSource(longs = {150, 500, 790})
    void shortWaitWithoutAMajorityIsNotReportedAsBusy(long waitMillis) {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        cluster.crash(voter(2));
        cluster.crash(voter(3));
        TrackedAcquisition request =
                cluster.request(worker(1), SEAT, LONG_WAIT.withWaitAtMost(Duration.ofMillis(waitMillis)));
        assertThat(cluster.advanceUntil(request::isRefused, LEASE.toNanos())).isEqualTo(waitMillis * MILLIS);
        assertThat(request.refused())
                .isInstanceOfSatisfying(
                        LockNotAcquiredException.class,
                        refused -> assertThat(refused.reason())
                                .isEqualTo(LockNotAcquiredException.Reason.STORE_UNAVAILABLE))
                .hasMessageContaining("did not answer");
    }

    /**
     * A lease cannot be kept without a majority. The holder learns of the loss before another instance could acquire
     * the lock.
     */
    @Test
    void leaseWithoutAMajorityIsLostBeforeItExpires() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        TrackedAcquisition held = cluster.acquire(worker(1), SEAT);
        cluster.advance(LEASE.toNanos());
        cluster.crash(voter(1));
        cluster.crash(voter(2));
        long remaining = held.lease().remaining().toNanos();
        cluster.advanceUntil(() -> held.lease().state() == LeaseState.AT_RISK, remaining);
        long elapsed = cluster.advanceUntil(() -> !held.losses().isEmpty(), LEASE.toNanos());
        assertThat(held.lease().state()).isEqualTo(LeaseState.LOST);
        assertThat(elapsed).isLessThan(remaining);
        assertThat(held.losses()).singleElement().extracting(LeaseLoss::reason).isEqualTo(LeaseLoss.Reason.EXPIRED);
    }

    /** Voters that were only unreachable keep their state, so the only extra delay is the time until the next retry. */
    @Test
    void waitersAreServedWithinFourRetriesAfterAPartition() {
        for (long outage = 1; outage <= 40; outage++) {
            SimulatedCluster cluster = SimulatedCluster.of(3, 1);
            for (int i = 2; i <= 3; i++) {
                cluster.cut(worker(1), voter(i));
                cluster.cut(voter(i), worker(1));
            }
            TrackedAcquisition request = cluster.request(worker(1), SEAT);
            cluster.advance(outage * 777 * MILLIS);
            cluster.restoreLinks();
            assertThat(cluster.advanceUntil(request::isServed, LEASE.toNanos()))
                    .isLessThanOrEqualTo(4 * RETRY + 2 * DELAY);
            request.lease().close();
            cluster.advance(4 * DELAY);
            assertThat(cluster.acquire(worker(1), SEAT).delays()).isEqualTo(2);
        }
    }

    /**
     * Crashed voters must wait until every lease that they may have granted has expired, because no other voter can
     * report those leases. Their token floor is then their wall clock, so an earlier waiter must choose a new fencing
     * token base, which takes two more message delays.
     */
    @Test
    void waitersAreServedAfterAMajorityLeavesQuarantine() {
        for (long outage = 1; outage <= 40; outage++) {
            SimulatedCluster cluster = SimulatedCluster.of(3, 1);
            cluster.crash(voter(2));
            cluster.crash(voter(3));
            TrackedAcquisition request = cluster.request(worker(1), SEAT);
            cluster.advance(outage * 777 * MILLIS);
            cluster.start(voter(2), 0);
            cluster.start(voter(3), 0);
            assertThat(cluster.advanceUntil(request::isServed, 3 * LEASE.toNanos()))
                    .isBetween(EXCLUSION, EXCLUSION + 4 * RETRY + 4 * DELAY);
            request.lease().close();
            cluster.advance(4 * DELAY);
            assertThat(cluster.acquire(worker(1), SEAT).delays()).isEqualTo(2);
        }
    }

    /**
     * A restarted voter reads the state of the others, which takes two message delays. The others form a majority in
     * the meantime.
     */
    @ParameterizedTest
    @ValueSource(longs = {0, 10, 500, 60_000})
    void rollingRestartDoesNotDelayAcquisitions(long downMillis) {
        SimulatedCluster cluster = SimulatedCluster.of(3, 2);
        TrackedAcquisition held = cluster.acquire(worker(2), Resource.named("held meanwhile"));
        AcquireLoop loop = new AcquireLoop(cluster, worker(1), SEAT);
        loop.start();
        for (int i = 1; i <= 3; i++) {
            String voter = voter(i);
            cluster.advance(1_003 * MILLIS);
            cluster.crash(voter);
            cluster.advance(downMillis * MILLIS);
            cluster.start(voter, 0);
            assertThat(cluster.advanceUntil(() -> cluster.isReady(voter), LEASE.toNanos()))
                    .as("time to read the state of the other voters")
                    .isEqualTo(2 * DELAY);
        }
        cluster.advance(1_000 * MILLIS);
        assertThat(loop.acquired()).isGreaterThan(100);
        assertThat(loop.maxWait()).as("between two acquisitions").isLessThanOrEqualTo(2 * DELAY);
        assertThat(held.losses()).isEmpty();
        assertThat(held.lease().state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void suspendedMachineHasLostItsLeasesOnResume() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 2);
        TrackedAcquisition held = cluster.acquire(worker(1), SEAT);
        TrackedAcquisition next = cluster.request(worker(2), SEAT);
        cluster.process(worker(1)).machine.stop();
        long elapsed = cluster.advanceUntil(next::isServed, 3 * LEASE.toNanos());
        assertThat(elapsed).isLessThanOrEqualTo(EXCLUSION + 2 * DELAY);
        cluster.process(worker(1)).machine.resume(elapsed);
        assertThat(held.lease().state()).isEqualTo(LeaseState.LOST);
        cluster.advance(LEASE.toNanos());
        assertThat(held.losses()).hasSize(1);
        assertThat(next.lease().state()).isEqualTo(LeaseState.HELD);
    }

    /**
     * A suspended voter may have been restored from a snapshot, in which case it would not know what it has granted
     * since.
     */
    @Test
    void suspendedVoterDoesNotVoteUntilItsQuarantineEnds() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        long suspended = 3_000 * MILLIS;
        cluster.process(voter(1)).machine.stop();
        cluster.advance(suspended);
        cluster.process(voter(1)).machine.resume(suspended);
        cluster.crash(voter(2));
        TrackedAcquisition request = cluster.request(worker(1), SEAT);
        cluster.advance(2 * DELAY);
        assertThat(cluster.isReady(voter(1))).isFalse();
        assertThat(request.isServed()).as("served by the remaining voter alone").isFalse();
        long elapsed = cluster.advanceUntil(() -> cluster.isReady(voter(1)), 2 * LEASE.toNanos());
        assertThat(elapsed).isBetween(EXCLUSION - 2 * DELAY, EXCLUSION);
        assertThat(cluster.advanceUntil(request::isServed, LEASE.toNanos())).isLessThanOrEqualTo(4 * RETRY + 2 * DELAY);
    }
}
