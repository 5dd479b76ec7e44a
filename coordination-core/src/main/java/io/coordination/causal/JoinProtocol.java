package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.causal.SyncMessage.CutPart;
import io.coordination.causal.SyncMessage.CutRequest;
import io.coordination.causal.SyncMessage.Phase;
import io.coordination.channel.MalformedMessageException;
import io.coordination.time.Alarm;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the point from which this process starts: a {@link Cut} from a process that has joined, or the first messages
 * if there is no such process. A process that lacks messages that the others have discarded resynchronizes in the same
 * way.
 */
final class JoinProtocol {

    /** Other processes may be starting too, and links take a moment to establish. */
    private static final long DISCOVERY_WAIT = 1_000_000_000;

    /**
     * Applies while links are missing, because messages published before the other processes are found do not reach
     * them.
     */
    private static final long LINK_WAIT = 5 * DISCOVERY_WAIT;

    /** A linked process that sends no digest within this time is assumed not to take part in messaging. */
    private static final long DIGEST_TIMEOUT = 3 * DISCOVERY_WAIT;

    private static final long RETRY_INTERVAL = 200_000_000;

    /** After this many unanswered requests, the cut is requested from the next process, and the limit doubles. */
    private static final int INITIAL_REQUEST_LIMIT = 15;

    private static final int MAX_REQUEST_LIMIT = 20 * INITIAL_REQUEST_LIMIT;

    private final KnownProcesses processes;
    private final BroadcastEffects effects;
    private final DeliveryTracker deliveries;
    private Phase phase = Phase.JOINING;
    /** The other instances that were running at startup; null if that is unknown. */
    private @Nullable Set<String> runningNodes;

    private long startedAt = Alarm.NEVER;
    private long nextRequestAt = Alarm.NEVER;

    /** The donor, which is the process from which a cut is requested. */
    private @Nullable ProcessId donor;

    private long attempt;
    private int requestCount;
    private int requestLimit = INITIAL_REQUEST_LIMIT;
    private int nextPart;
    private Map<ProcessId, Long> delivered = Map.of();
    private ByteArrayOutputStream parts = new ByteArrayOutputStream();

    JoinProtocol(KnownProcesses processes, BroadcastEffects effects, DeliveryTracker deliveries) {
        this.processes = processes;
        this.effects = effects;
        this.deliveries = deliveries;
        // Higher than the attempts of earlier processes with this node id, so that responses to those are ignored
        this.attempt = processes.self.incarnation() << 10;
    }

    Phase phase() {
        return phase;
    }

    boolean isJoined() {
        return phase == Phase.JOINED;
    }

    boolean usesMemberList() {
        return runningNodes == null;
    }

    void start(@Nullable Set<String> others, long now) {
        runningNodes = others;
        startedAt = now;
        scheduleRequest(now);
    }

    /** Called when other processes have discarded messages that this process lacks. */
    void resync(ProcessId from, long now) {
        if (phase == Phase.JOINED) {
            phase = Phase.RESYNCING;
            delivered = processes.reached();
            selectDonor(from, now);
        }
    }

    void leave() {
        enterPhase(Phase.LEAVING);
    }

    private void enterPhase(Phase next) {
        phase = next;
        nextRequestAt = Alarm.NEVER;
        donor = null;
        parts = new ByteArrayOutputStream();
    }

    /** Returns whether this process has just joined without a cut. */
    boolean tick(boolean isAlone, long now) {
        if (nextRequestAt > now) {
            effects.scheduleTick(nextRequestAt);
            return false;
        }
        if (phase == Phase.JOINING && donor == null && (Set.of().equals(runningNodes) || isFirstToJoin(isAlone, now))) {
            enterPhase(Phase.JOINED);
            return true;
        }
        if (donor == null || ++requestCount > requestLimit || !processes.isLinked(donor)) {
            requestLimit = donor == null ? INITIAL_REQUEST_LIMIT : Math.min(MAX_REQUEST_LIMIT, 2 * requestLimit);
            selectDonor(nextDonor(donor), now);
        }
        if (donor != null) {
            effects.send(donor, new CutRequest(attempt, nextPart, delivered));
        }
        scheduleRequest(now + RETRY_INTERVAL);
        return false;
    }

    private void selectDonor(@Nullable ProcessId process, long now) {
        donor = process;
        attempt++;
        requestCount = 0;
        nextPart = 0;
        parts = new ByteArrayOutputStream();
        scheduleRequest(now);
    }

    private void scheduleRequest(long nanos) {
        nextRequestAt = nanos;
        effects.scheduleTick(nanos);
    }

    /** Returns the next process that could supply a cut, after the given process has failed to respond. */
    private @Nullable ProcessId nextDonor(@Nullable ProcessId previous) {
        NavigableSet<ProcessId> candidates = processes.remotes.values().stream()
                .filter(remote -> remote.linked && remote.phase != null && remote.phase != Phase.JOINING)
                .map(remote -> remote.process)
                .collect(Collectors.toCollection(TreeSet::new));
        ProcessId next = previous == null ? null : candidates.higher(previous);
        return next != null || candidates.isEmpty() ? next : candidates.first();
    }

    /** Among processes that start at the same time, the process with the lowest id does not wait for the others. */
    private boolean isFirstToJoin(boolean isAlone, long now) {
        if (now - startedAt < (isAlone || hasDiscoveredOthers() ? DISCOVERY_WAIT : LINK_WAIT)) {
            return false;
        }
        return processes.remotes.values().stream().noneMatch(remote -> {
            boolean isUnresponsive = remote.phase == null && now - startedAt >= DIGEST_TIMEOUT;
            boolean hasHigherId = remote.phase == Phase.JOINING && remote.process.compareTo(processes.self) > 0;
            return remote.linked && !isUnresponsive && !hasHigherId;
        });
    }

    /** A running instance that has not sent a digest yet may already have joined. */
    private boolean hasDiscoveredOthers() {
        if (runningNodes == null) {
            return processes.remotes.values().stream().anyMatch(remote -> remote.linked);
        }
        return processes.remotes.values().stream()
                .filter(remote -> remote.linked && remote.phase != null)
                .map(remote -> remote.process.nodeId())
                .collect(Collectors.toSet())
                .containsAll(runningNodes);
    }

    /** Accepts a part of the cut. Returns whether it was the last part, in which case this process has now joined. */
    boolean receivePart(ProcessId from, CutPart part, long now) {
        if (phase != Phase.JOINING && phase != Phase.RESYNCING
                || !from.equals(donor)
                || part.attempt() != attempt
                || part.part() != nextPart) {
            return false;
        }
        parts.writeBytes(part.bytes().bytes());
        requestCount = 0;
        nextPart++;
        if (nextPart < part.parts()) {
            scheduleRequest(now);
            return false;
        }
        try {
            applyCut(SyncReader.readCut(from, parts.toByteArray()));
        } catch (MalformedMessageException e) {
            effects.reportDropped(DropReason.IMPOSSIBLE);
            return false;
        }
        enterPhase(Phase.JOINED);
        return true;
    }

    private void applyCut(Cut cut) {
        Map<ProcessId, Long> begin = new TreeMap<>(cut.terminated());
        begin.putAll(cut.begin());
        begin.forEach((sender, last) -> {
            long first = processes.delivered(sender) + 1;
            boolean isTerminated = !cut.begin().containsKey(sender) && processes.recordDeparture(sender, last);
            SenderLog log = isTerminated ? null : processes.getOrCreateLog(sender);
            if (log != null) {
                // Do this even if more was delivered here: later processes start after the messages that this process
                // has discarded, and need a consistent cut
                log.skipThrough(last);
            }
            long skipped = processes.delivered(sender);
            if (phase == Phase.RESYNCING && first <= skipped) {
                effects.notifyObservers(
                        observer -> observer.skipped(new MessagesSkipped(sender, first, skipped, true)));
                processes.includeDependencies(sender, cut.begin());
            }
        });
        if (!cut.snapshots().isEmpty()) {
            processes.recordRestoredState(cut.delivered());
            deliveries.addDependencies(cut.delivered().keySet());
        }
        effects.addBarrier();
        effects.restoreState(cut.snapshots(), Map.copyOf(processes.restoredAhead()));
    }
}
