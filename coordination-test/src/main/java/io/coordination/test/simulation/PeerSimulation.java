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

    private static final long MILLIS = 1_000_000;
    private static final long GRANT = SimulatedNodes.GRANT_NANOS;
    private static final long FAULT_PHASE_NANOS = 40 * GRANT;

    /** Enough time to serve all waiters in turn, after the leases of dead processes have expired. */
    private static final long RECOVERY_PHASE_NANOS = 60 * GRANT;

    /** Voters retain unused records for up to four times the clock difference after the lease has expired. */
    private static final long DRAIN_PHASE_NANOS = 4 * GRANT;

    private static final List<Resource> RESOURCES = List.of(Resource.named("report"), Resource.of("seat", "1"));

    private final SplittableRandom random;
    private final EventQueue eventQueue = new EventQueue();
    private final SimulatedNetwork network;
    private final HistoryChecker checker;
    private final SimulatedNodes nodes;
    private final SimulatedFaults faults;
    private boolean healed;
    private int unserved;

    /**
     * Creates a simulation.
     *
     * @param seed determines the entire run
     * @param traced whether to record a {@link #trace}
     */
    public PeerSimulation(long seed, boolean traced) {
        this.random = new SplittableRandom(seed);
        SimulationSetting setting = SimulationSetting.draw(random);
        this.checker = new HistoryChecker(eventQueue, traced);
        checker.occurredFaults.fresh = setting.fresh();
        checker.log("%s", setting);
        this.network = new SimulatedNetwork(
                eventQueue, random.split(), setting.loss(), setting.duplication(), MILLIS * setting.delayMillis());
        this.nodes =
                new SimulatedNodes(eventQueue, random.split(), setting, network, checker, this::scheduleNextRequest);
        this.faults = new SimulatedFaults(eventQueue, random.split(), setting, network, nodes, checker);
    }

    /**
     * Runs the simulation to its end. Throws a {@link SimulationViolation} at the first event that violates an
     * invariant.
     */
    public void run() {
        nodes.names.forEach(nodes::start);
        faults.begin();
        runUntil(FAULT_PHASE_NANOS);
        heal();
        checker.finish();
    }

    /** {@return the number of occurrences of each kind of event} */
    public Map<String, Integer> counts() {
        checker.counts.put("messages", (int) network.messages());
        checker.counts.put("simulated seconds", (int) (eventQueue.now() / (1_000 * MILLIS)));
        return checker.counts;
    }

    /** {@return a textual trace of the events; empty unless tracing was enabled} */
    public String trace() {
        return checker.trace();
    }

    // ---- phases

    private void runUntil(long end) {
        while (eventQueue.next(end)) {
            checker.check();
        }
    }

    private void heal() {
        healed = true;
        checker.log("the faults stop");
        faults.end();
        for (SimulatedProcess process : List.copyOf(nodes.running.values())) {
            for (Resource resource : RESOURCES) {
                unserved++;
                serveOnce(process, resource);
            }
        }
        long end = eventQueue.now() + RECOVERY_PHASE_NANOS;
        while (unserved > 0 && eventQueue.next(end)) {
            checker.check();
        }
        if (unserved > 0) {
            throw new SimulationViolation(unserved + " waiters were not served within " + RECOVERY_PHASE_NANOS / GRANT
                    + " lease lengths after the faults had stopped");
        }
        runUntil(eventQueue.now() + DRAIN_PHASE_NANOS);
        nodes.running.values().forEach(PeerSimulation::requireNoLeftoverState);
    }

    private static void requireNoLeftoverState(SimulatedProcess process) {
        if (!process.locks.locks().isEmpty() || process.member.claims() > 0 || process.member.records() > 0) {
            throw new SimulationViolation(process + " has leftover state: " + process.locks.locks() + ", "
                    + process.member.claims() + " claims, " + process.member.records() + " records");
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failure in the stage is recorded, and thrown by the next check
    private void serveOnce(SimulatedProcess process, Resource resource) {
        LockOptions longWait = LockOptions.defaults()
                .withLease(Duration.ofNanos(GRANT))
                .withWaitAtMost(Duration.ofNanos(2 * RECOVERY_PHASE_NANOS));
        long requestedAt = eventQueue.now();
        process.locks.acquireAsync(resource, longWait).whenComplete((lease, refused) -> {
            if (lease == null) {
                checker.recordViolation(process + " was refused after the faults had stopped: " + refused);
                return;
            }
            unserved--;
            checker.granted(process, lease, requestedAt);
            eventQueue.schedule(5 * MILLIS, () -> process.machine.execute(() -> checker.close(lease)));
        });
    }

    // ---- workload

    private void scheduleNextRequest(SimulatedProcess process) {
        if (healed) {
            return;
        }
        eventQueue.schedule(random.nextInt(3_000) * MILLIS, () -> process.machine.execute(() -> requestLock(process)));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failure in the stage is recorded, and thrown by the next check
    private void requestLock(SimulatedProcess process) {
        if (healed) {
            return;
        }
        Resource resource = RESOURCES.get(random.nextInt(RESOURCES.size()));
        LockOptions options = LockOptions.defaults()
                .withLease(Duration.ofNanos(GRANT + random.nextInt(2) * GRANT))
                .withWaitAtMost(Duration.ofMillis(random.nextInt(4) == 0 ? 0 : random.nextInt(20_000)));
        checker.log("%s requests %s", process, resource);
        long requestedAt = eventQueue.now();
        checker.startedWaiting(process, resource);
        process.locks.acquireAsync(resource, options).whenComplete((lease, refused) -> {
            checker.stoppedWaiting(process);
            if (lease == null) {
                checker.count("refused");
                checker.log("%s is refused %s: %s", process, resource, refused.getMessage());
                scheduleNextRequest(process);
            } else {
                checker.granted(process, lease, requestedAt);
                long work = random.nextInt(6) == 0 ? random.nextInt(6_000) : random.nextInt(300);
                // One of the writes may come long after the lease has ended.
                for (int i = 0; i < 2; i++) {
                    eventQueue.schedule(
                            random.nextLong(2 * work + 1) * MILLIS,
                            () -> process.machine.execute(() -> checker.write(lease)));
                }
                eventQueue.schedule(
                        work * MILLIS,
                        () -> process.machine.execute(() -> {
                            checker.log("%s releases %s", process, lease);
                            lease.close();
                            scheduleNextRequest(process);
                        }));
            }
        });
    }
}
