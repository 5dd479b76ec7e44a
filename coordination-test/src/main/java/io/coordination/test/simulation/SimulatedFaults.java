package io.coordination.test.simulation;

import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Injects random faults into a simulation run. */
final class SimulatedFaults {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long RECENT_WINDOW_NANOS = 3 * SimulatedNodes.GRANT_DURATION_NANOS;

    private final EventQueue eventQueue;
    private final SplittableRandom random;
    private final SimulationSettings settings;
    private final SimulatedNetwork network;
    private final SimulatedNodes nodes;
    private final HistoryChecker checker;
    private boolean ended;

    SimulatedFaults(
            EventQueue eventQueue,
            SplittableRandom random,
            SimulationSettings settings,
            SimulatedNetwork network,
            SimulatedNodes nodes,
            HistoryChecker checker) {
        this.eventQueue = eventQueue;
        this.random = random;
        this.settings = settings;
        this.network = network;
        this.nodes = nodes;
        this.checker = checker;
    }

    void begin() {
        eventQueue.schedule(random.nextInt(1_000) * NANOS_PER_MILLI, this::scheduleFaults);
    }

    void end() {
        ended = true;
        network.heal();
        nodes.heal();
    }

    private void scheduleFaults() {
        if (ended) {
            return;
        }
        for (int i = 0; i < settings.faultsPerGrant(); i++) {
            eventQueue.schedule(random.nextLong(SimulatedNodes.GRANT_DURATION_NANOS), this::injectFault);
        }
        eventQueue.schedule(SimulatedNodes.GRANT_DURATION_NANOS, this::scheduleFaults);
    }

    private void injectFault() {
        if (ended) {
            return;
        }
        String node = nodes.randomNode();
        SimulatedProcess process = nodes.newestProcesses.get(node);
        if (settings.rollouts() && random.nextInt(3) == 0) {
            nodes.rollOut();
            return;
        }
        switch (random.nextInt(9)) {
            case 0, 1 -> crash(node, process);
            case 8 -> startDuplicateProcess(node, process);
            case 2 -> pause(process, false);
            case 3 -> pause(process, true);
            case 4 -> cutOneWay(node, nodes.randomNode());
            case 5 -> isolate(node);
            case 6 -> stepWallClock(process);
            default -> slowDownLink(node);
        }
    }

    private void crash(String node, @Nullable SimulatedProcess process) {
        if (process == null || !process.machine.isRunning()) {
            return;
        }
        checker.count("crashes");
        checker.log("%s crashes", process);
        nodes.kill(process);
        nodes.newestProcesses.remove(node);
        maybeLoseDataDirectory(node);
        eventQueue.schedule(random.nextLong(2 * SimulatedNodes.GRANT_DURATION_NANOS), () -> {
            if (!nodes.newestProcesses.containsKey(node)) {
                nodes.start(node);
            }
        });
    }

    /** Decides whether the data directory survives a crash. */
    private void maybeLoseDataDirectory(String node) {
        if (settings.dataDirectories() && random.nextInt(4) == 0) {
            checker.count("data directories lost");
            nodes.disk(node).erase();
            checker.occurredFaults.tokenBoundsLost = true;
        }
    }

    /**
     * Starts a second process with the same node id. This is legal for a worker, whose processes are different lease
     * owners, but not for a voter.
     */
    private void startDuplicateProcess(String node, @Nullable SimulatedProcess process) {
        boolean injected =
                settings.isInjected(Exemption.TWO_LIVE_PROCESSES) || settings.isInjected(Exemption.FRESH_WITH_SURVIVOR);
        if (process == null
                || nodes.olderProcesses.containsKey(node)
                || !injected && process.group.voters().contains(node)) {
            return;
        }
        checker.count("started twice");
        checker.occurredFaults.duplicateVoterProcess |= process.group.voters().contains(node);
        checker.log("%s keeps running while another process with its node id starts", process);
        nodes.olderProcesses.put(node, process);
        nodes.start(node);
        eventQueue.schedule(
                SimulatedNodes.GRANT_DURATION_NANOS + random.nextLong(4 * SimulatedNodes.GRANT_DURATION_NANOS), () -> {
                    if (nodes.olderProcesses.remove(node, process)) {
                        checker.log("%s ends", process);
                        nodes.kill(process);
                    }
                });
    }

    private void pause(@Nullable SimulatedProcess process, boolean suspended) {
        if (process == null || !process.machine.isRunning()) {
            return;
        }
        if (suspended && process.machine.wasSetBack(RECENT_WINDOW_NANOS) && !tryRecordBothClockFaults()) {
            return;
        }
        long durationNanos =
                random.nextLong(SimulatedNodes.GRANT_DURATION_NANOS + SimulatedNodes.GRANT_DURATION_NANOS / 2);
        checker.count(suspended ? "suspensions" : "pauses");
        checker.log("%s is %s for %s ms", process, suspended ? "suspended" : "paused", durationNanos / NANOS_PER_MILLI);
        process.machine.pause();
        eventQueue.schedule(durationNanos, () -> {
            if (!process.machine.isRunning() && nodes.newestProcesses.get(process.id.nodeId()) == process) {
                checker.log("%s resumes", process);
                process.machine.resume(suspended ? durationNanos : 0);
            }
        });
    }

    private void cutOneWay(String from, String to) {
        checker.count("one-way cuts");
        checker.log("%s cannot reach %s", from, to);
        network.cut(from, to);
        eventQueue.schedule(random.nextLong(3 * SimulatedNodes.GRANT_DURATION_NANOS), () -> network.restore(from, to));
    }

    private void isolate(String node) {
        checker.count("isolations");
        checker.log("%s is isolated", node);
        for (String other : nodes.nodeIds) {
            network.cut(node, other);
            network.cut(other, node);
        }
        eventQueue.schedule(random.nextLong(3 * SimulatedNodes.GRANT_DURATION_NANOS), () -> {
            for (String other : nodes.nodeIds) {
                network.restore(node, other);
                network.restore(other, node);
            }
        });
    }

    private void stepWallClock(@Nullable SimulatedProcess process) {
        boolean isClockStopped = process != null
                && (!process.machine.isRunning() || process.machine.wasClockStopped(RECENT_WINDOW_NANOS));
        if (process != null && (!isClockStopped || tryRecordBothClockFaults())) {
            checker.count("clock steps");
            process.machine.setWallOffset(nodes.randomWallClockOffset());
        }
    }

    private boolean tryRecordBothClockFaults() {
        boolean injected = settings.isInjected(Exemption.BOTH_CLOCKS_LIE);
        checker.occurredFaults.clockSetBackAndStopped |= injected;
        return injected;
    }

    private void slowDownLink(String node) {
        checker.count("slow links");
        String other = nodes.randomNode();
        network.setDelayFactor(node, other, 20);
        eventQueue.schedule(
                random.nextLong(2 * SimulatedNodes.GRANT_DURATION_NANOS), () -> network.setDelayFactor(node, other, 1));
    }
}
