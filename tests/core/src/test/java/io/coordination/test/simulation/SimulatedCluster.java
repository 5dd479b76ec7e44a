package io.coordination.test.simulation;

import io.coordination.ProcessId;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.peer.Envelope;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerMessage;
import io.coordination.peer.PeerState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Voters and workers on a network where every message takes the same time, and is lost only if the test cuts its link.
 * The outcome is therefore exact, and messages are counted. Messages that an instance sends to itself do not use the
 * network.
 */
final class SimulatedCluster {

    static final long NANOS_PER_MILLI = 1_000_000;

    /** The time that one message takes to arrive. */
    static final long DELAY_NANOS = 10 * NANOS_PER_MILLI;

    static final Duration LEASE = Duration.ofSeconds(10);

    /** The maximum difference between wall clocks. Unused records are retained for twice as long. */
    static final Duration CLOCK_DIFFERENCE = Duration.ofSeconds(1);

    static final LockOptions LONG_WAIT = LockOptions.defaults()
            .withLease(LEASE)
            .withWaitAtMost(Duration.ofHours(10))
            .withMaximumHold(Duration.ofHours(10));

    private final EventQueue eventQueue = new EventQueue();
    private final PeerGroup group;
    private final Map<String, SimulatedProcess> running = new LinkedHashMap<>();
    private final Map<String, Long> incarnations = new HashMap<>();
    private final Map<String, Integer> sentByKind = new TreeMap<>();
    private final Map<String, Integer> sentByNode = new TreeMap<>();
    private final Map<String, Long> speedUpNanosByLink = new HashMap<>();
    private final Set<String> cutLinks = new HashSet<>();
    private final Queue<Envelope> undelivered = new ArrayDeque<>();
    private boolean withoutDelay;

    /** Returns a cluster with equal clocks, in which all voters have recovered. */
    static SimulatedCluster of(int voters, int workers) {
        SimulatedCluster cluster = new SimulatedCluster(voters);
        cluster.group.voters().forEach(voter -> cluster.start(voter, 0));
        for (int worker = 1; worker <= workers; worker++) {
            cluster.start(worker(worker), 0);
        }
        cluster.awaitRecovery();
        return cluster;
    }

    /** Creates a cluster in which no process is running yet. */
    SimulatedCluster(int voters) {
        group = new PeerGroup(
                IntStream.rangeClosed(1, voters)
                        .mapToObj(SimulatedCluster::voter)
                        .toList(),
                LEASE,
                CLOCK_DIFFERENCE,
                true);
    }

    static String voter(int number) {
        return "voter-" + number;
    }

    /**
     * Returns the node id of a worker. It is zero-padded to sort by number, because the node id breaks ties between
     * requests made at the same time.
     */
    static String worker(int number) {
        return String.format("worker-%03d", number);
    }

    // ---- processes

    /**
     * Starts a process.
     *
     * @param aheadMillis how far its wall clock is ahead of the simulation time
     */
    void start(String node, long aheadMillis) {
        long incarnation = incarnations.merge(node, 1L, Long::sum);
        SimulatedMachine machine = new SimulatedMachine(eventQueue, 1, aheadMillis * 1_000);
        running.put(
                node, new SimulatedProcess(new ProcessId(node, incarnation), group, machine, this::send, member -> {}));
    }

    /** Kills the process. Messages in flight to it are lost. */
    void crash(String node) {
        SimulatedProcess process = process(node);
        process.machine.kill();
        process.leaseStore.close();
        running.remove(node);
    }

    SimulatedProcess process(String node) {
        return Objects.requireNonNull(running.get(node), node);
    }

    List<SimulatedProcess> processes() {
        return List.copyOf(running.values());
    }

    boolean isRunning(String node) {
        return running.containsKey(node);
    }

    boolean isReady(String node) {
        return isRunning(node) && process(node).leaseStore.state() == PeerState.READY;
    }

    /** Lets the voters wait until any earlier grants have expired. Messages sent in the meantime are not counted. */
    void awaitRecovery() {
        advance(LEASE.toNanos() * 2);
        resetCounts();
    }

    // ---- links

    void cut(String from, String to) {
        cutLinks.add(from + ">" + to);
    }

    void restoreLinks() {
        cutLinks.clear();
    }

    /** Makes messages on this link arrive the given time earlier than other messages sent at the same time. */
    void speedUp(String from, String to, long nanos) {
        speedUpNanosByLink.put(from + ">" + to, nanos);
    }

    private void send(Envelope envelope) {
        String from = envelope.from().nodeId();
        boolean isConfirmation = envelope.message() instanceof PeerMessage.OfVoter response && response.confirmsFree();
        sentByKind.merge(
                isConfirmation ? "confirmation" : envelope.message().getClass().getSimpleName(), 1, Integer::sum);
        sentByNode.merge(from, 1, Integer::sum);
        String link = from + ">" + envelope.to();
        if (cutLinks.contains(link)) {
            return;
        }
        if (withoutDelay) {
            undelivered.add(envelope);
        } else {
            eventQueue.schedule(DELAY_NANOS - speedUpNanosByLink.getOrDefault(link, 0L), () -> deliver(envelope));
        }
    }

    private void deliver(Envelope envelope) {
        SimulatedProcess to = running.get(envelope.to());
        if (to != null) {
            to.machine.execute(() -> to.leaseStore.receive(envelope));
        }
    }

    /**
     * From now on, messages take no time. They arrive when the test delivers them, in the order in which they were
     * sent.
     */
    void disableDelay() {
        withoutDelay = true;
    }

    void deliverAll() {
        for (Envelope next = undelivered.poll(); next != null; next = undelivered.poll()) {
            deliver(next);
        }
    }

    // ---- message counts

    /** Returns the number of messages by kind since the counts were last reset. */
    Map<String, Integer> sent() {
        return Map.copyOf(sentByKind);
    }

    int sentBy(String node) {
        return sentByNode.getOrDefault(node, 0);
    }

    int messageCount() {
        return sentByKind.values().stream().mapToInt(Integer::intValue).sum();
    }

    void resetCounts() {
        sentByKind.clear();
        sentByNode.clear();
    }

    // ---- time

    long now() {
        return eventQueue.now();
    }

    void schedule(long nanos, Runnable action) {
        eventQueue.schedule(nanos, action);
    }

    void advance(long nanos) {
        long end = eventQueue.now() + nanos;
        while (eventQueue.runNext(end)) {}
    }

    /** Advances time until the condition holds, up to a timeout. Returns the elapsed time. */
    long advanceUntil(BooleanSupplier condition, long timeout) {
        long startedAt = eventQueue.now();
        while (!condition.getAsBoolean()) {
            if (!eventQueue.runNext(startedAt + timeout)) {
                throw new AssertionError("The condition was not met within " + timeout / NANOS_PER_MILLI + " ms");
            }
        }
        return eventQueue.now() - startedAt;
    }

    // ---- acquisitions

    TrackedAcquisition request(String node, Resource resource) {
        return request(node, resource, LONG_WAIT);
    }

    TrackedAcquisition request(String node, Resource resource, LockOptions options) {
        return new TrackedAcquisition(process(node), resource, options, eventQueue);
    }

    /** Requests the resource, and advances time until it is granted. */
    TrackedAcquisition acquire(String node, Resource resource) {
        TrackedAcquisition acquisition = request(node, resource);
        advanceUntil(acquisition::isGranted, 10 * LEASE.toNanos());
        // Let the remaining responses arrive, which were not needed for the majority.
        advance(2 * DELAY_NANOS);
        return acquisition;
    }

    List<TrackedAcquisition> requestAll(List<String> nodes, Resource resource) {
        List<TrackedAcquisition> acquisitions = new ArrayList<>();
        nodes.forEach(node -> acquisitions.add(request(node, resource)));
        return acquisitions;
    }
}
