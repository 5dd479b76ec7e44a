package io.coordination.peer;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.Ask;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.peer.PeerMessage.Grant;
import io.coordination.peer.PeerMessage.Queued;
import io.coordination.peer.PeerMessage.Stale;
import io.coordination.peer.PeerMessage.Wanted;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One acquisition of one resource, from the perspective of the requesting process. The resource is first requested and
 * then held, until it is released or its validity ends. A grant includes the stamp (timestamp) of its request, and is
 * valid from that stamp for the length of the lease. A majority is counted by distinct voters.
 */
final class Claim {

    final RequestSender requests;
    private final Consumer<Claim> onEnd;
    final Resource resource;
    final Ticket ticket;
    private final long leaseNanos;
    final Votes votes;

    /** Grants for a request with this stamp or an older one belong to an earlier, released claim. */
    final long lastReleaseStamp;

    long tokenBase;

    /** The stamp from which the validity is measured; null while the lease is only requested. */
    @Nullable
    Moment validFrom;

    boolean ended;
    boolean disowned;

    /**
     * Whether the lock manager has been notified that the lease is held. If the manager does not collect the lease in
     * time, the lease is released.
     */
    boolean collected;

    private long collectDeadline;
    private long nextRequestAt = Timers.NEVER;
    private long backoff;
    private final PendingReplies replies = new PendingReplies(this);

    /** Only a response to a request with this stamp or a later one renews the lease. */
    long renewStamp = Long.MIN_VALUE;

    Claim(RequestSender requests, Consumer<Claim> onEnd, LeaseRequest request, Moment now) {
        this.requests = requests;
        this.onEnd = onEnd;
        this.resource = request.resource();
        this.ticket = request.ticket();
        this.leaseNanos = request.lease().toNanos();
        this.lastReleaseStamp = requests.lastStamp;
        this.tokenBase = nextTokenBase(now);
        this.votes = new Votes(requests.context.group());
    }

    // ---- calls from the lock manager

    /**
     * Requests the lease, or responds immediately if it is already held. The caller must have checked that the claim
     * has not ended.
     */
    void acquire(Consumer<? super AcquireAnswer> response, Moment now) {
        replies.expectAcquireResponse(response, now);
        if (isHeld()) {
            replies.respondGranted();
            if (isDueForRenewal(now)) {
                renewStamp = requests.lastStamp + 1;
                requestFromAll(now);
            }
        } else if (nextRequestAt == Timers.NEVER) {
            requestFromAll(now);
        } else {
            replies.decide(now);
        }
    }

    void renew(Consumer<? super RenewAnswer> response, Moment now) {
        expireIfDue(now);
        if (ended || disowned || !isHeld()) {
            response.accept(new RenewAnswer.NotHeld());
            if (disowned) {
                release(null, now);
            }
            return;
        }
        replies.expectRenewResponse(response, now);
        renewStamp = requests.lastStamp + 1;
        requestFromAll(now);
    }

    /**
     * Marks the claim as no longer reliable. The claim is released when the next renewal has reported the loss, or when
     * it expires. Returns whether the process may still be using the lease until then.
     */
    boolean disown() {
        disowned = isHeld() && collected && !replies.isRenewalPending();
        return disowned;
    }

    /** Releases the claim, and returns the stamp of its {@code Free} message. */
    Moment release(@Nullable String next, Moment now) {
        onEnd.accept(this);
        ended = true;
        replies.onReleased();
        Moment stamp = requests.nextStamp(now);
        for (Vote vote : votes) {
            requests.send(vote.voter, new Free(resource, stamp, next));
        }
        return stamp;
    }

    // ---- responses from the voters; the caller has checked that the claim has not ended

    void onGranted(Vote vote, long incarnation, Grant grant, Moment now) {
        if (disowned || !isNewGrant(vote, incarnation, grant)) {
            return;
        }
        boolean firstGrant = votes.count(this::isValidGrant) == 0;
        vote.onGranted(grant, incarnation);
        if (firstGrant && !isHeld()) {
            backoff = times().retry();
            nextRequestAt = Math.min(nextRequestAt, now.nanos() + backoff);
        }
        evaluateVotes(now);
        replies.decide(now);
    }

    void onQueued(Vote vote, Queued response, Moment now) {
        if (response.echo().nanos() > lastReleaseStamp && !isHeld()) {
            vote.onQueued(response, now);
            replies.decide(now);
        }
    }

    void onStale(Vote vote, Stale response, Moment now) {
        if (!isHeld() && response.echo().nanos() > lastReleaseStamp) {
            vote.hasResponded = true;
            if (response.standing().floor() >= tokenBase) {
                tokenBase = nextTokenBase(now);
                requestFromAll(now);
            }
        }
    }

    void onWanted(Vote vote, Wanted wanted, Moment now) {
        if (isHeld()) {
            vote.hasOtherWaiters = true;
            requests.wakeUpListener.accept(resource);
        } else if (wanted.head().compareTo(ticket) < 0) {
            yieldTo(vote, now);
        }
    }

    void tick(Moment now) {
        replies.decide(now);
        if (isHeld() && !collected && collectDeadline <= now.nanos()) {
            release(null, now);
        } else if (nextRequestAt <= now.nanos()) {
            retry(now);
        }
    }

    // ---- queries

    long nextDeadline() {
        long nextDeadline = nextRequestAt;
        Moment from = validFrom;
        if (from != null) {
            nextDeadline = Math.min(nextDeadline, from.nanos() + validityNanos());
            nextDeadline = collected ? nextDeadline : Math.min(nextDeadline, collectDeadline);
        }
        return Math.min(nextDeadline, replies.nextDeadline());
    }

    boolean isHeld() {
        return validFrom != null;
    }

    // ---- rules

    /** Returns the number of distinct voters that must grant the same fencing token base. */
    int quorum() {
        return requests.context.group().quorum();
    }

    long heldDurationNanos() {
        return leaseNanos - times().margin();
    }

    /**
     * Returns whether a grant counts: it must respond to a request sent since the last release and the last yield, and
     * its voter must not have restarted since.
     */
    boolean isValidGrant(Vote vote) {
        Moment requestStamp = vote.grantedFrom;
        return requestStamp != null
                && requestStamp.nanos() > lastReleaseStamp
                && requestStamp.nanos() >= vote.yieldedAt
                && vote.incarnation >= requests.context.knownIncarnations().of(vote.voter);
    }

    boolean isNewGrant(Vote vote, long incarnation, Grant grant) {
        return incarnation >= requests.context.knownIncarnations().of(vote.voter)
                && grant.echo().nanos() > lastReleaseStamp
                && grant.echo().nanos() >= vote.yieldedAt
                && grant.echo().nanos() <= requests.lastStamp
                && (vote.grantedFrom == null
                        || vote.grantedFrom.nanos() < grant.echo().nanos()
                        || vote.incarnation < incarnation);
    }

    /**
     * Returns a new fencing token base. Each acquisition has its own base, which is above the highest granted base that
     * any voter has reported to this process.
     */
    long nextTokenBase(Moment now) {
        requests.clock.observe(ticket.micros());
        return requests.clock.next(now.micros());
    }

    /**
     * Releases the claim if it has expired. Must run first in every step, so that a late message cannot revive an
     * expired lease.
     */
    void expireIfDue(Moment now) {
        if (!ended && validFrom != null && now.nanosSince(validFrom) >= validityNanos()) {
            release(null, now);
        }
    }

    /**
     * Returns how long the claim is valid. A disowned claim lasts longer, because the process may still be using the
     * lease and reads clocks that differ from the corrected clock.
     */
    private long validityNanos() {
        return disowned ? times().exclusion(leaseNanos) + times().clockDifference() : heldDurationNanos();
    }

    // ---- steps

    void yieldTo(Vote vote, Moment now) {
        Moment stamp = requests.nextStamp(now);
        vote.onYielded(stamp);
        requests.send(vote.voter, createAsk(stamp, true));
    }

    private void evaluateVotes(Moment now) {
        if (isHeld()) {
            Moment quorumStamp = quorumStamp(null);
            if (quorumStamp != null) {
                extendValidity(quorumStamp);
            }
            return;
        }
        for (Vote candidate : votes) {
            Moment quorumStamp = isValidGrant(candidate) ? quorumStamp(candidate) : null;
            if (quorumStamp != null && now.nanosSince(quorumStamp) < heldDurationNanos()) {
                tokenBase = candidate.tokenBase;
                validFrom = quorumStamp;
                nextRequestAt = Timers.NEVER;
                collectDeadline = now.nanos() + times().reservation();
                if (!replies.isAcquisitionPending()) {
                    requests.wakeUpListener.accept(resource);
                }
                return;
            }
        }
    }

    /**
     * Returns the newest request stamp that a majority has granted, or null if there is none. If a candidate is given,
     * only grants with its token base count.
     */
    private @Nullable Moment quorumStamp(@Nullable Vote candidate) {
        List<Moment> requestStamps = votes.grantStamps(
                vote -> isValidGrant(vote) && (candidate == null || candidate.tokenBase == vote.tokenBase));
        return requestStamps.size() >= quorum() ? requestStamps.get(quorum() - 1) : null;
    }

    private void extendValidity(Moment from) {
        if (validFrom == null || from.nanos() > validFrom.nanos()) {
            validFrom = from;
        }
        if (from.nanos() >= renewStamp) {
            nextRequestAt = Timers.NEVER;
        }
    }

    private void requestFromAll(Moment now) {
        backoff = times().retry();
        sendRequest(vote -> true, now);
    }

    /**
     * Retries with the voters that have not granted, at increasing intervals. If no response is missing, the request
     * only signals that this process is still waiting.
     */
    void retry(Moment now) {
        if (isHeld()) {
            sendRequest(vote -> vote.grantedFrom == null || vote.grantedFrom.nanos() < renewStamp, now);
        } else {
            // Request grants again if they are too old or have different token bases.
            boolean hasQuorum = votes.count(this::isValidGrant) >= quorum();
            sendRequest(hasQuorum || !needsRetry() ? vote -> true : vote -> !isValidGrant(vote), now);
        }
    }

    private void sendRequest(Predicate<Vote> recipients, Moment now) {
        if (requests.blockedReason.get() == null) {
            Moment stamp = requests.nextStamp(now);
            for (Vote vote : votes) {
                if (recipients.test(vote)) {
                    requests.send(vote.voter, createAsk(stamp, false));
                }
            }
        }
        long keepAlive = times().keepAlive(leaseNanos);
        nextRequestAt = now.nanos() + (needsRetry() ? Math.min(backoff, keepAlive) : keepAlive);
        backoff = Math.min(2 * backoff, PeerTimes.MAX_BACKOFF_FACTOR * times().retry());
    }

    private boolean needsRetry() {
        return isHeld() || votes.count(vote -> vote.hasResponded) < votes.size() || votes.count(this::isValidGrant) > 0;
    }

    private Ask createAsk(Moment stamp, boolean yield) {
        return new Ask(resource, stamp, ticket, tokenBase, Duration.ofNanos(leaseNanos), isHeld(), yield);
    }

    private boolean isDueForRenewal(Moment now) {
        return validFrom != null && now.nanosSince(validFrom) >= times().keepAlive(leaseNanos);
    }

    PeerTimes times() {
        return requests.context.times();
    }
}
