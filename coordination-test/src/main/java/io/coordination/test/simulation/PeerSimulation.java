package io.coordination.test.simulation;

import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A deterministic simulation of lock managers and voters under all kinds of faults. The faults then stop, and all
 * waiters must get their locks. The seed determines the entire run. {@link HistoryChecker} checks each event.
 */
public final class PeerSimulation {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long GRANT_NANOS = SimulatedNodes.GRANT_DURATION_NANOS;
    private static final long FAULT_PHASE_NANOS = 40 * GRANT_NANOS;

    /** Enough time to serve all waiters one after another, once the leases of dead processes have expired. */
    private static final long RECOVERY_PHASE_NANOS = 60 * GRANT_NANOS;

    /** Voters retain unused records for up to four times the clock difference after the lease has expired. */
    private static final long DRAIN_PHASE_NANOS = 4 * GRANT_NANOS;

    private static final List<Resource> RESOURCES = List.of(Resource.named("report"), Resource.of("seat", "1"));

    private final SplittableRandom random;
    private final EventQueue eventQueue = new EventQueue();
    private final SimulatedNetwork network;
    private final HistoryChecker checker;
    private final SimulatedNodes nodes;
    private final SimulatedFaults faults;
    private boolean healed;
    private int unservedWaiters;

    /**
     * Creates a simulation.
     *
     * @param seed determines the entire run
     * @param traced whether to record a {@link #trace}
     */
    public PeerSimulation(long seed, boolean traced) {
        this.random = new SplittableRandom(seed);
        SimulationSettings settings = SimulationSettings.random(random);
        this.checker = new HistoryChecker(eventQueue, traced);
        checker.occurredFaults.coldStartAllowed = settings.fresh();
        checker.log("%s", settings);
        this.network = new SimulatedNetwork(eventQueue, random.split(), settings);
        this.nodes =
                new SimulatedNodes(eventQueue, random.split(), settings, network, checker, this::scheduleNextRequest);
        this.faults = new SimulatedFaults(eventQueue, random.split(), settings, network, nodes, checker);
    }

    /**
     * Runs the simulation to its end. Throws a {@link SimulationViolation} at the first event that violates an
     * invariant.
     */
    public void run() {
        nodes.nodeIds.forEach(nodes::start);
        faults.begin();
        runUntil(FAULT_PHASE_NANOS);
        heal();
        checker.finish();
    }

    /** {@return the number of occurrences of each kind of event} */
    public Map<String, Integer> counts() {
        checker.counts.put("messages", (int) network.messageCount());
        checker.counts.put("simulated seconds", (int) (eventQueue.now() / (1_000 * NANOS_PER_MILLI)));
        return checker.counts;
    }

    /** {@return a textual trace of the events; empty unless tracing was enabled} */
    public String trace() {
        return checker.trace();
    }

    // ---- phases

    private void runUntil(long end) {
        while (eventQueue.runNext(end)) {
            checker.check();
        }
    }

    private void heal() {
        healed = true;
        checker.log("the faults stop");
        faults.end();
        for (SimulatedProcess process : List.copyOf(nodes.newestProcesses.values())) {
            for (Resource resource : RESOURCES) {
                unservedWaiters++;
                acquireAndRelease(process, resource);
            }
        }
        long end = eventQueue.now() + RECOVERY_PHASE_NANOS;
        while (unservedWaiters > 0 && eventQueue.runNext(end)) {
            checker.check();
        }
        if (unservedWaiters > 0) {
            throw new SimulationViolation(unservedWaiters + " waiters were not served within "
                    + RECOVERY_PHASE_NANOS / GRANT_NANOS + " lease lengths after the faults had stopped");
        }
        runUntil(eventQueue.now() + DRAIN_PHASE_NANOS);
        nodes.newestProcesses.values().forEach(PeerSimulation::requireNoLeftoverState);
    }

    private static void requireNoLeftoverState(SimulatedProcess process) {
        if (!process.locks.locks().isEmpty() || process.leaseStore.claims() > 0 || process.leaseStore.records() > 0) {
            throw new SimulationViolation(process + " has leftover state: " + process.locks.locks() + ", "
                    + process.leaseStore.claims() + " claims, " + process.leaseStore.records() + " records");
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failure in the stage is recorded, and thrown by the next check
    private void acquireAndRelease(SimulatedProcess process, Resource resource) {
        LockOptions longWait = LockOptions.defaults()
                .withLease(Duration.ofNanos(GRANT_NANOS))
                .withWaitAtMost(Duration.ofNanos(2 * RECOVERY_PHASE_NANOS));
        long requestedAt = eventQueue.now();
        process.locks.acquireAsync(resource, longWait).whenComplete((lease, failure) -> {
            if (lease == null) {
                checker.recordViolation(process + " was refused after the faults had stopped: " + failure);
                return;
            }
            unservedWaiters--;
            checker.onGranted(process, lease, requestedAt);
            eventQueue.schedule(5 * NANOS_PER_MILLI, () -> process.machine.execute(() -> checker.close(lease)));
        });
    }

    // ---- workload

    private void scheduleNextRequest(SimulatedProcess process) {
        if (healed) {
            return;
        }
        eventQueue.schedule(
                random.nextInt(3_000) * NANOS_PER_MILLI, () -> process.machine.execute(() -> requestLock(process)));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failure in the stage is recorded, and thrown by the next check
    private void requestLock(SimulatedProcess process) {
        if (healed) {
            return;
        }
        Resource resource = RESOURCES.get(random.nextInt(RESOURCES.size()));
        LockOptions options = LockOptions.defaults()
                .withLease(Duration.ofNanos(GRANT_NANOS + random.nextInt(2) * GRANT_NANOS))
                .withWaitAtMost(Duration.ofMillis(random.nextInt(4) == 0 ? 0 : random.nextInt(20_000)));
        checker.log("%s requests %s", process, resource);
        long requestedAt = eventQueue.now();
        checker.onWaitStarted(process, resource);
        process.locks.acquireAsync(resource, options).whenComplete((lease, failure) -> {
            checker.onWaitEnded(process);
            if (lease == null) {
                checker.count("refused");
                checker.log("%s is refused %s: %s", process, resource, failure.getMessage());
                scheduleNextRequest(process);
            } else {
                checker.onGranted(process, lease, requestedAt);
                long workMillis = random.nextInt(6) == 0 ? random.nextInt(6_000) : random.nextInt(300);
                // One of the writes may come long after the lease has ended.
                for (int i = 0; i < 2; i++) {
                    eventQueue.schedule(
                            random.nextLong(2 * workMillis + 1) * NANOS_PER_MILLI,
                            () -> process.machine.execute(() -> checker.write(lease)));
                }
                eventQueue.schedule(
                        workMillis * NANOS_PER_MILLI,
                        () -> process.machine.execute(() -> {
                            checker.log("%s releases %s", process, lease);
                            lease.close();
                            scheduleNextRequest(process);
                        }));
            }
        });
    }
}
