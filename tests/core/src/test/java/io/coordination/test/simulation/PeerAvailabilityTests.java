package io.coordination.test.simulation;

import static io.coordination.test.simulation.SimulatedCluster.DELAY_NANOS;
import static io.coordination.test.simulation.SimulatedCluster.LEASE;
import static io.coordination.test.simulation.SimulatedCluster.LONG_WAIT;
import static io.coordination.test.simulation.SimulatedCluster.NANOS_PER_MILLI;
import static io.coordination.test.simulation.SimulatedCluster.voter;
import static io.coordination.test.simulation.SimulatedCluster.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import io.coordination.peer.NoMajorityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which locks can be acquired, and when, while voters or holders are down and after they have returned. */
@Tag("integration")
class PeerAvailabilityTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");

    /**
     * How long a voter reserves a granted lease for its holder. It is also the quarantine: the time for which a voter
     * does not vote after losing its state.
     */
    private static final long EXCLUSION_NANOS = LEASE.toNanos() * 1_021 / 1_000;

    private static final long RETRY_NANOS = 200 * NANOS_PER_MILLI;

    @ParameterizedTest
    @CsvSource({"3, 1", "5, 1", "5, 2"})
    void freeLockNeedsNoExtraMessagesWhileMinorityIsDown(int voters, int crashedVoters) {
        SimulatedCluster cluster = SimulatedCluster.of(voters, 2);
        for (int i = 1; i <= crashedVoters; i++) {
            cluster.crash(voter(i));
        }
        TrackedAcquisition request = cluster.acquire(worker(1), SEAT);
        assertThat(request.messageDelays()).isEqualTo(2);
        assertThat(cluster.sent()).isEqualTo(Map.of("Ask", voters, "Grant", voters - crashedVoters));
        cluster.resetCounts();
        cluster.advance(LEASE.toNanos() / 4);
        assertThat(cluster.messageCount())
                .as("the holder does not retry the unresponsive voters")
                .isZero();
        cluster.advance(LEASE.toNanos() / 5);
        assertThat(cluster.sent()).as("a renewal").isEqualTo(Map.of("Ask", voters, "Grant", voters - crashedVoters));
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
    void splitVoteIsResolvedWithinFourMessageDelays() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 0);
        cluster.crash(voter(3));
        List<TrackedAcquisition> requests = cluster.requestAll(List.of(voter(1), voter(2)), SEAT);
        assertThat(cluster.advanceUntil(
                        () -> requests.stream().anyMatch(TrackedAcquisition::isGranted), LEASE.toNanos()))
                .isLessThanOrEqualTo(4 * DELAY_NANOS);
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
        cluster.advance(4 * 800 * NANOS_PER_MILLI);
        assertThat(cluster.sentBy(worker(2))).isEqualTo(4 * 3);
    }

    @Test
    void lockOfCrashedHolderIsGrantedAfterLeaseExpires() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 2);
        cluster.acquire(worker(1), SEAT);
        cluster.advance(LEASE.toNanos());
        TrackedAcquisition next = cluster.request(worker(2), SEAT);
        cluster.advance(NANOS_PER_MILLI);
        cluster.crash(worker(1));
        long elapsed = cluster.advanceUntil(next::isGranted, 3 * LEASE.toNanos());
        assertThat(elapsed).isBetween(EXCLUSION_NANOS - LEASE.toNanos() * 11 / 30, EXCLUSION_NANOS + 2 * DELAY_NANOS);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1_000, 5_000, 20_000})
    void acquireWithoutMajorityFailsAndListsMissingVoters(long waitMillis) {
        SimulatedCluster cluster = SimulatedCluster.of(3, 1);
        cluster.crash(voter(2));
        cluster.crash(voter(3));
        TrackedAcquisition request =
                cluster.request(worker(1), SEAT, LONG_WAIT.withWaitAtMost(Duration.ofMillis(waitMillis)));
        long elapsed = cluster.advanceUntil(request::isRefused, 2 * LEASE.toNanos() + waitMillis * NANOS_PER_MILLI);
        // A single attempt waits for the voters' responses, but no longer than four retry intervals.
        assertThat(elapsed).isEqualTo(waitMillis == 0 ? 4 * RETRY_NANOS : waitMillis * NANOS_PER_MILLI);
        assertThat(request.refusal())
                .isInstanceOfSatisfying(
                        LockNotAcquiredException.class,
                        refused -> assertThat(refused.reason())
                                .isEqualTo(LockNotAcquiredException.Reason.STORE_UNAVAILABLE))
                .hasCauseInstanceOf(NoMajorityException.class)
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
        assertThat(cluster.advanceUntil(request::isRefused, LEASE.toNanos())).isEqualTo(waitMillis * NANOS_PER_MILLI);
        assertThat(request.refusal())
                .isInstanceOfSatisfying(
                        LockNotAcquiredException.class,
                        refused -> assertThat(refused.reason())
                                .isEqualTo(LockNotAcquiredException.Reason.STORE_UNAVAILABLE))
                .hasMessageContaining("the request to the store failed");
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
            cluster.advance(outage * 777 * NANOS_PER_MILLI);
            cluster.restoreLinks();
            assertThat(cluster.advanceUntil(request::isGranted, LEASE.toNanos()))
                    .isLessThanOrEqualTo(4 * RETRY_NANOS + 2 * DELAY_NANOS);
            request.lease().close();
            cluster.advance(4 * DELAY_NANOS);
            assertThat(cluster.acquire(worker(1), SEAT).messageDelays()).isEqualTo(2);
        }
    }

    /**
     * Crashed voters must wait until every lease that they may have granted has expired, because no other voter can
     * report those leases. They then accept only fencing tokens above their wall clock time, so an earlier waiter must
     * choose a higher token, which takes two more message delays.
     */
    @Test
    void waitersAreServedAfterAMajorityLeavesQuarantine() {
        for (long outage = 1; outage <= 40; outage++) {
            SimulatedCluster cluster = SimulatedCluster.of(3, 1);
            cluster.crash(voter(2));
            cluster.crash(voter(3));
            TrackedAcquisition request = cluster.request(worker(1), SEAT);
            cluster.advance(outage * 777 * NANOS_PER_MILLI);
            cluster.start(voter(2), 0);
            cluster.start(voter(3), 0);
            assertThat(cluster.advanceUntil(request::isGranted, 3 * LEASE.toNanos()))
                    .isBetween(EXCLUSION_NANOS, EXCLUSION_NANOS + 4 * RETRY_NANOS + 4 * DELAY_NANOS);
            request.lease().close();
            cluster.advance(4 * DELAY_NANOS);
            assertThat(cluster.acquire(worker(1), SEAT).messageDelays()).isEqualTo(2);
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
            cluster.advance(1_003 * NANOS_PER_MILLI);
            cluster.crash(voter);
            cluster.advance(downMillis * NANOS_PER_MILLI);
            cluster.start(voter, 0);
            assertThat(cluster.advanceUntil(() -> cluster.isReady(voter), LEASE.toNanos()))
                    .as("time to read the state of the other voters")
                    .isEqualTo(2 * DELAY_NANOS);
        }
        cluster.advance(1_000 * NANOS_PER_MILLI);
        assertThat(loop.acquisitionCount()).isGreaterThan(100);
        assertThat(loop.maxWait()).as("between two acquisitions").isLessThanOrEqualTo(2 * DELAY_NANOS);
        assertThat(held.losses()).isEmpty();
        assertThat(held.lease().state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void suspendedMachineHasLostItsLeasesOnResume() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 2);
        TrackedAcquisition held = cluster.acquire(worker(1), SEAT);
        TrackedAcquisition next = cluster.request(worker(2), SEAT);
        cluster.process(worker(1)).machine.pause();
        long elapsed = cluster.advanceUntil(next::isGranted, 3 * LEASE.toNanos());
        assertThat(elapsed).isLessThanOrEqualTo(EXCLUSION_NANOS + 2 * DELAY_NANOS);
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
        long suspensionNanos = 3_000 * NANOS_PER_MILLI;
        cluster.process(voter(1)).machine.pause();
        cluster.advance(suspensionNanos);
        cluster.process(voter(1)).machine.resume(suspensionNanos);
        cluster.crash(voter(2));
        TrackedAcquisition request = cluster.request(worker(1), SEAT);
        cluster.advance(2 * DELAY_NANOS);
        assertThat(cluster.isReady(voter(1))).isFalse();
        assertThat(request.isGranted())
                .as("served by the remaining voter alone")
                .isFalse();
        long elapsed = cluster.advanceUntil(() -> cluster.isReady(voter(1)), 2 * LEASE.toNanos());
        assertThat(elapsed).isBetween(EXCLUSION_NANOS - 2 * DELAY_NANOS, EXCLUSION_NANOS);
        assertThat(cluster.advanceUntil(request::isGranted, LEASE.toNanos()))
                .isLessThanOrEqualTo(4 * RETRY_NANOS + 2 * DELAY_NANOS);
    }
}
