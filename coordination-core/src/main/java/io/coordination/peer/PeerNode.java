package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.Ask;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.peer.PeerMessage.OfVoter;
import io.coordination.peer.PeerMessage.Read;
import io.coordination.peer.PeerMessage.Refused;
import io.coordination.peer.PeerMessage.State;
import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One process of the group: its claims, and its vote if it is a voter. A pure state machine: each event carries the
 * time, the output is messages, and {@link #due} returns the time of the next {@link #tick}. Not thread-safe.
 */
final class PeerNode {

    private static final long NANOS_PER_MICRO = 1_000;

    private final Membership member;
    private final long fingerprint;
    private final Ceiling ceiling;

    private final Requester requester;
    private @Nullable Voter voter;

    /** A newer process with this node id, if one exists. This process then stops sending messages. */
    private @Nullable ProcessId successor;

    private Moment lastLook;

    /**
     * The total time for which the monotonic clock was stopped while the machine was suspended. It is added to all
     * readings.
     */
    private long missed;

    PeerNode(
            Membership member,
            HybridClock clock,
            Recovery.Way way,
            Ceiling ceiling,
            Consumer<Resource> hints,
            Moment now) {
        this.member = member;
        this.fingerprint = member.group().fingerprint();
        this.ceiling = ceiling;
        this.lastLook = now;
        this.requester = new Requester(new Requests(member, clock, this::whyNotAsking, hints));
        if (member.group().isVoter(member.node())) {
            this.voter = voter(way, now);
        }
    }

    // ---- calls from the lock manager

    void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply, Moment clocks) {
        Moment now = watch(clocks);
        if (successor != null) {
            String why = String.valueOf(whyNotAsking());
            reply.accept(new AcquireAnswer.Unknown(NoMajorityException.mayNotAsk(request.resource(), why)));
        } else {
            requester.acquire(request, answer -> reply.accept(onItsClock(answer)), now);
        }
    }

    void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply, Moment clocks) {
        requester.renew(request, answer -> reply.accept(onItsClock(answer)), watch(clocks));
    }

    /**
     * Ends the claim of this ticket, if there is one.
     *
     * @param next the node id that gets the lease next if it requests it soon
     * @param reply runs when the wait for {@link Confirmations} ends
     */
    void release(Resource resource, Ticket ticket, @Nullable String next, Runnable reply, Moment clocks) {
        requester.release(resource, ticket, next, reply, watch(clocks));
    }

    boolean seemsFree(Resource resource, Moment clocks) {
        VoterRecord record = voter == null ? null : voter.record(resource);
        return record == null || record.isUnused(clocks.nanos() + missed);
    }

    // ---- from other processes

    void receive(Envelope envelope, Moment clocks) {
        Moment now = watch(clocks);
        ProcessId from = envelope.from();
        PeerMessage message = envelope.message();
        boolean isForAnother = envelope.incarnation() != Envelope.ANY
                && envelope.incarnation() != member.self().incarnation();
        if (successor != null || isForAnother) {
            return;
        }
        if (message instanceof Refused refused) {
            if (member.group().isVoter(from.nodeId())) {
                requester.requests.refusals.put(from.nodeId(), refused.reason());
            }
            return;
        }
        // The majorities of two different groups need not overlap
        if (envelope.fingerprint() != fingerprint) {
            String reason = member.node() + " is configured with a different group: " + member.group().inWords() + ". Give all instances the same coordination.peers settings.";
            member.out().answer(from, new Refused(reason));
            return;
        }
        learn(from, now);
        if (successor != null) {
            return;
        }
        // A voter confirms a Free even for a process whose requests it rejects
        if ((message instanceof OfVoter heard && !heard.confirmsFree()) || message instanceof State) {
            requester.requests.refusals.remove(from.nodeId());
        }
        if (message instanceof OfVoter answer) {
            if (member.group().isVoter(from.nodeId())) {
                requester.answered(from, answer, now);
                learnOfSelf(now);
            }
        } else if (voter != null) {
            if (message instanceof Ask ask) {
                voter.asked(from, ask, now);
            } else if (message instanceof Free free) {
                voter.freed(from, free, now);
            } else if (message instanceof Read read && member.group().isVoter(from.nodeId())) {
                voter.read(from, read, now);
            } else if (message instanceof State state) {
                voter.told(from, state, now);
                learnOfSelf(now);
            }
        }
    }

    void tick(Moment clocks) {
        Moment now = watch(clocks);
        if (voter != null && successor == null) {
            voter.tick(now);
        }
        requester.tick(now);
    }

    // ---- from the data directory

    void ceilingRaised(long bound, Moment clocks) {
        ceiling.raised(bound);
        ceilingTried(clocks);
    }

    /** Records a failure. Returns whether the previous attempt had succeeded. */
    boolean ceilingFailed(String reason, Moment clocks) {
        boolean isNews = ceiling.failed(reason);
        ceilingTried(clocks);
        return isNews;
    }

    private void ceilingTried(Moment clocks) {
        Moment now = watch(clocks);
        if (voter != null && successor == null) {
            voter.ceilingTried(now);
        }
    }

    // ---- queries

    long due() {
        long requested = requester.due();
        long due = voter == null || successor != null ? requested : Math.min(requested, voter.due());
        return due == Timers.NEVER ? due : due - missed;
    }

    /** Returns a reading of the clocks, corrected for the time during which the machine was suspended. */
    Moment here(Moment clocks) {
        return missed == 0 ? clocks : new Moment(clocks.nanos() + missed, clocks.micros());
    }

    PeerState state() {
        if (successor != null) {
            return PeerState.SUPERSEDED;
        }
        return isIn() ? PeerState.READY : PeerState.RECOVERING;
    }

    Map<String, String> refusals() {
        return Map.copyOf(requester.requests.refusals);
    }

    /** Returns whether this process's vote counts, or true if it is not a voter. */
    boolean isIn() {
        return voter == null || voter.isIn();
    }

    Requester requester() {
        return requester;
    }

    @Nullable
    Voter voter() {
        return voter;
    }

    // ---- steps

    private Voter voter(Recovery.Way way, Moment now) {
        long floor = voter == null ? ceiling.floor() : Math.max(ceiling.floor(), voter.highestFloor());
        return new Voter(member, new Recovery(member, way, now), ceiling, floor, now);
    }

    private @Nullable String whyNotAsking() {
        if (successor != null) {
            return "a newer process of " + member.node() + " was detected, with incarnation " + successor.incarnation() + "; this process has " + member.self().incarnation() + ". Stop one of them, or give them different values for coordination.node-id.";
        }
        // A cold start relies on processes making no requests while their own voter is still recovering
        return isIn()
                ? null
                : "it has just started. It can acquire locks once it has read the state of the other" + " voters, or has waited until all its earlier votes have expired.";
    }

    private void learn(ProcessId process, Moment now) {
        if (successor == null
                && process.nodeId().equals(member.node())
                && process.incarnation() > member.self().incarnation()) {
            successor = process;
            requester.disownAll(now);
        }
    }

    private void learnOfSelf(Moment now) {
        if (member.known().of(member.node()) > member.self().incarnation()) {
            learn(new ProcessId(member.node(), member.known().of(member.node())), now);
        }
    }

    private AcquireAnswer onItsClock(AcquireAnswer answer) {
        return answer instanceof AcquireAnswer.Granted granted
                ? new AcquireAnswer.Granted(
                        granted.tokenBase(), onItsClock(granted.countsFrom()), granted.othersMayWait())
                : answer;
    }

    private RenewAnswer onItsClock(RenewAnswer answer) {
        return answer instanceof RenewAnswer.Renewed renewed
                ? new RenewAnswer.Renewed(onItsClock(renewed.countsFrom()), renewed.othersMayWait())
                : answer;
    }

    private Moment onItsClock(Moment here) {
        return missed == 0 ? here : new Moment(here.nanos() - missed, here.micros());
    }

    /**
     * If the wall clock has run ahead of the monotonic clock, the machine was suspended or restored to an earlier
     * state, and this process may have lost grants, leases and messages. The clock then continues from where it would
     * have been, so that no stamp is reused.
     */
    private Moment watch(Moment clocks) {
        Moment now = here(clocks);
        long passed = now.nanos() - lastLook.nanos();
        long away = (now.micros() - lastLook.micros()) * NANOS_PER_MICRO - passed;
        lastLook = now;
        // The two clocks may run at different rates.
        if (away - passed / 50 <= member.times().clockDifference()) {
            return now;
        }
        missed += away + away / 50;
        now = here(clocks);
        lastLook = now;
        requester.disownAll(now);
        if (voter != null) {
            voter = voter(Recovery.Way.WAIT, now);
        }
        return now;
    }
}
