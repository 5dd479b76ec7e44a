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

/**
 * Simulated links between processes. The links lose, duplicate and reorder messages, occasionally apply backpressure,
 * and can be cut.
 */
public final class SimulatedLinks {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final VirtualTime time;
    private final SplittableRandom random;
    private final double lossRate;
    private final double duplicationRate;
    private final double backpressureRate;
    private final boolean reorders;
    private final Map<String, Endpoint> endpoints = new TreeMap<>();
    private final Map<String, Long> cutTimes = new HashMap<>();
    private final Map<String, Long> lastArrival = new HashMap<>();
    private boolean healed;
    public long messageCount;
    public long byteCount;

    /** Selects additional messages to lose. */
    public LossFilter extraLoss = (from, to, message) -> false;

    /** Whether any link has ever been cut. */
    public boolean hasBeenCut;

    /** Whether members are discovered through a registry, and are therefore known to be running. */
    public boolean usesDiscovery;

    /** Whether an endpoint without links reports that it is the only instance. */
    public boolean reportsAlone;

    public SimulatedLinks(
            VirtualTime time,
            SplittableRandom random,
            double lossRate,
            double duplicationRate,
            double backpressureRate) {
        this.time = time;
        this.random = random;
        this.lossRate = lossRate;
        this.duplicationRate = duplicationRate;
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
    public Endpoint join(ProcessId process, boolean isWorker) {
        Endpoint endpoint = new Endpoint(process, isWorker);
        endpoints.put(process.nodeId(), endpoint);
        return endpoint;
    }

    /** Brings up the links of a process that has subscribed. */
    public void connect(Endpoint endpoint) {
        for (Endpoint other : List.copyOf(endpoints.values())) {
            if (other != endpoint && areLinked(endpoint, other)) {
                endpoint.notifyChange(other, MemberState.UP);
                other.notifyChange(endpoint, MemberState.UP);
            }
        }
    }

    public void leave(Endpoint endpoint) {
        endpoints.remove(endpoint.process.nodeId(), endpoint);
        List<Endpoint> previouslyLinked = endpoints.values().stream()
                .filter(other -> areLinked(endpoint, other))
                .toList();
        endpoint.goneAt = time.now().nanos();
        endpoint.cutTimesWhenGone = Map.copyOf(cutTimes);
        previouslyLinked.forEach(other -> other.notifyChange(endpoint, MemberState.SUSPECTED));
    }

    /** Removes a process, and notifies the linked processes that it has stopped normally. */
    public void shutDown(Endpoint endpoint) {
        List<Endpoint> previouslyLinked = endpoints.values().stream()
                .filter(other -> other != endpoint && areLinked(endpoint, other))
                .toList();
        leave(endpoint);
        previouslyLinked.forEach(other ->
                other.notifyChange(endpoint, MemberState.GONE, LinkRefusedException.shutdownReason(endpoint.process)));
    }

    public void cut(String first, String second) {
        if (!first.equals(second)
                && cutTimes.putIfAbsent(linkKey(first, second), time.now().nanos()) == null) {
            hasBeenCut = true;
            notifyBoth(first, second, MemberState.SUSPECTED);
        }
    }

    public void restore(String first, String second) {
        if (cutTimes.remove(linkKey(first, second)) != null) {
            notifyBoth(first, second, MemberState.UP);
        }
    }

    public void heal() {
        healed = true;
        for (String link : List.copyOf(cutTimes.keySet())) {
            String[] nodes = link.split("\\|");
            restore(nodes[0], nodes[1]);
        }
    }

    private void notifyBoth(String first, String second, MemberState state) {
        Endpoint firstEndpoint = endpoints.get(first);
        Endpoint secondEndpoint = endpoints.get(second);
        if (firstEndpoint != null && secondEndpoint != null && !(firstEndpoint.isWorker && secondEndpoint.isWorker)) {
            firstEndpoint.notifyChange(secondEndpoint, state);
            secondEndpoint.notifyChange(firstEndpoint, state);
        }
    }

    public boolean areLinked(Endpoint first, Endpoint second) {
        return !first.isGone() && !second.isGone() && isOpen(first, second);
    }

    private boolean isOpen(Endpoint first, Endpoint second) {
        return !(first.isWorker && second.isWorker)
                && !cutTimes.containsKey(linkKey(first.process.nodeId(), second.process.nodeId()));
    }

    /** Returns whether every message that was sent over an existing link arrives exactly once. */
    public boolean isReliable() {
        return lossRate == 0 && backpressureRate == 0;
    }

    /** Returns how long two previously linked processes have been unlinked, or 0 if they are linked. */
    public long unlinkedNanos(Endpoint first, Endpoint second) {
        String link = linkKey(first.process.nodeId(), second.process.nodeId());
        long since = Math.min(first.goneAt, second.goneAt);
        for (Map<String, Long> cuts : List.of(cutTimes, first.cutTimesWhenGone, second.cutTimesWhenGone)) {
            since = Math.min(since, cuts.getOrDefault(link, Long.MAX_VALUE));
        }
        return Math.max(0, time.now().nanos() - since);
    }

    private static String linkKey(String first, String second) {
        return first.compareTo(second) < 0 ? first + "|" + second : second + "|" + first;
    }

    /** Decides which messages are lost. */
    public interface LossFilter {
        boolean isLost(ProcessId from, ProcessId to, Body message);
    }

    /** One process's view of its links. */
    public final class Endpoint implements Channel {

        public final ProcessId process;
        public final boolean isWorker;
        private final List<Consumer<? super MemberChange>> watchers = new ArrayList<>();
        private final Map<String, Member> members = new TreeMap<>();
        private final Map<Destination, Receiver> receivers = new HashMap<>();
        private final Queue<Runnable> deferred = new ArrayDeque<>();
        private boolean isFrozen;
        private long goneAt = Long.MAX_VALUE;
        private Map<String, Long> cutTimesWhenGone = Map.of();

        Endpoint(ProcessId process, boolean isWorker) {
            this.process = process;
            this.isWorker = isWorker;
        }

        /** Adds an instance from the configured member list that has not been linked yet. */
        public void addListedMember(String node) {
            members.put(node, new Member(node, null, MemberState.GONE, null, null, null, null, "new"));
        }

        private boolean isGone() {
            return goneAt != Long.MAX_VALUE;
        }

        private void notifyChange(Endpoint other, MemberState state) {
            notifyChange(other, state, state == MemberState.UP ? null : "cut");
        }

        private void notifyChange(Endpoint other, MemberState state, String problem) {
            Member current = new Member(other.process.nodeId(), other.process, state, null, null, null, null, problem);
            Member before = members.put(other.process.nodeId(), current);
            Member previous = before != null
                    ? before
                    : new Member(other.process.nodeId(), null, MemberState.GONE, null, null, null, null, "new");
            runWhenUnfrozen(() -> watchers.forEach(watcher -> watcher.accept(new MemberChange(previous, current))));
        }

        /** Freezes the process for the given time. Its links stay up, and it catches up with all events afterwards. */
        public void freeze(Duration duration) {
            isFrozen = true;
            time.at(time.now().nanos() + duration.toNanos(), () -> {
                isFrozen = false;
                runDeferredTasks();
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
            runDeferredTasks();
        }

        private void runDeferredTasks() {
            while (!isFrozen && !deferred.isEmpty()) {
                deferred.remove().run();
            }
        }

        @Override
        public boolean send(String node, Lane lane, Destination destination, Body body) {
            Endpoint to = endpoints.get(node);
            if (to == null || !areLinked(this, to)) {
                return false;
            }
            if (!healed && random.nextDouble() < backpressureRate) {
                return false;
            }
            messageCount++;
            byteCount += body.length();
            if (!healed && random.nextDouble() < lossRate || extraLoss.isLost(process, to.process, body)) {
                return true;
            }
            scheduleDelivery(to, destination, body);
            if (!healed && random.nextDouble() < duplicationRate) {
                scheduleDelivery(to, destination, body);
            }
            return true;
        }

        private void scheduleDelivery(Endpoint to, Destination destination, Body body) {
            long delay = healed
                    ? NANOS_PER_MILLI
                    : (long) (NANOS_PER_MILLI * (0.2 + (random.nextInt(20) == 0 ? 100 : 3) * random.nextDouble()));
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
            return usesDiscovery;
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
