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
 * One process of the group: its claims (requested or held leases), and its voter if it has a vote. A pure state
 * machine: each event carries the time, the output is messages, and {@link #nextDeadline} returns the time of the next
 * {@link #tick}. Not thread-safe.
 */
final class PeerNode {

    private static final long NANOS_PER_MICRO = 1_000;

    private final PeerContext membership;
    private final long fingerprint;
    private final Ceiling ceiling;

    private final Requester requester;
    private @Nullable Voter voter;

    /** A newer process with this node id, if one exists. This process then stops sending messages. */
    private @Nullable ProcessId successor;

    private Moment lastReading;

    /**
     * The total time for which the monotonic clock was stopped while the machine was suspended. It is added to all
     * readings.
     */
    private long suspendedNanos;

    PeerNode(
            PeerContext membership,
            HybridClock clock,
            Recovery.Mode recoveryMode,
            Ceiling ceiling,
            Consumer<Resource> hints,
            Moment now) {
        this.membership = membership;
        this.fingerprint = membership.group().fingerprint();
        this.ceiling = ceiling;
        this.lastReading = now;
        this.requester = new Requester(new RequestSender(membership, clock, this::requestBlockReason, hints));
        if (membership.group().isVoter(membership.node())) {
            this.voter = voter(recoveryMode, now);
        }
    }

    // ---- calls from the lock manager

    void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply, Moment clocks) {
        Moment now = correctForSuspension(clocks);
        if (successor != null) {
            String reason = String.valueOf(requestBlockReason());
            reply.accept(new AcquireAnswer.Unknown(NoMajorityException.requestNotAllowed(request.resource(), reason)));
        } else {
            requester.acquire(request, result -> reply.accept(toCallerClock(result)), now);
        }
    }

    void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply, Moment clocks) {
        requester.renew(request, result -> reply.accept(toCallerClock(result)), correctForSuspension(clocks));
    }

    /**
     * Ends the claim of this ticket, if there is one.
     *
     * @param next the node id that gets the lease next if it requests it soon
     * @param reply runs when the wait for {@link Confirmations} ends
     */
    void release(Resource resource, Ticket ticket, @Nullable String next, Runnable reply, Moment clocks) {
        requester.release(resource, ticket, next, reply, correctForSuspension(clocks));
    }

    boolean seemsFree(Resource resource, Moment clocks) {
        VoterRecord record = voter == null ? null : voter.record(resource);
        return record == null || record.isUnused(clocks.nanos() + suspendedNanos);
    }

    // ---- from other processes

    void receive(Envelope envelope, Moment clocks) {
        Moment now = correctForSuspension(clocks);
        ProcessId from = envelope.from();
        PeerMessage message = envelope.message();
        boolean isForAnotherProcess = envelope.incarnation() != Envelope.ANY
                && envelope.incarnation() != membership.self().incarnation();
        if (successor != null || isForAnotherProcess) {
            return;
        }
        if (message instanceof Refused refused) {
            if (membership.group().isVoter(from.nodeId())) {
                requester.requests.refusals.put(from.nodeId(), refused.reason());
            }
            return;
        }
        // The majorities of two different groups need not overlap
        if (envelope.fingerprint() != fingerprint) {
            String reason = membership.node() + " is configured with a different group: "
                    + membership.group().inWords() + ". Give all instances the same coordination.peers settings.";
            membership.outbox().sendResponse(from, new Refused(reason));
            return;
        }
        detectSuccessor(from, now);
        if (successor != null) {
            return;
        }
        // A voter confirms a Free even for a process whose requests it rejects
        if ((message instanceof OfVoter response && !response.confirmsFree()) || message instanceof State) {
            requester.requests.refusals.remove(from.nodeId());
        }
        if (message instanceof OfVoter result) {
            if (membership.group().isVoter(from.nodeId())) {
                requester.onResponse(from, result, now);
                checkForSuccessor(now);
            }
        } else if (voter != null) {
            if (message instanceof Ask ask) {
                voter.onAcquire(from, ask, now);
            } else if (message instanceof Free free) {
                voter.onFree(from, free, now);
            } else if (message instanceof Read read && membership.group().isVoter(from.nodeId())) {
                voter.read(from, read, now);
            } else if (message instanceof State state) {
                voter.onState(from, state, now);
                checkForSuccessor(now);
            }
        }
    }

    void tick(Moment clocks) {
        Moment now = correctForSuspension(clocks);
        if (voter != null && successor == null) {
            voter.tick(now);
        }
        requester.tick(now);
    }

    // ---- from the data directory

    void ceilingRaised(long bound, Moment clocks) {
        ceiling.onRaised(bound);
        onCeilingAttempt(clocks);
    }

    /** Records a failure. Returns whether the previous attempt had succeeded. */
    boolean ceilingFailed(String reason, Moment clocks) {
        boolean isFirstFailure = ceiling.onRaiseFailed(reason);
        onCeilingAttempt(clocks);
        return isFirstFailure;
    }

    private void onCeilingAttempt(Moment clocks) {
        Moment now = correctForSuspension(clocks);
        if (voter != null && successor == null) {
            voter.onCeilingWriteCompleted(now);
        }
    }

    // ---- queries

    long nextDeadline() {
        long requesterDeadline = requester.nextDeadline();
        long nextDeadline = voter == null || successor != null
                ? requesterDeadline
                : Math.min(requesterDeadline, voter.nextDeadline());
        return nextDeadline == Timers.NEVER ? nextDeadline : nextDeadline - suspendedNanos;
    }

    /** Returns a reading of the clocks, corrected for the time during which the machine was suspended. */
    Moment corrected(Moment clocks) {
        return suspendedNanos == 0 ? clocks : new Moment(clocks.nanos() + suspendedNanos, clocks.micros());
    }

    PeerState state() {
        if (successor != null) {
            return PeerState.SUPERSEDED;
        }
        return isRecovered() ? PeerState.READY : PeerState.RECOVERING;
    }

    Map<String, String> refusals() {
        return Map.copyOf(requester.requests.refusals);
    }

    /** Returns whether this process's vote counts, or true if it is not a voter. */
    boolean isRecovered() {
        return voter == null || voter.isVoting();
    }

    Requester requester() {
        return requester;
    }

    @Nullable
    Voter voter() {
        return voter;
    }

    // ---- steps

    private Voter voter(Recovery.Mode recoveryMode, Moment now) {
        long floor = voter == null ? ceiling.floor() : Math.max(ceiling.floor(), voter.highestFloor());
        return new Voter(membership, new Recovery(membership, recoveryMode, now), ceiling, floor, now);
    }

    private @Nullable String requestBlockReason() {
        if (successor != null) {
            return "a newer process of " + membership.node() + " was detected, with incarnation "
                    + successor.incarnation()
                    + "; this process has " + membership.self().incarnation()
                    + ". Stop one of them, or give them different values for coordination.node-id.";
        }
        // A cold start relies on processes making no requests while their own voter is still recovering
        return isRecovered()
                ? null
                : "it has just started. It can acquire locks once it has read the state of the other"
                        + " voters, or has waited until all its earlier votes have expired.";
    }

    private void detectSuccessor(ProcessId process, Moment now) {
        if (successor == null
                && process.nodeId().equals(membership.node())
                && process.incarnation() > membership.self().incarnation()) {
            successor = process;
            requester.disownAll(now);
        }
    }

    private void checkForSuccessor(Moment now) {
        if (membership.known().of(membership.node()) > membership.self().incarnation()) {
            detectSuccessor(new ProcessId(membership.node(), membership.known().of(membership.node())), now);
        }
    }

    private AcquireAnswer toCallerClock(AcquireAnswer result) {
        return result instanceof AcquireAnswer.Granted granted
                ? new AcquireAnswer.Granted(
                        granted.tokenBase(), toCallerClock(granted.countsFrom()), granted.othersMayWait())
                : result;
    }

    private RenewAnswer toCallerClock(RenewAnswer result) {
        return result instanceof RenewAnswer.Renewed renewed
                ? new RenewAnswer.Renewed(toCallerClock(renewed.countsFrom()), renewed.othersMayWait())
                : result;
    }

    private Moment toCallerClock(Moment corrected) {
        return suspendedNanos == 0 ? corrected : new Moment(corrected.nanos() - suspendedNanos, corrected.micros());
    }

    /**
     * Returns the corrected time, after checking for a suspension. If the wall clock has run ahead of the monotonic
     * clock, the machine was suspended or restored to an earlier state, and this process may have lost grants, leases
     * and messages. The monotonic time is then advanced by the gap, so that no stamp is reused.
     */
    private Moment correctForSuspension(Moment clocks) {
        Moment now = corrected(clocks);
        long elapsed = now.nanos() - lastReading.nanos();
        long drift = (now.micros() - lastReading.micros()) * NANOS_PER_MICRO - elapsed;
        lastReading = now;
        // The two clocks may run at different rates.
        if (drift - elapsed / 50 <= membership.times().clockDifference()) {
            return now;
        }
        suspendedNanos += drift + drift / 50;
        now = corrected(clocks);
        lastReading = now;
        requester.disownAll(now);
        if (voter != null) {
            voter = voter(Recovery.Mode.WAIT, now);
        }
        return now;
    }
}
