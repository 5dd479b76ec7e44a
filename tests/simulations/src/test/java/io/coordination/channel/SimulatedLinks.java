package io.coordination.channel;

import io.coordination.ProcessId;
import io.coordination.test.VirtualTime;
import io.coordination.time.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Links between processes that lose, duplicate and reorder messages, occasionally have no capacity, and break. */
public final class SimulatedLinks {

    private static final long MILLIS = 1_000_000;

    private final VirtualTime time;
    private final SplittableRandom random;
    private final double loss;
    private final double duplication;
    private final double backpressureRate;
    private final boolean reorders;
    private final Map<String, End> ends = new TreeMap<>();
    private final Map<String, Long> cut = new HashMap<>();
    private final Map<String, Long> lastArrival = new HashMap<>();
    private boolean healed;
    public long messages;
    public long bytes;

    /** Selects additional messages to lose. */
    public Loss extraLoss = (from, to, message) -> false;

    /** Whether any link has ever been cut. */
    public boolean hasBeenCut;

    /** Whether members are discovered through a registry, and are therefore known to be running. */
    public boolean areDiscovered;

    /** Whether an endpoint without links reports that it is the only instance. */
    public boolean reportsAlone;

    public SimulatedLinks(
            VirtualTime time, SplittableRandom random, double loss, double duplication, double backpressureRate) {
        this.time = time;
        this.random = random;
        this.loss = loss;
        this.duplication = duplication;
        this.backpressureRate = backpressureRate;
        this.reorders = random.nextBoolean();
    }

    /** Returns links without faults, on which every message arrives in order after 1 ms. */
    public static SimulatedLinks withoutFaults(VirtualTime time) {
        SimulatedLinks links = new SimulatedLinks(time, new SplittableRandom(0), 0, 0, 0);
        links.heal();
        return links;
    }

    /**
     * Adds a process.
     *
     * @param isWorker whether the process links only to voters
     */
    public End join(ProcessId process, boolean isWorker) {
        End end = new End(process, isWorker);
        ends.put(process.nodeId(), end);
        return end;
    }

    /** Brings up the links of a process that has subscribed. */
    public void connect(End end) {
        for (End other : List.copyOf(ends.values())) {
            if (other != end && areLinked(end, other)) {
                end.notifyChange(other, MemberState.UP);
                other.notifyChange(end, MemberState.UP);
            }
        }
    }

    public void leave(End end) {
        ends.remove(end.process.nodeId(), end);
        List<End> previouslyLinked =
                ends.values().stream().filter(other -> areLinked(end, other)).toList();
        end.goneAt = time.now().nanos();
        end.cutWhenGone = Map.copyOf(cut);
        previouslyLinked.forEach(other -> other.notifyChange(end, MemberState.SUSPECTED));
    }

    /** Removes a process, and notifies the linked processes that it has stopped normally. */
    public void shutDown(End end) {
        List<End> previouslyLinked = ends.values().stream()
                .filter(other -> other != end && areLinked(end, other))
                .toList();
        leave(end);
        previouslyLinked.forEach(
                other -> other.notifyChange(end, MemberState.GONE, LinkRefusedException.shutdownReason(end.process)));
    }

    public void cut(String first, String other) {
        if (!first.equals(other)
                && cut.putIfAbsent(key(first, other), time.now().nanos()) == null) {
            hasBeenCut = true;
            notifyBoth(first, other, MemberState.SUSPECTED);
        }
    }

    public void restore(String first, String other) {
        if (cut.remove(key(first, other)) != null) {
            notifyBoth(first, other, MemberState.UP);
        }
    }

    public void heal() {
        healed = true;
        for (String link : List.copyOf(cut.keySet())) {
            String[] nodes = link.split("\\|");
            restore(nodes[0], nodes[1]);
        }
    }

    private void notifyBoth(String first, String other, MemberState state) {
        End firstEnd = ends.get(first);
        End secondEnd = ends.get(other);
        if (firstEnd != null && secondEnd != null && !(firstEnd.isWorker && secondEnd.isWorker)) {
            firstEnd.notifyChange(secondEnd, state);
            secondEnd.notifyChange(firstEnd, state);
        }
    }

    public boolean areLinked(End first, End other) {
        return !first.isGone() && !other.isGone() && isOpen(first, other);
    }

    private boolean isOpen(End first, End other) {
        return !(first.isWorker && other.isWorker)
                && !cut.containsKey(key(first.process.nodeId(), other.process.nodeId()));
    }

    /** Returns whether every message that was sent over an existing link arrives exactly once. */
    public boolean isReliable() {
        return loss == 0 && backpressureRate == 0;
    }

    /** Returns how long two previously linked processes have been unlinked, or 0 if they are linked. */
    public long unlinkedNanos(End first, End other) {
        String link = key(first.process.nodeId(), other.process.nodeId());
        long since = Math.min(first.goneAt, other.goneAt);
        for (Map<String, Long> cuts : List.of(cut, first.cutWhenGone, other.cutWhenGone)) {
            since = Math.min(since, cuts.getOrDefault(link, Long.MAX_VALUE));
        }
        return Math.max(0, time.now().nanos() - since);
    }

    private static String key(String first, String other) {
        return first.compareTo(other) < 0 ? first + "|" + other : other + "|" + first;
    }

    /** Decides which messages are lost. */
    public interface Loss {
        boolean isLost(ProcessId from, ProcessId to, Body message);
    }

    /** One process's view of its links. */
    public final class End implements Channel {

        public final ProcessId process;
        public final boolean isWorker;
        private final List<Consumer<? super MemberChange>> watchers = new ArrayList<>();
        private final Map<String, Member> members = new TreeMap<>();
        private final Map<Destination, Receiver> receivers = new HashMap<>();
        private final Queue<Runnable> deferred = new ArrayDeque<>();
        private boolean isFrozen;
        private long goneAt = Long.MAX_VALUE;
        private Map<String, Long> cutWhenGone = Map.of();

        End(ProcessId process, boolean isWorker) {
            this.process = process;
            this.isWorker = isWorker;
        }

        /** Adds an instance from the configured member list that has not been linked yet. */
        public void list(String node) {
            members.put(node, new Member(node, null, MemberState.GONE, null, null, null, null, "new"));
        }

        private boolean isGone() {
            return goneAt != Long.MAX_VALUE;
        }

        private void notifyChange(End other, MemberState state) {
            notifyChange(other, state, state == MemberState.UP ? null : "cut");
        }

        private void notifyChange(End other, MemberState state, String problem) {
            Member now = new Member(other.process.nodeId(), other.process, state, null, null, null, null, problem);
            Member before = members.put(other.process.nodeId(), now);
            Member known = before != null
                    ? before
                    : new Member(other.process.nodeId(), null, MemberState.GONE, null, null, null, null, "new");
            runWhenUnfrozen(() -> watchers.forEach(watcher -> watcher.accept(new MemberChange(known, now))));
        }

        /** Freezes the process for the given time. Its links stay up, and it catches up with all events afterwards. */
        public void freeze(Duration length) {
            isFrozen = true;
            time.at(time.now().nanos() + length.toNanos(), () -> {
                isFrozen = false;
                catchUp();
            });
        }

        public boolean isFrozen() {
            return isFrozen;
        }

        /** Runs a task of this process at the given time, or as soon as the process is no longer frozen. */
        public Scheduler.Scheduled at(long nanos, Runnable task) {
            return time.at(nanos, () -> runWhenUnfrozen(task));
        }

        private void runWhenUnfrozen(Runnable task) {
            deferred.add(task);
            catchUp();
        }

        private void catchUp() {
            while (!isFrozen && !deferred.isEmpty()) {
                deferred.remove().run();
            }
        }

        @Override
        public boolean send(String node, Lane lane, Destination destination, Body body) {
            End to = ends.get(node);
            if (to == null || !areLinked(this, to)) {
                return false;
            }
            if (!healed && random.nextDouble() < backpressureRate) {
                return false;
            }
            messages++;
            bytes += body.length();
            if (!healed && random.nextDouble() < loss || extraLoss.isLost(process, to.process, body)) {
                return true;
            }
            scheduleDelivery(to, destination, body);
            if (!healed && random.nextDouble() < duplication) {
                scheduleDelivery(to, destination, body);
            }
            return true;
        }

        private void scheduleDelivery(End to, Destination destination, Body body) {
            long delay = healed
                    ? MILLIS
                    : (long) (MILLIS * (0.2 + (random.nextInt(20) == 0 ? 100 : 3) * random.nextDouble()));
            long at = time.now().nanos() + delay;
            if (healed || !reorders) {
                String link = process + ">" + to.process;
                at = Math.max(at, lastArrival.getOrDefault(link, 0L));
                lastArrival.put(link, at);
            }
            to.at(at, () -> {
                Receiver receiver = to.receivers.get(destination);
                // A message may arrive after its sender has terminated.
                if (receiver != null && !to.isGone() && isOpen(this, to)) {
                    try {
                        receiver.received(process, body);
                    } catch (MalformedMessageException e) {
                        throw new AssertionError("No malformed message should be sent", e);
                    }
                }
            });
        }

        /** Delivers an arbitrary message as if it came from another process. */
        public void inject(ProcessId from, Body body) throws MalformedMessageException {
            receivers.get(new Destination("messages")).received(from, body);
        }

        @Override
        public void receive(Destination destination, Receiver value) {
            receivers.put(destination, value);
        }

        @Override
        public Subscription watch(Consumer<? super MemberChange> watcher) {
            watchers.add(watcher);
            return () -> watchers.remove(watcher);
        }

        @Override
        public boolean discovers() {
            return areDiscovered;
        }

        @Override
        public boolean isAlone() {
            return reportsAlone && members.values().stream().noneMatch(member -> member.linked() != null);
        }

        @Override
        public List<Member> members() {
            return List.copyOf(members.values());
        }
    }
}
