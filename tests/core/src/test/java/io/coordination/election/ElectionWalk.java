package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.channel.SimulatedLinks;
import io.coordination.election.GroupSettings.Preference;
import io.coordination.election.RemoteStore.Cut;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A random walk (a seeded, randomized simulation) with real coordinators that share one store and one group. Links
 * lose, duplicate and reorder messages. Processes are killed, paused and partitioned, step down, hand over and restart.
 * A single seed determines the whole run.
 */
final class ElectionWalk {

    static final int STEPS = 120;
    static final String GROUP = "expiry";

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final List<Cut> CUTS = List.of(Cut.BOTH_WAYS, Cut.ANSWERS);

    final Map<String, Long> counts = new TreeMap<>();
    final SplittableRandom random;
    final VirtualTime time = new VirtualTime();
    final LeaseStore store = new LocalLeaseStore(time);
    final SimulatedLinks links;
    final InjectedDefect defect;
    final Duration lease;
    final Duration window;
    final Preference preference;

    /** The leader of each term. */
    private final TreeMap<Long, ProcessId> leadersByTerm = new TreeMap<>();

    private final Map<Long, ProcessId> winners = new HashMap<>();
    private final long seed;
    private final List<String> nodes = new ArrayList<>();
    private final Map<String, ElectionProcess> running = new TreeMap<>();
    private final Map<String, Long> incarnations = new HashMap<>();
    private final List<String> trace = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final boolean hasReliableLinks;
    private boolean isHealed;

    /** The last time at which a fault began or ended, there was a leader, or no process was healthy. */
    private long progressAt;

    /**
     * A defect that applies to all processes of a walk.
     *
     * @param unguardedLockName the name of the lock that provides no mutual exclusion, or empty for none
     */
    record InjectedDefect(String unguardedLockName, Duration stopWithin) {

        static final InjectedDefect NONE =
                new InjectedDefect("", GroupSettings.defaults().stopWithin());
    }

    ElectionWalk(long seed, InjectedDefect defect) {
        this.seed = seed;
        this.defect = defect;
        this.random = new SplittableRandom(seed);
        double faultRate = random.nextDouble() * random.nextInt(2);
        this.links = new SimulatedLinks(time, random.split(), 0.2 * faultRate, 0.2 * faultRate, 0.1 * faultRate);
        this.hasReliableLinks = faultRate == 0;
        this.lease = Duration.ofMillis(500 + random.nextInt(10_000));
        this.window = Duration.ofMillis(200 + random.nextInt(800));
        this.preference = random.nextBoolean() ? Preference.STICKY : Preference.PRIORITY;
        int size = 1 + random.nextInt(5);
        for (int i = 0; i < size; i++) {
            nodes.add("n" + i);
        }
    }

    LeaseStore storeForProcess() {
        return defect.unguardedLockName().isEmpty() ? store : new UnguardedStore(store, defect.unguardedLockName());
    }

    void run() {
        nodes.forEach(this::start);
        for (int i = 0; i < STEPS; i++) {
            if (random.nextInt(40) == 0) {
                strikeAroundLeader();
            }
            performRandomAction();
            advance(random.nextInt(8) == 0 ? random.nextInt(20_000) : random.nextInt(500));
        }
        heal();
    }

    private void performRandomAction() {
        String node = nodes.get(random.nextInt(nodes.size()));
        String other = nodes.get(random.nextInt(nodes.size()));
        ElectionProcess process = running.get(node);
        int roll = random.nextInt(100);
        if (roll < 50) {
            onFault();
        }
        if (process == null) {
            if (roll < 40) {
                start(node);
            }
        } else if (roll < 10) {
            addTrace(process.self + " is killed");
            count("kills");
            terminate(process);
        } else if (roll < 20) {
            long nanos = random.nextInt(20_000) * NANOS_PER_MILLI;
            addTrace(process.self + " is paused for " + nanos / NANOS_PER_MILLI + " ms");
            count("pauses");
            process.time.pause(nanos);
            time.at(time.nanos() + nanos, this::onFault);
        } else if (roll < 30) {
            addTrace(node + " and " + other + " are cut off from each other");
            count("cuts");
            links.cut(node, other);
        } else if (roll < 42) {
            links.restore(node, other);
        } else if (roll < 50) {
            process.storeCut = process.storeCut == Cut.NONE ? CUTS.get(random.nextInt(CUTS.size())) : Cut.NONE;
            addTrace(process.self + " has the store cut " + process.storeCut);
            count("store cuts " + process.storeCut);
        } else if (roll < 55) {
            process.stepDown();
        } else if (roll < 60) {
            process.handOver(other);
        } else if (roll < 64) {
            addTrace(process.self + " leaves");
            count("shutdowns");
            process.leave();
        } else {
            process.runLeaderWork();
        }
    }

    /** Combines faults that rarely coincide by chance, and then leaves the processes time to recover on their own. */
    private void strikeAroundLeader() {
        ElectionProcess leader = leader();
        List<ElectionProcess> others = new ArrayList<>(running.values());
        if (leader == null || !others.remove(leader) || others.isEmpty()) {
            return;
        }
        others.sort(Comparator.comparingInt(process -> -process.priority));
        ElectionProcess best = others.get(0);
        int kind = random.nextInt(4);
        addTrace("strikes around " + leader.self + " with combination " + kind);
        onFault();
        switch (kind) {
            case 0 -> {
                running.values().forEach(process -> process.storeCut = Cut.BOTH_WAYS);
                others.get(others.size() - 1).storeCut = Cut.NONE;
                if (random.nextBoolean()) {
                    terminate(leader);
                }
            }
            case 1 -> {
                best.storeCut = Cut.ANSWERS;
                terminate(leader);
            }
            case 2 -> {
                running.values().forEach(process -> process.storeCut = Cut.BOTH_WAYS);
                advance(lease.toMillis() + random.nextInt(5_000));
                running.values().forEach(process -> process.storeCut = Cut.NONE);
            }
            default -> {
                leader.stepDown();
                time.at(time.nanos() + random.nextLong(30 * NANOS_PER_MILLI), best::leave);
            }
        }
        advance(lease.toMillis() + 7_000);
    }

    private void start(String node) {
        ProcessId self = new ProcessId(node, incarnations.merge(node, 1L, Long::sum));
        addTrace(self + " starts");
        ElectionProcess process = new ElectionProcess(self, priority(node), this);
        running.put(node, process);
        links.connect(process.endpoint);
        process.start();
    }

    /** Returns the priority of a node id, which stays the same across restarts. */
    int priority(String node) {
        return new SplittableRandom(seed + node.hashCode()).nextInt(3);
    }

    void terminate(ElectionProcess process) {
        onFault();
        process.time.kill();
        links.leave(process.endpoint);
        running.remove(process.self.nodeId(), process);
        if (isHealed) {
            start(process.self.nodeId());
        }
    }

    private void heal() {
        addTrace("heals");
        isHealed = true;
        onFault();
        links.heal();
        running.values().forEach(process -> process.storeCut = Cut.NONE);
        nodes.stream().filter(node -> !running.containsKey(node)).forEach(this::start);
        // Allow time for paused processes to resume, the last leader's lease to expire, the backoff to end, and an
        // election
        advance(20_000 + 5 * lease.toMillis() + 4 * window.toMillis() + 5_000);
        ElectionProcess currentLeader = leader();
        if (currentLeader == null) {
            throw createViolation("there is no leader although all faults have ended");
        }
        advance(15_000);
        Leader expectedLeader = new Leader(currentLeader.self, currentLeader.term());
        for (ElectionProcess process : running.values()) {
            if (!expectedLeader.equals(process.reportedLeader())) {
                throw createViolation(process.self + " shows " + process.reportedLeader() + " as leader instead of "
                        + expectedLeader);
            }
        }
        int highestPriority = running.values().stream()
                .mapToInt(instance -> instance.priority)
                .max()
                .orElseThrow();
        if (preference == Preference.PRIORITY && currentLeader.priority < highestPriority) {
            throw createViolation(currentLeader.self + " leads with priority " + currentLeader.priority
                    + " although the highest priority is " + highestPriority);
        }
        long messageCountBefore = links.messageCount;
        advance(60_000);
        if (links.messageCount - messageCountBefore > 90L * nodes.size() * nodes.size()) {
            throw createViolation(
                    (links.messageCount - messageCountBefore) + " messages were sent during an idle minute");
        }
    }

    private @Nullable ElectionProcess leader() {
        ElectionProcess currentLeader = null;
        for (ElectionProcess process : running.values()) {
            if (!process.time.isPaused() && process.isLeader()) {
                if (currentLeader != null) {
                    throw createViolation(currentLeader.self + " and " + process.self + " lead at the same time");
                }
                currentLeader = process;
            }
        }
        return currentLeader;
    }

    private void advance(long millis) {
        for (long remaining = millis; remaining > 0; remaining -= 50) {
            time.advance(Duration.ofMillis(Math.min(remaining, 50)));
            count(leader() == null ? "checks without a leader" : "checks with a leader");
            checkProgress();
            if (!problems.isEmpty()) {
                throw createViolation(problems.get(0));
            }
        }
    }

    /** A healthy process must lead within one lease plus 3 s after a fault. A lost message is a fault too. */
    private void checkProgress() {
        if (leader() != null || !hasReliableLinks || running.values().stream().noneMatch(ElectionProcess::isHealthy)) {
            progressAt = time.nanos();
        }
        // The limit holds for the default window, and for a lease that outlasts three heartbeats of the leader
        long limitMillis = Math.max(3_000, lease.toMillis()) + 3_000 + Math.max(0, window.toMillis() - 500);
        if (time.nanos() - progressAt > limitMillis * NANOS_PER_MILLI) {
            throw createViolation("there is no leader " + limitMillis + " ms after the last fault");
        }
    }

    // ---- reports from the processes

    void onFault() {
        progressAt = time.nanos();
    }

    Collection<ElectionProcess> running() {
        return running.values();
    }

    boolean isHealed() {
        return isHealed;
    }

    void onElected(ProcessId self, long term) {
        count("terms");
        if (!leadersByTerm.isEmpty() && term <= leadersByTerm.lastKey()) {
            reportProblem(self + " leads with term " + term + " after " + leadersByTerm.lastEntry());
        }
        leadersByTerm.put(term, self);
        for (ElectionProcess other : running.values()) {
            if (!other.self.equals(self) && other.isStopping()) {
                reportProblem(self + " leads before the work of the previous leader " + other.self + " has ended");
            }
        }
    }

    /** Checks that a reported leader really led in that term. */
    void checkReportedLeader(ProcessId observer, Leader leader) {
        if (!leader.process().equals(leadersByTerm.get(leader.term().value()))) {
            reportProblem(observer + " shows " + leader + ", which never led in this term");
        }
    }

    void onDecided(ElectionResult result) {
        ProcessId previousWinner = winners.putIfAbsent(result.number(), result.winner());
        if (previousWinner == null) {
            count("elections");
        } else if (!previousWinner.equals(result.winner())) {
            reportProblem(
                    "election " + result.number() + " has two winners: " + previousWinner + " and " + result.winner());
        }
    }

    void reportProblem(String message) {
        addTrace(message);
        problems.add(message);
    }

    void count(String event) {
        counts.merge(event, 1L, Long::sum);
    }

    void addTrace(String message) {
        trace.add(time.now().nanos() / NANOS_PER_MILLI + " ms: " + message);
    }

    private AssertionError createViolation(String message) {
        addTrace(message);
        int from = Math.max(0, trace.size() - Integer.getInteger("walk.trace", 60));
        return new AssertionError(
                "Seed " + seed + ": " + message + "\n" + String.join("\n", trace.subList(from, trace.size())));
    }
}
