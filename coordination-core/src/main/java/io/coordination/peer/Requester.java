package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.peer.PeerMessage.Grant;
import io.coordination.peer.PeerMessage.OfVoter;
import io.coordination.peer.PeerMessage.Queued;
import io.coordination.peer.PeerMessage.Stale;
import io.coordination.peer.PeerMessage.Wanted;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The requesting side of the protocol. Tracks the {@link Claim claims} (requested or held leases) of one process, and
 * removes a claim once its resource is neither requested nor held.
 */
final class Requester {

    final RequestSender requestSender;
    final Confirmations confirmations;
    final Map<Resource, Claim> claims = new HashMap<>();
    private final Timers<Resource> timers = new Timers<>();

    Requester(RequestSender requestSender) {
        this.requestSender = requestSender;
        this.confirmations = new Confirmations(requestSender.context.group(), requestSender.context.times());
    }

    // ---- calls from the lock manager

    void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply, Moment now) {
        Claim claim = claims.get(request.resource());
        if (claim != null) {
            claim.expireIfDue(now);
            if (claim.disowned && claim.ticket.equals(request.ticket())) {
                // The manager is requesting the lease again, so it is not using it
                claim.release(null, now);
            }
        }
        if (claim == null || claim.ended) {
            claim = new Claim(requestSender, this::removeClaim, request, now);
            claims.put(request.resource(), claim);
        } else if (!claim.ticket.equals(request.ticket())) {
            reply.accept(new AcquireAnswer.Busy(
                    Duration.ofNanos(requestSender.context.times().retry()), "another acquisition of this process"));
            return;
        }
        claim.acquire(reply, now);
        timers.set(request.resource(), claim.nextDeadline());
    }

    void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply, Moment now) {
        Claim claim = claims.get(request.resource());
        if (claim == null || !claim.ticket.equals(request.ticket())) {
            reply.accept(new RenewAnswer.NotHeld());
        } else {
            claim.renew(reply, now);
            timers.set(request.resource(), claim.ended ? Timers.NEVER : claim.nextDeadline());
        }
    }

    void release(Resource resource, Ticket ticket, @Nullable String next, Runnable reply, Moment now) {
        Claim claim = claims.get(resource);
        if (claim != null && claim.ticket.equals(ticket)) {
            confirmations.expectConfirmations(resource, ticket, claim.release(next, now), now);
        }
        confirmations.runWhenDone(resource, ticket, reply);
    }

    // ---- responses from the voters

    void onResponse(ProcessId from, OfVoter response, Moment now) {
        confirmations.onResponse(from, response);
        requestSender.context.knownIncarnations().record(response.standing().incarnations());
        requestSender.clock.observe(response.standing().floor());
        Claim claim = claims.get(response.resource());
        if (claim == null) {
            if (response instanceof Grant || response instanceof Wanted) {
                requestSender.send(from.nodeId(), new Free(response.resource(), requestSender.nextStamp(now), null));
            }
            return;
        }
        Vote vote = claim.votes.forVoter(from.nodeId());
        claim.expireIfDue(now);
        if (claim.ended) {
            return;
        }
        switch (response) {
            case Grant grant -> claim.onGranted(vote, from.incarnation(), grant, now);
            case Queued queued -> claim.onQueued(vote, queued, now);
            case Stale stale -> claim.onStale(vote, stale, now);
            case Wanted wanted -> claim.onWanted(vote, wanted, now);
            default -> {}
        }
        timers.set(response.resource(), claim.ended ? Timers.NEVER : claim.nextDeadline());
    }

    void tick(Moment now) {
        confirmations.tick(now);
        for (Resource resource = timers.pollDue(now.nanos());
                resource != null;
                resource = timers.pollDue(now.nanos())) {
            Claim claim = claims.get(resource);
            if (claim != null) {
                claim.expireIfDue(now);
            }
            if (claim != null && !claim.ended) {
                claim.tick(now);
                timers.set(resource, claim.ended ? Timers.NEVER : Math.max(claim.nextDeadline(), now.nanos() + 1));
            }
        }
    }

    /** Stops relying on all current leases (see {@link Claim#disown}) and on responses to earlier messages. */
    void disownAll(Moment now) {
        requestSender.lastStamp = Math.max(requestSender.lastStamp, now.nanos());
        for (Claim claim : List.copyOf(claims.values())) {
            if (!claim.disown()) {
                claim.release(null, now);
            }
        }
    }

    // ---- queries

    long nextDeadline() {
        return Math.min(timers.nextDeadline(), confirmations.deadline());
    }

    int size() {
        return claims.size();
    }

    private void removeClaim(Claim claim) {
        claims.remove(claim.resource, claim);
        timers.set(claim.resource, Timers.NEVER);
    }
}
