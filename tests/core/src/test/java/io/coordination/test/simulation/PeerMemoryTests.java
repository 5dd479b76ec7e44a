package io.coordination.test.simulation;

import static io.coordination.test.simulation.SimulatedCluster.CLOCK_DIFFERENCE;
import static io.coordination.test.simulation.SimulatedCluster.LEASE;
import static io.coordination.test.simulation.SimulatedCluster.NANOS_PER_MILLI;
import static io.coordination.test.simulation.SimulatedCluster.voter;
import static io.coordination.test.simulation.SimulatedCluster.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.Resource;
import io.coordination.peer.PeerInternals;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that instances and voters eventually discard the state that they keep for each resource. */
@Tag("integration")
class PeerMemoryTests {

    /** A voter retains an unused record for at least this long, and at most twice as long. */
    private static final long RETENTION_NANOS = 2 * CLOCK_DIFFERENCE.toNanos();

    /** Uses a process that is also a voter, which saves a third of the messages. Messages have no delay. */
    @Test
    void resourcesUsedOnceLeaveNoState() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 0);
        cluster.disableDelay();
        int resourceCount = 20_000;
        int[] served = {0};
        int maxRecords = 0;
        for (int index = 0; index < resourceCount; index++) {
            cluster.process(voter(1))
                    .locks
                    .acquireAsync(Resource.of("once", Integer.toString(index)), SimulatedCluster.LONG_WAIT)
                    .thenAccept(lease -> {
                        lease.close();
                        served[0]++;
                    });
            cluster.deliverAll();
            cluster.advance(NANOS_PER_MILLI);
            maxRecords =
                    Math.max(maxRecords, cluster.process(voter(2)).leaseStore.records());
        }
        assertThat(served[0]).isEqualTo(resourceCount);
        assertThat(maxRecords)
                .as("records of a voter, with one new name per millisecond")
                .isBetween((int) (RETENTION_NANOS / NANOS_PER_MILLI), (int) (2 * RETENTION_NANOS / NANOS_PER_MILLI));
        cluster.advance(2 * RETENTION_NANOS);
        assertNoStateRemains(cluster);
    }

    @Test
    void abandonedWaitsLeaveNoState() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 20);
        List<Resource> seats = List.of(Resource.of("seat", "1"), Resource.of("seat", "2"), Resource.of("seat", "3"));
        for (Resource seat : seats) {
            TrackedAcquisition holder = cluster.acquire(worker(1), seat);
            for (int i = 2; i <= 20; i++) {
                cluster.request(
                        worker(i), seat, SimulatedCluster.LONG_WAIT.withWaitAtMost(LEASE.multipliedBy(1 + i % 3)));
            }
            cluster.schedule(LEASE.toNanos() * 5, () -> holder.lease().close());
            cluster.advance(NANOS_PER_MILLI * 100);
            assertThat(PeerInternals.waiterCount(cluster.process(voter(1)).leaseStore, seat))
                    .isEqualTo(19);
        }
        cluster.advance(LEASE.toNanos() * 6 + 2 * RETENTION_NANOS);
        assertNoStateRemains(cluster);
    }

    /** Also covers processes that crash while waiting, whose queue entries expire. */
    @Test
    void crashedProcessesLeaveNoState() {
        SimulatedCluster cluster = SimulatedCluster.of(3, 10);
        Resource seat = Resource.named("seat");
        cluster.acquire(worker(1), seat);
        for (int i = 2; i <= 10; i++) {
            cluster.request(worker(i), seat);
        }
        cluster.advance(NANOS_PER_MILLI * 500);
        for (int i = 1; i <= 10; i++) {
            cluster.crash(worker(i));
        }
        cluster.advance(LEASE.toNanos() * 3 + 2 * RETENTION_NANOS);
        assertNoStateRemains(cluster);
    }

    private static void assertNoStateRemains(SimulatedCluster cluster) {
        for (SimulatedProcess process : cluster.processes()) {
            assertThat(process.locks.locks()).as("locks of %s", process).isEmpty();
            assertThat(process.leaseStore.claims()).as("claims of %s", process).isZero();
            assertThat(process.leaseStore.records())
                    .as("records of %s", process)
                    .isZero();
        }
    }
}
