package io.coordination.test.simulation;

import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Runs lock managers on voters under all kinds of faults. The faults then stop, and all waiters must be served. The
 * seed determines the entire run. {@link Observed} checks each event.
 */
public final class PeerSimulation {

    private static final long MILLIS = 1_000_000;
    private static final long GRANT = SimulatedNodes.GRANT;
    private static final long FAULTY_TIME = 40 * GRANT;

    /** Enough time to serve all waiters in turn, after the leases of dead processes have expired. */
    private static final long HEALED_TIME = 60 * GRANT;

    /** Voters retain unused records for up to four times the clock difference after the lease has expired. */
    private static final long DRAINED_TIME = 4 * GRANT;

    private static final List<Resource> RESOURCES = List.of(Resource.named("report"), Resource.of("seat", "1"));

    private final SplittableRandom random;
    private final Agenda agenda = new Agenda();
    private final SimulatedNetwork network;
    private final Observed observed;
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
        this.observed = new Observed(agenda, traced);
        observed.happened.fresh = setting.fresh();
        observed.log("%s", setting);
        this.network = new SimulatedNetwork(
                agenda, random.split(), setting.loss(), setting.doubling(), MILLIS * setting.delayMillis());
        this.nodes = new SimulatedNodes(agenda, random.split(), setting, network, observed, this::think);
        this.faults = new SimulatedFaults(agenda, random.split(), setting, network, nodes, observed);
    }

    /**
     * Runs the simulation to its end. Throws a {@link SimulationViolation} at the first event that violates an
     * invariant.
     */
    public void run() {
        nodes.names.forEach(nodes::start);
        faults.begin();
        until(FAULTY_TIME);
        heal();
        observed.finish();
    }

    /** {@return the number of occurrences of each kind of event} */
    public Map<String, Integer> counts() {
        observed.counts.put("messages", (int) network.messages());
        observed.counts.put("simulated seconds", (int) (agenda.now() / (1_000 * MILLIS)));
        return observed.counts;
    }

    /** {@return a textual trace of the events; empty unless tracing was enabled} */
    public String trace() {
        return observed.trace();
    }

    // ---- phases

    private void until(long end) {
        while (agenda.next(end)) {
            observed.check();
        }
    }

    private void heal() {
        healed = true;
        observed.log("the faults stop");
        faults.end();
        for (SimulatedProcess process : List.copyOf(nodes.running.values())) {
            for (Resource resource : RESOURCES) {
                unserved++;
                serveOnce(process, resource);
            }
        }
        long end = agenda.now() + HEALED_TIME;
        while (unserved > 0 && agenda.next(end)) {
            observed.check();
        }
        if (unserved > 0) {
            throw new SimulationViolation(unserved + " waiters were not served within " + HEALED_TIME / GRANT + " lease lengths after the faults had stopped");
        }
        until(agenda.now() + DRAINED_TIME);
        nodes.running.values().forEach(PeerSimulation::requireNothingLeft);
    }

    private static void requireNothingLeft(SimulatedProcess process) {
        if (!process.locks.locks().isEmpty() || process.member.claims() > 0 || process.member.records() > 0) {
            throw new SimulationViolation(process + " has leftover state: " + process.locks.locks() + ", " + process.member.claims() + " claims, " + process.member.records() + " records");
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failure in the stage is recorded, and thrown by the next check
    private void serveOnce(SimulatedProcess process, Resource resource) {
        LockOptions patient = LockOptions.defaults()
                .withLease(Duration.ofNanos(GRANT))
                .withWaitAtMost(Duration.ofNanos(2 * HEALED_TIME));
        long asked = agenda.now();
        process.locks.acquireAsync(resource, patient).whenComplete((lease, refused) -> {
            if (lease == null) {
                observed.violated(process + " was refused after the faults had stopped: " + refused);
                return;
            }
            unserved--;
            observed.granted(process, lease, asked);
            agenda.in(5 * MILLIS, () -> process.machine.act(() -> observed.close(lease)));
        });
    }

    // ---- the work of the processes

    private void think(SimulatedProcess process) {
        if (healed) {
            return;
        }
        agenda.in(random.nextInt(3_000) * MILLIS, () -> process.machine.act(() -> want(process)));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failure in the stage is recorded, and thrown by the next check
    private void want(SimulatedProcess process) {
        if (healed) {
            return;
        }
        Resource resource = RESOURCES.get(random.nextInt(RESOURCES.size()));
        LockOptions options = LockOptions.defaults()
                .withLease(Duration.ofNanos(GRANT + random.nextInt(2) * GRANT))
                .withWaitAtMost(Duration.ofMillis(random.nextInt(4) == 0 ? 0 : random.nextInt(20_000)));
        observed.log("%s requests %s", process, resource);
        long asked = agenda.now();
        observed.waits(process, resource);
        process.locks.acquireAsync(resource, options).whenComplete((lease, refused) -> {
            observed.waitsNoMore(process);
            if (lease == null) {
                observed.count("refused");
                observed.log("%s is refused %s: %s", process, resource, refused.getMessage());
                think(process);
            } else {
                observed.granted(process, lease, asked);
                long work = random.nextInt(6) == 0 ? random.nextInt(6_000) : random.nextInt(300);
                // One of the writes may come long after the lease has ended.
                for (int i = 0; i < 2; i++) {
                    agenda.in(
                            random.nextLong(2 * work + 1) * MILLIS,
                            () -> process.machine.act(() -> observed.write(lease)));
                }
                agenda.in(
                        work * MILLIS,
                        () -> process.machine.act(() -> {
                            observed.log("%s releases %s", process, lease);
                            lease.close();
                            think(process);
                        }));
            }
        });
    }
}
