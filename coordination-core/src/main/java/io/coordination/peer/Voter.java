package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Resource;
import io.coordination.peer.PeerMessage.Ask;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.peer.PeerMessage.KnownLease;
import io.coordination.peer.PeerMessage.OfRequester;
import io.coordination.peer.PeerMessage.Read;
import io.coordination.peer.PeerMessage.Stale;
import io.coordination.peer.PeerMessage.Standing;
import io.coordination.peer.PeerMessage.State;
import io.coordination.runtime.LogText;
import io.coordination.time.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A single voter, which grants, queues and refuses requests for every resource. After losing its state in a restart, it
 * does not respond until other voters have sent it its earlier grants or those grants have expired; see
 * {@link Recovery}.
 */
final class Voter {

    /** The voter refuses resources beyond this limit, because it could not send them all to a recovering voter. */
    static final int MAX_RESOURCES = State.MAX_PARTS * StateParts.MIN_LEASES_PER_PART;

    /**
     * The maximum number of requests that wait for the token ceiling (the persisted upper bound on fencing tokens) to
     * be stored. Further requests are dropped, and their senders retry.
     */
    private static final int MAX_PENDING_REQUESTS = 1_000;

    private final PeerContext context;
    private final Recovery recovery;
    private final Ceiling ceiling;

    /** Two generations of records, swapped once per record retention period, which avoids a timer per record. */
    private Map<Resource, VoterRecord> youngRecords = new HashMap<>();

    private Map<Resource, VoterRecord> oldRecords = new HashMap<>();
    private final Timers<Resource> timers = new Timers<>();

    private final List<PendingRequest> pendingRequests = new ArrayList<>();
    private long nextSwapAt;
    private final VoterResponder responder;

    /**
     * Creates a voter.
     *
     * @param floor no fencing token base at or below this value is granted
     */
    Voter(PeerContext context, Recovery recovery, Ceiling ceiling, long floor, Moment now) {
        this.context = context;
        this.recovery = recovery;
        this.ceiling = ceiling;
        this.responder = new VoterResponder(context, Math.max(0, floor));
        this.nextSwapAt = now.nanos() + context.times().recordRetention();
    }

    // ---- events

    void onAcquire(ProcessId from, Ask request, Moment now) {
        if (!recovery.isRecovered()) {
            return;
        }
        String reason = refusalReason(from, request);
        if (reason != null) {
            responder.refuse(from, reason);
            return;
        }
        ceiling.ensureAbove(request.base());
        // A token base above the stored ceiling could be issued again after a restart
        if (request.base() > ceiling.stored()) {
            // The write takes a few milliseconds. Keep the request, or the requester would have to wait for its next
            // retry.
            if (pendingRequests.size() < MAX_PENDING_REQUESTS) {
                pendingRequests.add(new PendingRequest(from, request));
            }
            return;
        }
        VoterRecord record = findAndPromote(request);
        if (record == null && size() >= MAX_RESOURCES) {
            responder.refuse(from, "more than " + MAX_RESOURCES + " resources are held or waited for");
            return;
        }
        VoterRecord target = record == null ? createRecord(request.resource()) : record;
        target.request(from, request, now);
        timers.set(request.resource(), target.nextDeadline());
    }

    private @Nullable String refusalReason(ProcessId from, Ask request) {
        if (!request.ticket().owner().equals(from)) {
            return "the request carries a ticket of " + request.ticket().owner() + ". Please report this as a bug.";
        }
        if (request.lease().toNanos() > context.times().longestGrant()) {
            return "the requested lease of " + LogText.of(request.lease()) + " exceeds the maximum of "
                    + LogText.of(context.group().longestGrant())
                    + ". Set the same coordination.peers.grant on all instances.";
        }
        return context.group().workersMayAsk() || context.group().isVoter(from.nodeId())
                ? null
                : from.nodeId() + " is not a voter, and workers may not request locks."
                        + " Set coordination.peers.workers=true on all instances, or make it a voter.";
    }

    /** Serves or refuses the requests that were waiting for the ceiling to be stored. */
    void onCeilingWriteCompleted(Moment now) {
        List<PendingRequest> waiting = List.copyOf(pendingRequests);
        pendingRequests.clear();
        String failure = ceiling.failure();
        for (PendingRequest pending : waiting) {
            if (failure == null) {
                onAcquire(pending.from, pending.request, now);
            } else {
                responder.refuse(
                        pending.from,
                        "it cannot store its token ceiling: " + failure + ". Check its data directory and the disk.");
            }
        }
    }

    void onFree(ProcessId from, Free free, Moment now) {
        if (!recovery.isRecovered()) {
            return;
        }
        // A request that is still waiting for the ceiling must not be granted after its release is confirmed
        pendingRequests.removeIf(waiting -> waiting.isEndedBy(from, free));
        VoterRecord record = findAndPromote(free);
        if (record == null && free.next() != null && size() < MAX_RESOURCES) {
            record = createRecord(free.resource());
        }
        if (record != null) {
            record.free(from, free, now);
            timers.set(free.resource(), record.nextDeadline());
        }
        responder.send(from, Stale.confirming(free));
    }

    /**
     * Sends the known leases to a recovering voter. Records that voter's new incarnation first, so that every later
     * grant includes it.
     */
    void read(ProcessId from, Read read, Moment now) {
        context.knownIncarnations().record(from.nodeId(), from.incarnation());
        boolean isRecovering = !recovery.isRecovered();
        List<KnownLease> leases = isRecovering
                ? List.of()
                : records()
                        .map(record -> record.lease(now))
                        .filter(Objects::nonNull)
                        .toList();
        List<List<KnownLease>> parts = StateParts.split(leases, context.self());
        Standing standing = new Standing(context.knownIncarnations().all(), highestFloor());
        for (int part = 0; part < parts.size(); part++) {
            List<KnownLease> partLeases = parts.get(part);
            responder.send(
                    from,
                    new State(
                            read.attempt(),
                            standing,
                            isRecovering,
                            recovery.coldVector(),
                            part,
                            parts.size(),
                            partLeases));
        }
    }

    void onState(ProcessId from, State state, Moment now) {
        if (recovery.isRecovered()) {
            return;
        }
        recovery.onState(from, state, now);
        if (recovery.isRecovered()) {
            finishRecovery(now);
        }
    }

    void tick(Moment now) {
        if (!recovery.isRecovered()) {
            recovery.tick(now);
            if (!recovery.isRecovered()) {
                return;
            }
            finishRecovery(now);
        }
        for (Resource resource = timers.pollDue(now.nanos());
                resource != null;
                resource = timers.pollDue(now.nanos())) {
            VoterRecord record = record(resource);
            if (record != null) {
                record.tick(now);
                timers.set(resource, Math.max(record.nextDeadline(), now.nanos() + 1));
            }
        }
        if (nextSwapAt <= now.nanos()) {
            nextSwapAt = now.nanos() + context.times().recordRetention();
            swapGenerations(now);
        }
    }

    // ---- queries

    boolean isVoting() {
        return recovery.isRecovered();
    }

    long nextDeadline() {
        if (!recovery.isRecovered()) {
            return recovery.nextDeadline();
        }
        return Math.min(timers.nextDeadline(), size() == 0 ? Timers.NEVER : nextSwapAt);
    }

    int size() {
        return youngRecords.size() + oldRecords.size();
    }

    @Nullable
    VoterRecord record(Resource resource) {
        VoterRecord record = youngRecords.get(resource);
        return record == null ? oldRecords.get(resource) : record;
    }

    // ---- steps

    /**
     * Adopts the state received from the other voters. If recovery relies on the wall clock, the floor is at least the
     * current time.
     */
    private void finishRecovery(Moment now) {
        responder.globalFloor = Math.max(responder.globalFloor, recovery.floor(now));
        recovery.adopt((lease, until) -> {
            if (until > now.nanos()) {
                VoterRecord record = record(lease.resource());
                (record == null ? createRecord(lease.resource()) : record).adopt(lease, until);
            }
        });
    }

    private @Nullable VoterRecord findAndPromote(OfRequester message) {
        VoterRecord record = youngRecords.get(message.resource());
        if (record == null) {
            record = oldRecords.remove(message.resource());
            if (record != null) {
                youngRecords.put(message.resource(), record);
            }
        }
        return record;
    }

    private VoterRecord createRecord(Resource resource) {
        VoterRecord record = new VoterRecord(responder, resource);
        youngRecords.put(resource, record);
        return record;
    }

    private void swapGenerations(Moment now) {
        oldRecords.forEach((resource, record) -> {
            if (record.isIdle(now)) {
                responder.globalFloor = Math.max(responder.globalFloor, record.floor());
            } else {
                youngRecords.put(resource, record);
            }
        });
        oldRecords = youngRecords;
        youngRecords = new HashMap<>();
    }

    long highestFloor() {
        return records().mapToLong(VoterRecord::floor).reduce(responder.globalFloor, Math::max);
    }

    private Stream<VoterRecord> records() {
        return Stream.concat(youngRecords.values().stream(), oldRecords.values().stream());
    }

    private record PendingRequest(ProcessId from, Ask request) {

        boolean isEndedBy(ProcessId sender, Free free) {
            return from.equals(sender)
                    && request.resource().equals(free.resource())
                    && request.stamp().nanos() < free.stamp().nanos();
        }
    }
}
