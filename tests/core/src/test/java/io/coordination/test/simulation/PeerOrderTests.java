package io.coordination.test.simulation;

import static io.coordination.test.simulation.SimulatedCluster.DELAY_NANOS;
import static io.coordination.test.simulation.SimulatedCluster.LEASE;
import static io.coordination.test.simulation.SimulatedCluster.NANOS_PER_MILLI;
import static io.coordination.test.simulation.SimulatedCluster.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Seeds;
import io.coordination.lock.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the order in which processes that wait for one resource are served. */
@Tag("integration")
class PeerOrderTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");
    private static final int PROCESSES = 8;

    /**
     * A request that reached the voters before another request was sent is served first, unless the other sender's
     * clock is behind by more than the time between them. Each seed runs five rounds of eight processes that acquire
     * and release the lock.
     */
    @ParameterizedTest
    @CsvSource({"0, false", "50, true", "500, true"})
    void requestsAreReorderedOnlyWithinClockSkew(int clockSkewMillis, boolean expectsReordering) {
        int served = 0;
        int outOfOrder = 0;
        long maxOvertakeNanos = 0;
        int seeds = Seeds.outOf(40);
        for (long seed = 0; seed < seeds; seed++) {
            List<TrackedAcquisition> acquisitions = runRandomRequests(new SplittableRandom(seed), clockSkewMillis);
            served += acquisitions.size();
            for (TrackedAcquisition first : acquisitions) {
                long arrivedAt = first.requestedAt + DELAY_NANOS;
                for (TrackedAcquisition second : acquisitions) {
                    if (arrivedAt < second.requestedAt && second.completedAt() < first.completedAt()) {
                        outOfOrder++;
                        maxOvertakeNanos = Math.max(maxOvertakeNanos, second.requestedAt - arrivedAt);
                    }
                }
            }
        }
        System.out.println("clocks within " + clockSkewMillis + " ms: " + served + " served, " + outOfOrder
                + " pairs out of order, overtaken by " + maxOvertakeNanos / NANOS_PER_MILLI + " ms at most");
        assertThat(served).isEqualTo(seeds * 5 * PROCESSES);
        assertThat(outOfOrder > 0)
                .as("requests are overtaken only if clocks differ")
                .isEqualTo(expectsReordering);
        assertThat(maxOvertakeNanos)
                .as("how much later the overtaking request was sent")
                .isLessThanOrEqualTo(clockSkewMillis * NANOS_PER_MILLI);
    }

    private static List<TrackedAcquisition> runRandomRequests(SplittableRandom random, int clockSkewMillis) {
        SimulatedCluster cluster = new SimulatedCluster(3);
        for (int i = 1; i <= 3; i++) {
            cluster.start(SimulatedCluster.voter(i), random.nextInt(clockSkewMillis + 1));
        }
        for (int i = 1; i <= PROCESSES; i++) {
            cluster.start(worker(i), random.nextInt(clockSkewMillis + 1));
        }
        cluster.awaitRecovery();
        List<TrackedAcquisition> acquisitions = new ArrayList<>();
        for (int i = 1; i <= PROCESSES; i++) {
            requestRepeatedly(cluster, worker(i), 5, random.split(), acquisitions);
        }
        cluster.advanceUntil(
                () -> acquisitions.size() == 5 * PROCESSES
                        && acquisitions.stream().allMatch(TrackedAcquisition::isGranted),
                30 * LEASE.toNanos());
        return acquisitions;
    }

    /** Requests the lock after a random delay, holds it for a random time, and repeats. */
    private static void requestRepeatedly(
            SimulatedCluster cluster,
            String node,
            int times,
            SplittableRandom random,
            List<TrackedAcquisition> acquisitions) {
        if (times > 0) {
            cluster.schedule(random.nextLong(800 * NANOS_PER_MILLI), () -> {
                TrackedAcquisition acquisition = cluster.request(node, SEAT);
                acquisitions.add(acquisition);
                hold(
                        cluster,
                        acquisition,
                        random.nextLong(120 * NANOS_PER_MILLI),
                        () -> requestRepeatedly(cluster, node, times - 1, random, acquisitions));
            });
        }
    }

    private static void hold(
            SimulatedCluster cluster, TrackedAcquisition acquisition, long nanos, Runnable afterRelease) {
        cluster.schedule(NANOS_PER_MILLI, () -> {
            if (!acquisition.isGranted()) {
                hold(cluster, acquisition, nanos, afterRelease);
            } else {
                cluster.schedule(nanos, () -> {
                    acquisition.lease().close();
                    afterRelease.run();
                });
            }
        });
    }

    @Test
    void waiterThatMissesThreeKeepAlivesLosesQueuePosition() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 3);
        WaiterScenario scenario = new WaiterScenario(cluster);
        cluster.advance(LEASE.toNanos());
        assertThat(scenario.holder.handOverTo(scenario.next, cluster)).isEqualTo(2);

        cluster.process(worker(2)).machine.resume(0);
        cluster.advance(1_000 * NANOS_PER_MILLI);
        assertThat(scenario.paused.isGranted()).isFalse();
        assertThat(scenario.next.handOverTo(scenario.paused, cluster)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5, 6})
    void brieflyPausedWaiterKeepsQueuePosition(int tenthsOfLease) {
        SimulatedCluster cluster = SimulatedCluster.of(3, 3);
        WaiterScenario scenario = new WaiterScenario(cluster);
        cluster.advance(LEASE.toNanos() * tenthsOfLease / 10);
        scenario.holder.lease().close();
        cluster.advance(100 * NANOS_PER_MILLI);
        assertThat(scenario.next.isGranted())
                .as("the lease is reserved for the paused waiter")
                .isFalse();
        cluster.process(worker(2)).machine.resume(0);
        cluster.advance(100 * NANOS_PER_MILLI);
        assertThat(scenario.paused.isGranted()).isTrue();
        assertThat(scenario.paused.handOverTo(scenario.next, cluster)).isEqualTo(2);
    }

    /** One holder, one waiter that is paused, and a second waiter behind it. */
    private static final class WaiterScenario {

        final TrackedAcquisition holder;
        final TrackedAcquisition paused;
        final TrackedAcquisition next;

        WaiterScenario(SimulatedCluster cluster) {
            holder = cluster.acquire(worker(1), SEAT);
            paused = cluster.request(worker(2), SEAT);
            cluster.advance(NANOS_PER_MILLI);
            next = cluster.request(worker(3), SEAT);
            cluster.advance(1_000 * NANOS_PER_MILLI);
            cluster.process(worker(2)).machine.pause();
        }
    }
}
