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

    private final PeerContext context;
    private final long fingerprint;
    private final Ceiling ceiling;

    private final Requester requester;
    private @Nullable Voter voter;

    /** A newer process with this node id, if one exists. This process then stops sending messages. */
    private @Nullable ProcessId supersededBy;

    private Moment lastReading;

    /**
     * The total time for which the monotonic clock was stopped while the machine was suspended. It is added to all
     * readings.
     */
    private long suspendedNanos;

    PeerNode(
            PeerContext context,
            HybridClock clock,
            Recovery.Mode recoveryMode,
            Ceiling ceiling,
            Consumer<Resource> wakeUpListener,
            Moment now) {
        this.context = context;
        this.fingerprint = context.group().fingerprint();
        this.ceiling = ceiling;
        this.lastReading = now;
        this.requester = new Requester(new RequestSender(context, clock, this::requestBlockReason, wakeUpListener));
        if (context.group().isVoter(context.node())) {
            this.voter = createVoter(recoveryMode, now);
        }
    }

    // ---- calls from the lock manager

    void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply, Moment clockReading) {
        Moment now = correctForSuspension(clockReading);
        if (supersededBy != null) {
            String reason = String.valueOf(requestBlockReason());
            reply.accept(new AcquireAnswer.Unknown(NoMajorityException.requestNotAllowed(request.resource(), reason)));
        } else {
            requester.acquire(request, result -> reply.accept(toCallerClock(result)), now);
        }
    }

    void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply, Moment clockReading) {
        requester.renew(request, result -> reply.accept(toCallerClock(result)), correctForSuspension(clockReading));
    }

    /**
     * Ends the claim of this ticket, if there is one.
     *
     * @param next the node id that gets the lease next if it requests it soon
     * @param reply runs when the wait for {@link Confirmations} ends
     */
    void release(Resource resource, Ticket ticket, @Nullable String next, Runnable reply, Moment clockReading) {
        requester.release(resource, ticket, next, reply, correctForSuspension(clockReading));
    }

    boolean seemsFree(Resource resource, Moment clockReading) {
        VoterRecord record = voter == null ? null : voter.record(resource);
        return record == null || record.isUnused(clockReading.nanos() + suspendedNanos);
    }

    // ---- from other processes

    void receive(Envelope envelope, Moment clockReading) {
        Moment now = correctForSuspension(clockReading);
        ProcessId from = envelope.from();
        PeerMessage message = envelope.message();
        boolean isForAnotherProcess = envelope.incarnation() != Envelope.ANY
                && envelope.incarnation() != context.self().incarnation();
        if (supersededBy != null || isForAnotherProcess) {
            return;
        }
        if (message instanceof Refused refused) {
            if (context.group().isVoter(from.nodeId())) {
                requester.requestSender.refusals.put(from.nodeId(), refused.reason());
            }
            return;
        }
        // The majorities of two different groups need not overlap
        if (envelope.fingerprint() != fingerprint) {
            String reason = context.node() + " is configured with a different group: "
                    + context.group().inWords() + ". Give all instances the same coordination.peers settings.";
            context.outbox().sendResponse(from, new Refused(reason));
            return;
        }
        detectSuccessor(from, now);
        if (supersededBy != null) {
            return;
        }
        // A voter confirms a Free (release) message even if it refuses the sender's requests, so a confirmation does
        // not clear the refusal
        if ((message instanceof OfVoter response && !response.confirmsFree()) || message instanceof State) {
            requester.requestSender.refusals.remove(from.nodeId());
        }
        if (message instanceof OfVoter result) {
            if (context.group().isVoter(from.nodeId())) {
                requester.onResponse(from, result, now);
                checkForSuccessor(now);
            }
        } else if (voter != null) {
            switch (message) {
                case Ask ask -> voter.onAcquire(from, ask, now);
                case Free free -> voter.onFree(from, free, now);
                case Read read when context.group().isVoter(from.nodeId()) -> voter.read(from, read, now);
                case State state -> {
                    voter.onState(from, state, now);
                    checkForSuccessor(now);
                }
                default -> {}
            }
        }
    }

    void tick(Moment clockReading) {
        Moment now = correctForSuspension(clockReading);
        if (voter != null && supersededBy == null) {
            voter.tick(now);
        }
        requester.tick(now);
    }

    // ---- from the data directory

    void onCeilingRaised(long bound, Moment clockReading) {
        ceiling.onRaised(bound);
        onCeilingAttempt(clockReading);
    }

    /** Records a failure. Returns whether the previous attempt had succeeded. */
    boolean onCeilingRaiseFailed(String reason, Moment clockReading) {
        boolean isFirstFailure = ceiling.onRaiseFailed(reason);
        onCeilingAttempt(clockReading);
        return isFirstFailure;
    }

    private void onCeilingAttempt(Moment clockReading) {
        Moment now = correctForSuspension(clockReading);
        if (voter != null && supersededBy == null) {
            voter.onCeilingWriteCompleted(now);
        }
    }

    // ---- queries

    long nextDeadline() {
        long requesterDeadline = requester.nextDeadline();
        long nextDeadline = voter == null || supersededBy != null
                ? requesterDeadline
                : Math.min(requesterDeadline, voter.nextDeadline());
        return nextDeadline == Timers.NEVER ? nextDeadline : nextDeadline - suspendedNanos;
    }

    /** Returns a reading of the clocks, corrected for the time during which the machine was suspended. */
    Moment addSuspendedTime(Moment clockReading) {
        return suspendedNanos == 0
                ? clockReading
                : new Moment(clockReading.nanos() + suspendedNanos, clockReading.micros());
    }

    PeerState state() {
        if (supersededBy != null) {
            return PeerState.SUPERSEDED;
        }
        return isRecovered() ? PeerState.READY : PeerState.RECOVERING;
    }

    Map<String, String> refusals() {
        return Map.copyOf(requester.requestSender.refusals);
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

    // ---- internal steps

    private Voter createVoter(Recovery.Mode recoveryMode, Moment now) {
        long floor = voter == null ? ceiling.floor() : Math.max(ceiling.floor(), voter.highestFloor());
        return new Voter(context, new Recovery(context, recoveryMode, now), ceiling, floor, now);
    }

    private @Nullable String requestBlockReason() {
        if (supersededBy != null) {
            return "a newer process of " + context.node() + " was detected, with incarnation "
                    + supersededBy.incarnation()
                    + "; this process has " + context.self().incarnation()
                    + ". Stop one of them, or give them different values for coordination.node-id.";
        }
        // A cold start relies on processes making no requests while their own voter is still recovering
        return isRecovered()
                ? null
                : "it has just started. It can acquire locks once it has read the state of the other"
                        + " voters, or has waited until all its earlier votes have expired.";
    }

    private void detectSuccessor(ProcessId process, Moment now) {
        if (supersededBy == null
                && process.nodeId().equals(context.node())
                && process.incarnation() > context.self().incarnation()) {
            supersededBy = process;
            requester.disownAll(now);
        }
    }

    private void checkForSuccessor(Moment now) {
        long newest = context.knownIncarnations().of(context.node());
        if (newest > context.self().incarnation()) {
            detectSuccessor(new ProcessId(context.node(), newest), now);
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
     * and messages. The monotonic time is then advanced by the gap, so that no request timestamp is reused.
     */
    private Moment correctForSuspension(Moment clockReading) {
        Moment now = addSuspendedTime(clockReading);
        long elapsed = now.nanos() - lastReading.nanos();
        long drift = (now.micros() - lastReading.micros()) * NANOS_PER_MICRO - elapsed;
        lastReading = now;
        // The two clocks may run at different rates.
        if (drift - elapsed / 50 <= context.times().clockDifference()) {
            return now;
        }
        suspendedNanos += drift + drift / 50;
        now = addSuspendedTime(clockReading);
        lastReading = now;
        requester.disownAll(now);
        if (voter != null) {
            voter = createVoter(Recovery.Mode.WAIT, now);
        }
        return now;
    }
}
