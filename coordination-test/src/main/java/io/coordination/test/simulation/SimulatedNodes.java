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

    static final long GRANT_NANOS = 2_000_000_000L;

    /**
     * The maximum difference between wall clocks. The configured limit is one second, and the remainder is reserved for
     * hybrid clocks that run ahead.
     */
    private static final int MAX_WALL_OFFSET_MICROS = 900_000;

    final List<String> names = new ArrayList<>();

    /** The newest process of each instance. */
    final Map<String, SimulatedProcess> running = new LinkedHashMap<>();

    /** The processes that are still running although their instance has a newer process. */
    final Map<String, SimulatedProcess> older = new LinkedHashMap<>();

    private final EventQueue eventQueue;
    private final SplittableRandom random;
    private final SimulationSetting setting;
    private final SimulatedNetwork network;
    private final HistoryChecker checker;
    private final Rollout rollout;
    private final Consumer<SimulatedProcess> onStart;
    private final Map<String, Long> incarnations = new HashMap<>();
    private final Map<String, SimulatedDisk> disks = new HashMap<>();

    /**
     * Creates the instances.
     *
     * @param onStart starts the workload of a new process
     */
    SimulatedNodes(
            EventQueue eventQueue,
            SplittableRandom random,
            SimulationSetting setting,
            SimulatedNetwork network,
            HistoryChecker checker,
            Consumer<SimulatedProcess> onStart) {
        this.eventQueue = eventQueue;
        this.random = random;
        this.setting = setting;
        this.network = network;
        this.checker = checker;
        this.onStart = onStart;
        int maxVoters = setting.rollouts() ? 5 : setting.voters();
        for (int i = 1; i <= maxVoters; i++) {
            names.add("voter-" + i);
        }
        this.rollout = new Rollout(List.copyOf(names), setting.voters());
        for (int i = 1; i <= setting.workers(); i++) {
            names.add("worker-" + i);
        }
    }

    String randomNode() {
        return names.get(random.nextInt(names.size()));
    }

    // ---- processes

    /** Starts a process with either the current list of voters or its previous list. */
    void start(String node) {
        start(node, random.nextBoolean());
    }

    /**
     * Starts a process.
     *
     * @param rollsOut whether the process is configured with the current list of voters
     */
    void start(String node, boolean rollsOut) {
        long incarnation = incarnations.merge(node, 1L, Long::sum);
        List<String> voters = rollout.listFor(node, rollsOut);
        SimulatedMachine machine = new SimulatedMachine(eventQueue, rate(), wallOffset());
        SimulatedProcess process =
                new SimulatedProcess(new ProcessId(node, incarnation), group(voters), machine, this::send, member -> {
                    member.previousVoters(rollout.previousOf(voters)).fresh(setting.fresh());
                    if (setting.dataDirectories()) {
                        member.tokenCeiling(disk(node).of(machine));
                    }
                });
        running.put(node, process);
        checker.started(process);
        checker.log("%s starts", process);
        onStart.accept(process);
    }

    private PeerGroup group(List<String> voters) {
        return new PeerGroup(voters, Duration.ofNanos(GRANT_NANOS), Duration.ofSeconds(1), !setting.fresh());
    }

    private double rate() {
        double maxDrift = 0.01;
        if (setting.injects(Exemption.CLOCK_RATES) && random.nextInt(3) == 0) {
            maxDrift = 0.2;
            checker.occurredFaults.rateBeyondOnePercent = true;
        }
        return 1 - maxDrift + 2 * maxDrift * random.nextDouble();
    }

    int wallOffset() {
        if (setting.injects(Exemption.WALL_CLOCKS) && random.nextInt(3) == 0) {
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
            Envelope arrived = roundTrip(envelope);
            SimulatedProcess to = recipientOf(arrived);
            if (to != null) {
                to.machine.execute(() -> to.member.receive(arrived));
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

    /** If two processes of an instance are running, either may have the link. */
    private @Nullable SimulatedProcess recipientOf(Envelope envelope) {
        SimulatedProcess newest = running.get(envelope.to());
        SimulatedProcess other = older.get(envelope.to());
        if (other == null) {
            return newest;
        }
        boolean isForOther = envelope.incarnation() == Envelope.ANY
                ? random.nextBoolean()
                : envelope.incarnation() == other.id.incarnation();
        return isForOther ? other : newest;
    }

    void kill(SimulatedProcess process) {
        checker.occurredFaults.floorsLost |= !setting.dataDirectories();
        process.machine.die();
        process.member.close();
        checker.died(process);
    }

    // ---- the list of voters

    /**
     * Restarts one process that does not have the current list of voters. Once all processes have that list and are
     * ready, it may change again.
     */
    void rollOut() {
        for (SimulatedProcess process : List.copyOf(running.values())) {
            if (!rollout.hasCurrentVoters(process.group) && process.machine.isRunning()) {
                kill(process);
                start(process.id.nodeId(), true);
                return;
            }
        }
        if (running.size() == names.size() && older.isEmpty() && rollout.isComplete(running.values())) {
            rollout.settle();
            if (random.nextBoolean()) {
                rollout.next(random);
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
        older.values().forEach(this::kill);
        older.clear();
        for (String node : names) {
            SimulatedProcess process = running.get(node);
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
