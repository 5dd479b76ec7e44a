package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.MessageObserver.MemberLeft;
import io.coordination.causal.MessageObserver.MemberLeft.Reason;
import io.coordination.channel.SimulatedLinks;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A random walk (a seeded simulation of random steps) with real synchronizers over links that drop, duplicate and
 * reorder messages. Processes publish, freeze, crash, leave and restart; handlers are slow, fail and publish. A single
 * seed determines the whole run.
 */
final class CausalWalk {

    static final int STEPS = 300;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /** Processes freeze in one out of this many walks. */
    private static final int FREEZE_EVERY = 4;

    /** In one out of this many walks, processes have an inbox and stop gracefully more often. */
    private static final int INBOX_EVERY = 4;

    /** The maximum number of handlers that may advance the time simultaneously. */
    private static final int MAX_SLOW_HANDLERS = 4;

    /** How long a process with no capacity left waits for unresponsive processes. */
    private static final long SHORT_TIMEOUT = 1_000 * NANOS_PER_MILLI;

    final Map<String, Long> counts = new TreeMap<>();
    final SplittableRandom random;
    final VirtualTime time = new VirtualTime();
    final HappensBefore history = new HappensBefore();
    final SimulatedLinks links;
    final MessageSettings settings;
    final long maxHandlerNanos;

    /** The options of the subscribers to the two topics. */
    final List<SubscriberOptions> options;

    final double failureRate;

    /** The processes that fell behind in handling messages for too long. */
    final Set<ProcessId> laggingProcesses = new HashSet<>();

    /** How often a process continued without another process that had not announced its departure. */
    int unannouncedDepartures;

    /** How often a process has joined or left. */
    int membershipChanges;

    private final long seed;
    private final List<String> nodes = new ArrayList<>();
    private final int voters;
    private final boolean cutsEnabled;
    private final int maxPadding;
    private final Map<String, WalkProcess> running = new TreeMap<>();
    private final Map<ProcessId, SimulatedLinks.Endpoint> endpoints = new HashMap<>();
    private final Map<String, Long> incarnations = new HashMap<>();
    private final List<String> trace = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private int slowHandlers;
    private boolean wasPartitioned;
    private boolean isHealed;

    CausalWalk(long seed) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        double faultLevel = random.nextDouble();
        this.links = new SimulatedLinks(
                time,
                random.split(),
                0.2 * faultLevel * random.nextInt(2),
                0.2 * faultLevel * random.nextInt(2),
                0.1 * faultLevel * random.nextInt(2));
        links.reportsAlone = hasInboxes();
        this.voters = 1 + random.nextInt(4);
        int workers = random.nextInt(3);
        for (int i = 0; i < voters + workers; i++) {
            nodes.add((i < voters ? "v" : "w") + i);
        }
        this.cutsEnabled = random.nextInt(3) > 0;
        this.maxPadding = random.nextInt(8) == 0 ? 20_000 : 1;
        this.settings = MessageSettings.defaults()
                .withWindow(4 << random.nextInt(5))
                .withUnhandledBytes(MessageSettings.LARGEST_PAYLOAD)
                .withBufferedBytes(MessageSettings.LARGEST_PAYLOAD)
                .withPatience(Duration.ofSeconds(1 + random.nextInt(10)));
        this.maxHandlerNanos = (1 + random.nextInt(50)) * NANOS_PER_MILLI;
        this.failureRate = 0.4 * random.nextDouble() * random.nextInt(2);
        this.options = List.of(randomOptions(), randomOptions());
    }

    private SubscriberOptions randomOptions() {
        return SubscriberOptions.defaults()
                .withConcurrency(1 + random.nextInt(2) * random.nextInt(4))
                .withAttempts(1 + random.nextInt(4))
                .withBackoff(Duration.ofMillis(1 + random.nextInt(50)), Duration.ofMillis(100));
    }

    void run(int steps) {
        log(settings + ", " + options);
        nodes.forEach(this::start);
        for (int i = 0; i < steps; i++) {
            step();
            advanceTime(random.nextInt(10) == 0 ? random.nextInt(2_000) : random.nextInt(30));
        }
        heal();
    }

    private void step() {
        String node = nodes.get(random.nextInt(nodes.size()));
        WalkProcess process = running.get(node);
        int roll = random.nextInt(100);
        if (process == null) {
            if (roll < 20) {
                start(node);
            }
        } else if (process.endpoint.isFrozen()) {
            count("steps while frozen");
        } else if (roll < 2 && seed % FREEZE_EVERY == 2) {
            freeze(process);
        } else if (roll < 80) {
            int burst = random.nextInt(8) == 0 ? 20 : 1;
            for (int i = 0; i < burst; i++) {
                process.publish();
            }
        } else if (roll < (hasInboxes() ? 81 : 83)) {
            log(process.self + " crashes");
            count("crashes");
            terminate(process);
        } else if (roll < 84) {
            log(process.self + " leaves");
            process.synchronizer.close();
            count(hasInboxes() ? "stops with an inbox" : "goodbyes");
            terminate(process);
        } else if (roll < 92) {
            cutLink(node, nodes.get(random.nextInt(nodes.size())));
        } else {
            restoreLink(node, nodes.get(random.nextInt(nodes.size())));
        }
    }

    private void start(String node) {
        long incarnation = incarnations.merge(node, 1L, Long::sum);
        ProcessId self = new ProcessId(node, incarnation);
        SimulatedLinks.Endpoint endpoint = links.join(self, nodes.indexOf(node) >= voters);
        endpoints.put(self, endpoint);
        WalkProcess process = new WalkProcess(self, endpoint, this);
        running.put(node, process);
        membershipChanges++;
        log(self + " starts");
        count("starts");
        links.connect(endpoint);
        process.start();
    }

    private void terminate(WalkProcess process) {
        membershipChanges++;
        process.markGone();
        links.leave(process.endpoint);
        running.remove(process.self.nodeId());
        // Workers have no links to each other.
        wasPartitioned |=
                running.values().stream().noneMatch(candidate -> !candidate.endpoint.isWorker && candidate.isJoined());
    }

    private void freeze(WalkProcess process) {
        Duration duration = Duration.ofMillis(1_500 + random.nextInt(random.nextBoolean() ? 1_500 : 15_000));
        log(process.self + " is frozen for " + duration);
        count("freezes");
        wasPartitioned = true;
        process.freeze(duration);
    }

    private void cutLink(String node, String other) {
        if (cutsEnabled) {
            log(node + " and " + other + " are cut off from each other");
            links.cut(node, other);
            count("cuts");
        }
    }

    private void restoreLink(String node, String other) {
        log(node + " and " + other + " are linked again");
        links.restore(node, other);
    }

    private void heal() {
        log("heals");
        isHealed = true;
        links.heal();
        nodes.stream().filter(node -> !running.containsKey(node)).forEach(this::start);
        advanceTime(settings.patience().toMillis() * 4 + 30_000);
        int firstMessageAfterHealing = history.messageCount();
        for (WalkProcess process : running.values()) {
            if (!process.publish()) {
                throw createViolation(process.self + " cannot publish after all faults were healed: "
                        + process.synchronizer.status());
            }
        }
        advanceTime(settings.patience().toMillis() * 4 + 30_000);
        for (int message = 0; message < history.messageCount(); message++) {
            checkHandled(message, message >= firstMessageAfterHealing);
        }
        running.values().forEach(this::checkQuiescent);
        long before = links.messageCount;
        advanceTime(60_000);
        long idleMessages = links.messageCount - before;
        if (idleMessages > 10L * nodes.size() * nodes.size()) {
            throw createViolation(idleMessages + " messages were sent during an idle minute");
        }
        counts.put("sent", links.messageCount);
    }

    /**
     * Verifies that a message handled by any running process was also handled by every process that was present or
     * received one of its causal predecessors.
     */
    private void checkHandled(int message, boolean required) {
        if (!required && running.values().stream().noneMatch(candidate -> candidate.hasHandled(message))) {
            return;
        }
        for (WalkProcess process : running.values()) {
            boolean isAccountedFor = process.hasHandled(message)
                    || process.hasSkipped(message)
                    || mayHaveMissedMessages() && process.hasLost(message);
            int predecessor = process.findHandledPredecessor(message);
            if (!isAccountedFor && (process.wasJoinedAt(message) || predecessor >= 0)) {
                throw createViolation(process.self + (predecessor < 0 ? " was present" : " has handled " + predecessor)
                        + ", but has not handled message " + message + " of " + history.sender(message));
            }
        }
    }

    private void checkQuiescent(WalkProcess process) {
        MessagesStatus status = process.synchronizer.status();
        boolean isQuiescent = status.state() == MessagesStatus.State.JOINED
                && status.heldBackMessages() == 0
                && status.unhandledMessages() == 0
                && status.bufferedBytes() == 0
                && status.keptBytes() == 0
                && status.members().stream().allMatch(member -> member.linked() && member.unhandled() == 0)
                && status.clock().entries().size() <= running.size();
        if (!isQuiescent) {
            throw createViolation(
                    process.self + " retains state after all messages were handled everywhere: " + status);
        }
    }

    private void advanceTime(long millis) {
        long before = links.messageCount;
        time.advance(Duration.ofMillis(millis));
        if (!problems.isEmpty()) {
            throw createViolation(problems.get(0));
        }
        if (links.messageCount - before > 20_000 + 100 * millis) {
            throw createViolation((links.messageCount - before) + " messages were sent in " + millis + " ms");
        }
    }

    // ---- queries and callbacks for processes

    /** Simulates a slow handler while other work continues. */
    void simulateSlowHandler(long millis) {
        if (slowHandlers < MAX_SLOW_HANDLERS) {
            slowHandlers++;
            time.advance(Duration.ofMillis(millis));
            slowHandlers--;
        }
    }

    Collection<WalkProcess> running() {
        return running.values();
    }

    boolean isRunning(ProcessId process) {
        WalkProcess current = running.get(process.nodeId());
        return current != null && current.self.equals(process);
    }

    boolean hasInboxes() {
        return seed % INBOX_EVERY == 1;
    }

    boolean isHealed() {
        return isHealed;
    }

    /**
     * Whether any process could have missed messages that the others have discarded, or did not retain for lack of
     * capacity.
     */
    boolean mayHaveMissedMessages() {
        return maxPadding > 1 || links.hasBeenCut || wasPartitioned || !laggingProcesses.isEmpty();
    }

    /** Returns the number of padding bytes to append to a payload, which otherwise contains only the message number. */
    int padding() {
        return random.nextInt(maxPadding);
    }

    void onMemberLeft(WalkProcess observer, MemberLeft left) {
        boolean hasCapacity = history.messageCount() < settings.window() && maxPadding == 1;
        long timeout = hasCapacity ? settings.patience().toNanos() : SHORT_TIMEOUT;
        if (left.reason() == Reason.BEHIND) {
            laggingProcesses.add(left.process());
            long waited = time.now().nanos() - history.publishedAt(new MessageId(observer.self, left.firstUnhandled()));
            if (hasCapacity && waited < timeout) {
                reportProblem(observer.self + " reports after " + waited + " ns that " + left.process() + " is behind");
            }
        }
        if (left.reason() == Reason.SILENT) {
            long unlinkedNanos = links.unlinkedNanos(observer.endpoint, endpoints.get(left.process()));
            if (unlinkedNanos < timeout) {
                reportProblem(
                        observer.self + " stopped waiting for " + left.process() + " after " + unlinkedNanos + " ns");
            }
        }
        unannouncedDepartures += left.reason() == Reason.BEHIND || left.reason() == Reason.SILENT ? 1 : 0;
    }

    void reportProblem(String text) {
        log(text);
        problems.add(text);
    }

    void count(String text) {
        counts.merge(text, 1L, Long::sum);
    }

    void log(String text) {
        trace.add(time.now().nanos() / NANOS_PER_MILLI + " ms: " + text);
    }

    private AssertionError createViolation(String text) {
        log(text);
        int from = Math.max(0, trace.size() - Integer.getInteger("walk.trace", 60));
        return new AssertionError(
                "Seed " + seed + ": " + text + "\n" + String.join("\n", trace.subList(from, trace.size())));
    }
}
