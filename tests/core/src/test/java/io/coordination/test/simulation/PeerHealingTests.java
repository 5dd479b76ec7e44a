package io.coordination.test.simulation;

import static io.coordination.test.simulation.SimulatedCluster.DELAY_NANOS;
import static io.coordination.test.simulation.SimulatedCluster.LEASE;
import static io.coordination.test.simulation.SimulatedCluster.NANOS_PER_MILLI;
import static io.coordination.test.simulation.SimulatedCluster.voter;
import static io.coordination.test.simulation.SimulatedCluster.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Seeds;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies that once faults of all kinds have stopped, every waiter is served within a known time bound. */
@Tag("integration")
class PeerHealingTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");
    private static final long HOLD_NANOS = 50 * NANOS_PER_MILLI;
    private static final int SEEDS = Seeds.outOf(60);

    /**
     * Returns the time bound. Dead waiters can still be granted the lock until they have been unresponsive for one
     * lease duration. The last such grant expires 1.021 lease durations later, by which time every voter has rejoined.
     * Each live waiter then gets the lock in turn, and a missing response is requested again within four retry
     * intervals.
     */
    private static long timeBoundNanos(int processes) {
        return LEASE.toNanos() * 2_021 / 1_000 + 800 * NANOS_PER_MILLI + processes * (HOLD_NANOS + 4 * DELAY_NANOS);
    }

    private final List<String> nodes = new ArrayList<>();
    private int crashCount;

    @Test
    void allWaitersAreServedInBoundedTimeAfterFaultsStop() {
        double maxFractionOfBound = 0;
        long maxElapsed = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            SimulatedCluster cluster = createCluster(random);
            boolean[] faultsActive = {true};
            nodes.forEach(node -> requestRepeatedly(cluster, node, random, faultsActive));
            injectFaults(cluster, random, faultsActive);
            cluster.advance(4 * LEASE.toNanos() + random.nextLong(LEASE.toNanos()));
            faultsActive[0] = false;
            long elapsed = healAndMeasure(cluster, random, seed);
            maxElapsed = Math.max(maxElapsed, elapsed);
            maxFractionOfBound = Math.max(maxFractionOfBound, (double) elapsed / timeBoundNanos(nodes.size()));
        }
        System.out.printf(
                "healed: %d walks, %d crashes, all served within %.2f lease durations, %.0f %% of the bound%n",
                SEEDS, crashCount, (double) maxElapsed / LEASE.toNanos(), 100 * maxFractionOfBound);
        assertThat(maxFractionOfBound)
                .as("elapsed time as a fraction of the time bound")
                .isLessThanOrEqualTo(1);
        assertThat(maxElapsed).as("some waiters were delayed by dead processes").isGreaterThan(LEASE.toNanos());
        assertThat(crashCount).isGreaterThan(3 * SEEDS);
    }

    private long healAndMeasure(SimulatedCluster cluster, SplittableRandom random, long seed) {
        cluster.restoreLinks();
        for (String node : nodes) {
            if (!cluster.isRunning(node)) {
                cluster.start(node, random.nextInt(500));
            } else if (!cluster.process(node).machine.isRunning()) {
                cluster.process(node).machine.resume(0);
            }
        }
        List<TrackedAcquisition> requests = cluster.requestAll(nodes, SEAT);
        requests.forEach(request -> holdAndClose(cluster, request));
        try {
            return cluster.advanceUntil(
                    () -> requests.stream().allMatch(TrackedAcquisition::isGranted), 20 * LEASE.toNanos());
        } catch (AssertionError timeout) {
            throw new AssertionError("seed " + seed + ": " + timeout.getMessage(), timeout);
        }
    }

    private SimulatedCluster createCluster(SplittableRandom random) {
        int voters = random.nextInt(3) == 0 ? 5 : 3;
        nodes.clear();
        for (int i = 1; i <= voters; i++) {
            nodes.add(voter(i));
        }
        for (int i = 1; i <= 2 + random.nextInt(4); i++) {
            nodes.add(worker(i));
        }
        SimulatedCluster cluster = new SimulatedCluster(voters);
        nodes.forEach(node -> cluster.start(node, random.nextInt(500)));
        cluster.awaitRecovery();
        return cluster;
    }

    /** Repeatedly requests, holds and releases the lock while faults are active. */
    private void requestRepeatedly(
            SimulatedCluster cluster, String node, SplittableRandom random, boolean[] faultsActive) {
        if (faultsActive[0]) {
            if (cluster.isRunning(node) && cluster.process(node).machine.isRunning()) {
                holdAndClose(
                        cluster,
                        cluster.request(
                                node,
                                SEAT,
                                SimulatedCluster.LONG_WAIT.withWaitAtMost(Duration.ofSeconds(1 + random.nextInt(20)))));
            }
            cluster.schedule(
                    random.nextLong(LEASE.toNanos()), () -> requestRepeatedly(cluster, node, random, faultsActive));
        }
    }

    /** Holds the lock briefly once it is granted, and releases it when the process is able to act. */
    private static void holdAndClose(SimulatedCluster cluster, TrackedAcquisition request) {
        cluster.schedule(5 * NANOS_PER_MILLI, () -> {
            if (request.isGranted()) {
                cluster.schedule(
                        HOLD_NANOS - 5 * NANOS_PER_MILLI,
                        () -> request.process.machine.execute(
                                () -> request.lease().close()));
            } else if (!request.isRefused()) {
                holdAndClose(cluster, request);
            }
        });
    }

    private void injectFaults(SimulatedCluster cluster, SplittableRandom random, boolean[] faultsActive) {
        cluster.schedule(random.nextLong(LEASE.toNanos() / 3), () -> {
            if (!faultsActive[0]) {
                return;
            }
            String node = nodes.get(random.nextInt(nodes.size()));
            String other = nodes.get(random.nextInt(nodes.size()));
            boolean canAct =
                    cluster.isRunning(node) && cluster.process(node).machine.isRunning();
            switch (random.nextInt(4)) {
                case 0, 1 -> {
                    if (canAct) {
                        crashCount++;
                        cluster.crash(node);
                    } else if (!cluster.isRunning(node)) {
                        cluster.start(node, random.nextInt(500));
                    }
                }
                case 2 -> {
                    if (canAct) {
                        cluster.process(node).machine.pause();
                    } else if (cluster.isRunning(node)) {
                        cluster.process(node).machine.resume(0);
                    }
                }
                default -> {
                    if (random.nextBoolean()) {
                        cluster.cut(node, other);
                    } else {
                        cluster.restoreLinks();
                    }
                }
            }
            injectFaults(cluster, random, faultsActive);
        });
    }
}
