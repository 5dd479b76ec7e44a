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
import io.coordination.time.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A single voter, which grants, queues and refuses requests for every resource. After losing its memory, it does not
 * respond until other voters have sent it its earlier grants or those grants have expired; see {@link Recovery}.
 */
final class Voter {

    /** The voter refuses resources beyond this limit, because it could not send them all to a recovering voter. */
    static final int MOST_RESOURCES = State.MOST_PARTS * StateParts.LEAST_LEASES;

    /**
     * The maximum number of requests that wait for the ceiling to be stored. Further requests are dropped, and their
     * senders retry.
     */
    private static final int MOST_UNCOVERED = 1_000;

    private final Membership member;
    private final Recovery recovery;
    private final Ceiling ceiling;

    /** Two generations of records, swapped every {@code keep} interval, which avoids a timer per record. */
    private Map<Resource, VoterRecord> young = new HashMap<>();

    private Map<Resource, VoterRecord> old = new HashMap<>();
    private final Timers<Resource> timers = new Timers<>();

    private final List<Uncovered> uncovered = new ArrayList<>();
    private long nextSwap;
    private final Answers answers;

    /** @param floor no token base at or below this value is granted */
    Voter(Membership member, Recovery recovery, Ceiling ceiling, long floor, Moment now) {
        this.member = member;
        this.recovery = recovery;
        this.ceiling = ceiling;
        this.answers = new Answers(member, Math.max(0, floor));
        this.nextSwap = now.nanos() + member.times().keep();
    }

    // ---- events

    void asked(ProcessId from, Ask ask, Moment now) {
        if (!recovery.isIn()) {
            return;
        }
        String reason = whyRefused(from, ask);
        if (reason != null) {
            answers.refuse(from, reason);
            return;
        }
        ceiling.want(ask.base());
        // A base above the stored ceiling could be forgotten and issued again
        if (ask.base() > ceiling.stored()) {
            // The write takes a few milliseconds. Keep the request, or the requester would have to wait for its next
            // retry.
            if (uncovered.size() < MOST_UNCOVERED) {
                uncovered.add(new Uncovered(from, ask));
            }
            return;
        }
        VoterRecord record = find(ask);
        if (record == null && size() >= MOST_RESOURCES) {
            answers.refuse(from, "more than " + MOST_RESOURCES + " resources are held or waited for");
            return;
        }
        VoterRecord target = record == null ? make(ask.resource()) : record;
        target.ask(from, ask, now);
        timers.set(ask.resource(), target.due());
    }

    private @Nullable String whyRefused(ProcessId from, Ask ask) {
        if (!ask.ticket().owner().equals(from)) {
            return "the request carries a ticket of " + ask.ticket().owner() + ". Please report this as a bug.";
        }
        if (ask.lease().toNanos() > member.times().longestGrant()) {
            return "the requested lease of " + ask.lease() + " exceeds the maximum of " + member.group().longestGrant() + ". Set the same coordination.peers.grant on all instances.";
        }
        return member.group().workersMayAsk() || member.group().isVoter(from.nodeId())
                ? null
                : from.nodeId() + " is not a voter, and workers may not request locks." + " Set coordination.peers.workers=true on all instances, or make it a voter.";
    }

    /** Serves or refuses the requests that were waiting for the ceiling to be stored. */
    void ceilingTried(Moment now) {
        List<Uncovered> waiting = List.copyOf(uncovered);
        uncovered.clear();
        String failure = ceiling.failure();
        for (Uncovered one : waiting) {
            if (failure == null) {
                asked(one.from, one.ask, now);
            } else {
                answers.refuse(
                        one.from,
                        "it cannot store its token ceiling: " + failure + ". Check its data directory and the disk.");
            }
        }
    }

    void freed(ProcessId from, Free free, Moment now) {
        if (!recovery.isIn()) {
            return;
        }
        // A request that is still waiting for the ceiling must not be granted after its release is confirmed
        uncovered.removeIf(waiting -> waiting.isEndedBy(from, free));
        VoterRecord record = find(free);
        if (record == null && free.next() != null && size() < MOST_RESOURCES) {
            record = make(free.resource());
        }
        if (record != null) {
            record.free(from, free, now);
            timers.set(free.resource(), record.due());
        }
        answers.send(from, Stale.confirming(free));
    }

    /** Records the new incarnation before sending the leases, so that every later grant carries that incarnation. */
    void read(ProcessId from, Read read, Moment now) {
        member.known().learn(from.nodeId(), from.incarnation());
        boolean recovers = !recovery.isIn();
        List<KnownLease> leases = recovers
                ? List.of()
                : records()
                        .map(record -> record.lease(now))
                        .filter(Objects::nonNull)
                        .toList();
        List<List<KnownLease>> parts = StateParts.of(leases, member.self());
        Standing standing = new Standing(member.known().all(), highestFloor());
        for (int part = 0; part < parts.size(); part++) {
            List<KnownLease> some = parts.get(part);
            answers.send(
                    from,
                    new State(read.attempt(), standing, recovers, recovery.coldVector(), part, parts.size(), some));
        }
    }

    void told(ProcessId from, State state, Moment now) {
        if (recovery.isIn()) {
            return;
        }
        recovery.told(from, state, now);
        if (recovery.isIn()) {
            enter(now);
        }
    }

    void tick(Moment now) {
        if (!recovery.isIn()) {
            recovery.tick(now);
            if (!recovery.isIn()) {
                return;
            }
            enter(now);
        }
        for (Resource due = timers.takeDue(now.nanos()); due != null; due = timers.takeDue(now.nanos())) {
            VoterRecord record = record(due);
            if (record != null) {
                record.tick(now);
                timers.set(due, Math.max(record.due(), now.nanos() + 1));
            }
        }
        if (nextSwap <= now.nanos()) {
            nextSwap = now.nanos() + member.times().keep();
            swap(now);
        }
    }

    // ---- queries

    boolean isIn() {
        return recovery.isIn();
    }

    long due() {
        if (!recovery.isIn()) {
            return recovery.due();
        }
        return Math.min(timers.due(), size() == 0 ? Timers.NEVER : nextSwap);
    }

    int size() {
        return young.size() + old.size();
    }

    @Nullable
    VoterRecord record(Resource resource) {
        VoterRecord record = young.get(resource);
        return record == null ? old.get(resource) : record;
    }

    // ---- steps

    /**
     * Adopts the state received from the other voters. If recovery relies on the wall clock, the floor is at least the
     * current time.
     */
    private void enter(Moment now) {
        answers.floorOfAll = Math.max(answers.floorOfAll, recovery.floor(now));
        recovery.adopt((lease, until) -> {
            if (until > now.nanos()) {
                VoterRecord record = record(lease.resource());
                (record == null ? make(lease.resource()) : record).adopt(lease, until);
            }
        });
    }

    private @Nullable VoterRecord find(OfRequester message) {
        VoterRecord record = young.get(message.resource());
        if (record == null) {
            record = old.remove(message.resource());
            if (record != null) {
                young.put(message.resource(), record);
            }
        }
        return record;
    }

    private VoterRecord make(Resource resource) {
        VoterRecord record = new VoterRecord(answers, resource);
        young.put(resource, record);
        return record;
    }

    private void swap(Moment now) {
        old.forEach((resource, record) -> {
            if (record.isIdle(now)) {
                answers.floorOfAll = Math.max(answers.floorOfAll, record.floor());
            } else {
                young.put(resource, record);
            }
        });
        old = young;
        young = new HashMap<>();
    }

    long highestFloor() {
        return records().mapToLong(VoterRecord::floor).reduce(answers.floorOfAll, Math::max);
    }

    private Stream<VoterRecord> records() {
        return Stream.concat(young.values().stream(), old.values().stream());
    }

    private record Uncovered(ProcessId from, Ask ask) {

        boolean isEndedBy(ProcessId sender, Free free) {
            return from.equals(sender)
                    && ask.resource().equals(free.resource())
                    && ask.stamp().nanos() < free.stamp().nanos();
        }
    }
}
