package io.coordination.test.simulation;

import io.coordination.ProcessId;
import io.coordination.channel.MalformedMessageException;
import io.coordination.peer.Envelope;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerWire;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The instances of a simulation run: their processes, their clocks, and the state that survives their crashes. */
final class SimulatedNodes {

    static final long GRANT_DURATION_NANOS = 2_000_000_000L;

    /**
     * The maximum difference between wall clocks. The configured limit is one second, and the remainder is reserved for
     * hybrid clocks that run ahead.
     */
    private static final int MAX_WALL_OFFSET_MICROS = 900_000;

    final List<String> nodeIds = new ArrayList<>();

    /** The newest process of each instance. */
    final Map<String, SimulatedProcess> newestProcesses = new LinkedHashMap<>();

    /** The processes that are still running although their instance has a newer process. */
    final Map<String, SimulatedProcess> olderProcesses = new LinkedHashMap<>();

    private final EventQueue eventQueue;
    private final SplittableRandom random;
    private final SimulationSettings settings;
    private final SimulatedNetwork network;
    private final HistoryChecker checker;
    private final Rollout rollout;
    private final Consumer<SimulatedProcess> onStart;
    private final Map<String, Long> incarnations = new HashMap<>();
    private final Map<String, SimulatedDisk> disks = new HashMap<>();

    /** @param onStart starts the workload of a new process */
    SimulatedNodes(
            EventQueue eventQueue,
            SplittableRandom random,
            SimulationSettings settings,
            SimulatedNetwork network,
            HistoryChecker checker,
            Consumer<SimulatedProcess> onStart) {
        this.eventQueue = eventQueue;
        this.random = random;
        this.settings = settings;
        this.network = network;
        this.checker = checker;
        this.onStart = onStart;
        int maxVoters = settings.rollouts() ? 5 : settings.voters();
        for (int i = 1; i <= maxVoters; i++) {
            nodeIds.add("voter-" + i);
        }
        this.rollout = new Rollout(List.copyOf(nodeIds), settings.voters());
        for (int i = 1; i <= settings.workers(); i++) {
            nodeIds.add("worker-" + i);
        }
    }

    String randomNode() {
        return nodeIds.get(random.nextInt(nodeIds.size()));
    }

    // ---- processes

    /** Starts a process with either the current list of voters or its previous list. */
    void start(String node) {
        start(node, random.nextBoolean());
    }

    /** @param usesCurrentVoters whether the process is configured with the current list of voters */
    void start(String node, boolean usesCurrentVoters) {
        long incarnation = incarnations.merge(node, 1L, Long::sum);
        List<String> voters = rollout.assignVoterList(node, usesCurrentVoters);
        SimulatedMachine machine = new SimulatedMachine(eventQueue, randomClockRate(), randomWallClockOffset());
        SimulatedProcess process =
                new SimulatedProcess(new ProcessId(node, incarnation), group(voters), machine, this::send, builder -> {
                    builder.previousVoters(rollout.previousVotersFor(voters)).fresh(settings.fresh());
                    if (settings.dataDirectories()) {
                        builder.tokenCeiling(disk(node).createTokenCeiling(machine));
                    }
                });
        newestProcesses.put(node, process);
        checker.onStarted(process);
        checker.log("%s starts", process);
        onStart.accept(process);
    }

    private PeerGroup group(List<String> voters) {
        return new PeerGroup(voters, Duration.ofNanos(GRANT_DURATION_NANOS), Duration.ofSeconds(1), !settings.fresh());
    }

    private double randomClockRate() {
        double maxDrift = 0.01;
        if (settings.isInjected(Exemption.CLOCK_RATES) && random.nextInt(3) == 0) {
            maxDrift = 0.2;
            checker.occurredFaults.rateBeyondOnePercent = true;
        }
        return 1 - maxDrift + 2 * maxDrift * random.nextDouble();
    }

    int randomWallClockOffset() {
        if (settings.isInjected(Exemption.WALL_CLOCKS) && random.nextInt(3) == 0) {
            checker.occurredFaults.wallClocksTooFarApart = true;
            return random.nextInt(10 * MAX_WALL_OFFSET_MICROS);
        }
        return random.nextInt(MAX_WALL_OFFSET_MICROS);
    }

    SimulatedDisk disk(String node) {
        return disks.computeIfAbsent(node, name -> new SimulatedDisk(eventQueue));
    }

    private void send(Envelope envelope) {
        network.send(envelope.from().nodeId(), envelope.to(), () -> {
            Envelope decoded = roundTrip(envelope);
            SimulatedProcess recipient = recipientOf(decoded);
            if (recipient != null) {
                recipient.machine.execute(() -> recipient.leaseStore.receive(decoded));
            }
        });
    }

    /** Encodes and decodes the message, as when it is sent between machines. */
    private static Envelope roundTrip(Envelope envelope) {
        try {
            return PeerWire.decode(envelope.from(), envelope.to(), PeerWire.encode(envelope));
        } catch (MalformedMessageException e) {
            throw new SimulationViolation("A message cannot be sent: " + e.getMessage() + " " + envelope);
        }
    }

    /**
     * Returns the process that receives the message. If two processes of an instance are running, either may have the
     * link.
     */
    private @Nullable SimulatedProcess recipientOf(Envelope envelope) {
        SimulatedProcess newest = newestProcesses.get(envelope.to());
        SimulatedProcess olderProcess = olderProcesses.get(envelope.to());
        if (olderProcess == null) {
            return newest;
        }
        boolean isForOlderProcess = envelope.incarnation() == Envelope.ANY
                ? random.nextBoolean()
                : envelope.incarnation() == olderProcess.id.incarnation();
        return isForOlderProcess ? olderProcess : newest;
    }

    void kill(SimulatedProcess process) {
        checker.occurredFaults.tokenBoundsLost |= !settings.dataDirectories();
        process.machine.kill();
        process.leaseStore.close();
        checker.onDied(process);
    }

    // ---- the list of voters

    /**
     * Restarts one process that does not have the current list of voters. Once all processes have that list and are
     * ready, it may change again.
     */
    void rollOut() {
        for (SimulatedProcess process : List.copyOf(newestProcesses.values())) {
            if (!rollout.hasCurrentVoters(process.group) && process.machine.isRunning()) {
                kill(process);
                start(process.id.nodeId(), true);
                return;
            }
        }
        if (newestProcesses.size() == nodeIds.size()
                && olderProcesses.isEmpty()
                && rollout.isComplete(newestProcesses.values())) {
            rollout.complete();
            if (random.nextBoolean()) {
                rollout.changeOneVoter(random);
                checker.count("rollouts");
                checker.log("the voters change to %s", rollout.voters());
            }
        }
    }

    /**
     * Ends all faults, so that each instance has exactly one process, which is not paused and has the current list of
     * voters.
     */
    void heal() {
        olderProcesses.values().forEach(this::kill);
        olderProcesses.clear();
        for (String node : nodeIds) {
            SimulatedProcess process = newestProcesses.get(node);
            if (process != null && rollout.hasCurrentVoters(process.group)) {
                if (!process.machine.isRunning()) {
                    process.machine.resume(0);
                }
                continue;
            }
            if (process != null) {
                kill(process);
            }
            start(node, true);
        }
    }
}
