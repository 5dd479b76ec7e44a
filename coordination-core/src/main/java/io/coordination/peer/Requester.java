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
 * The requesting side of the protocol. Tracks the claims of one process, and removes a claim once its resource is
 * neither requested nor held.
 */
final class Requester {

    final RequestSender requests;
    final Confirmations confirmations;
    private final Map<Resource, Claim> claims = new HashMap<>();
    private final Timers<Resource> timers = new Timers<>();

    Requester(RequestSender requests) {
        this.requests = requests;
        this.confirmations = new Confirmations(requests.membership.group(), requests.membership.times());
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
            claim = new Claim(requests, this::forget, request, now);
            claims.put(request.resource(), claim);
        } else if (!claim.ticket.equals(request.ticket())) {
            reply.accept(new AcquireAnswer.Busy(
                    Duration.ofNanos(requests.membership.times().retry()), "another acquisition of this process"));
            return;
        }
        claim.acquire(reply, now);
        timers.set(request.resource(), claim.due());
    }

    void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply, Moment now) {
        Claim claim = claims.get(request.resource());
        if (claim == null || !claim.ticket.equals(request.ticket())) {
            reply.accept(new RenewAnswer.NotHeld());
        } else {
            claim.renew(reply, now);
            timers.set(request.resource(), claim.ended ? Timers.NEVER : claim.due());
        }
    }

    void release(Resource resource, Ticket ticket, @Nullable String next, Runnable reply, Moment now) {
        Claim claim = claims.get(resource);
        if (claim != null && claim.ticket.equals(ticket)) {
            confirmations.expect(resource, ticket, claim.release(next, now), now);
        }
        confirmations.whenDone(resource, ticket, reply);
    }

    // ---- responses from the voters

    void onResponse(ProcessId from, OfVoter response, Moment now) {
        confirmations.onResponse(from, response);
        requests.membership.known().learn(response.standing().incarnations());
        requests.clock.observe(response.standing().floor());
        Claim claim = claims.get(response.resource());
        if (claim == null) {
            if (response instanceof Grant || response instanceof Wanted) {
                requests.send(from.nodeId(), new Free(response.resource(), requests.stamp(now), null));
            }
            return;
        }
        Vote vote = claim.votes.of(from.nodeId());
        claim.expireIfDue(now);
        if (claim.ended) {
            return;
        }
        if (response instanceof Grant grant) {
            claim.onGranted(vote, from.incarnation(), grant, now);
        } else if (response instanceof Queued queued) {
            claim.onQueued(vote, queued, now);
        } else if (response instanceof Stale stale) {
            claim.onStale(vote, stale, now);
        } else if (response instanceof Wanted wanted) {
            claim.wanted(vote, wanted, now);
        }
        timers.set(response.resource(), claim.ended ? Timers.NEVER : claim.due());
    }

    void tick(Moment now) {
        confirmations.tick(now);
        for (Resource resource = timers.takeDue(now.nanos());
                resource != null;
                resource = timers.takeDue(now.nanos())) {
            Claim claim = claims.get(resource);
            if (claim != null) {
                claim.expireIfDue(now);
            }
            if (claim != null && !claim.ended) {
                claim.tick(now);
                timers.set(resource, claim.ended ? Timers.NEVER : Math.max(claim.due(), now.nanos() + 1));
            }
        }
    }

    /** Stops relying on all current leases (see {@link Claim#disown}) and on responses to earlier messages. */
    void disownAll(Moment now) {
        requests.lastStamp = Math.max(requests.lastStamp, now.nanos());
        for (Claim claim : List.copyOf(claims.values())) {
            if (!claim.disown()) {
                claim.release(null, now);
            }
        }
    }

    // ---- queries

    long nextDeadline() {
        return Math.min(timers.nextDeadline(), confirmations.due());
    }

    @Nullable
    Claim claim(Resource resource) {
        return claims.get(resource);
    }

    int size() {
        return claims.size();
    }

    private void forget(Claim claim) {
        claims.remove(claim.resource, claim);
        timers.set(claim.resource, Timers.NEVER);
    }
}
