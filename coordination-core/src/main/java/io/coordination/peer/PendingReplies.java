package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pending responses of a claim to the lock manager. Each call receives one response, as soon as the votes determine
 * it.
 */
final class PendingReplies {

    private final Claim claim;
    private @Nullable Consumer<? super AcquireAnswer> acquire;
    private @Nullable Consumer<? super RenewAnswer> renew;
    private long calledAt;

    PendingReplies(Claim claim) {
        this.claim = claim;
    }

    void expectAcquireResponse(Consumer<? super AcquireAnswer> callback, Moment now) {
        if (acquire != null) {
            respond(new AcquireAnswer.Unknown(
                    new TimeoutException("the request was repeated before the voters had responded")));
        }
        acquire = callback;
        calledAt = now.nanos();
    }

    void expectRenewResponse(Consumer<? super RenewAnswer> callback, Moment now) {
        if (renew != null) {
            completeRenewal(new RenewAnswer.Unknown(
                    new TimeoutException("the request was repeated before the voters had responded")));
        }
        renew = callback;
        calledAt = now.nanos();
    }

    void onReleased() {
        if (acquire != null) {
            respond(new AcquireAnswer.Unknown(
                    new TimeoutException("the lease was released before the voters had responded")));
        }
        completeRenewal(new RenewAnswer.NotHeld());
    }

    /** Returns whether the lock manager is waiting for the lease. */
    boolean isAcquisitionPending() {
        return acquire != null;
    }

    boolean isRenewalPending() {
        return renew != null;
    }

    /** Returns the time at which a response is due even if no voter responds. */
    long nextDeadline() {
        if (acquire == null && renew == null) {
            return Timers.NEVER;
        }
        long retry = claim.times().retry();
        return calledAt + (acquire != null && isBlocked() ? retry : PeerTimes.MAX_BACKOFF_FACTOR * retry);
    }

    void decide(Moment now) {
        if (claim.isHeld()) {
            if (acquire != null) {
                respondGranted();
            } else if (renew != null) {
                decideRenewal(now);
            }
        } else if (acquire != null) {
            decideAcquisition(now);
        }
    }

    void respondGranted() {
        Moment from = claim.validFrom;
        if (from != null) {
            claim.collected = true;
            respond(new AcquireAnswer.Granted(claim.base, from, hasOtherWaiters()));
        }
    }

    private void decideAcquisition(Moment now) {
        long waited = now.nanos() - calledAt;
        boolean isBehindEarlier = claim.votes.count(vote -> vote.queued && vote.behindEarlier) > 0;
        if (isBlocked()
                && ((isBehindEarlier && isBlockedByOneHolder())
                        || waited >= claim.times().retry())) {
            respondBusy(now);
        } else if (waited >= PeerTimes.MAX_BACKOFF_FACTOR * claim.times().retry()) {
            if (claim.votes.count(vote -> vote.answered) >= claim.quorum()) {
                respondBusy(now);
            } else {
                respond(new AcquireAnswer.Unknown(noMajority(vote -> vote.answered)));
            }
        }
    }

    private void decideRenewal(Moment now) {
        Moment from = claim.validFrom;
        long renewalStamp = claim.renewStamp;
        if (from != null && from.nanos() >= renewalStamp) {
            completeRenewal(new RenewAnswer.Renewed(from, hasOtherWaiters()));
        } else if (now.nanos() - calledAt
                >= PeerTimes.MAX_BACKOFF_FACTOR * claim.times().retry()) {
            completeRenewal(new RenewAnswer.Unknown(
                    noMajority(vote -> vote.echo != null && vote.echo.nanos() >= renewalStamp)));
        }
    }

    /**
     * Responds that the lock is busy. A retry is worthwhile once enough of the conflicting leases have expired for a
     * majority to be possible.
     */
    private void respondBusy(Moment now) {
        long[] freeAt = claim.votes.stream()
                .filter(vote -> vote.queued)
                .mapToLong(vote -> vote.freeAt)
                .sorted()
                .toArray();
        int missing = Math.max(1, claim.quorum() - claim.votes.count(claim::isValidGrant));
        long retryAt = freeAt.length == 0 ? now.nanos() : freeAt[Math.min(missing, freeAt.length) - 1];
        String holder = claim.votes.stream()
                .filter(vote -> vote.queued && vote.holder != null)
                .findFirst()
                .map(vote -> String.valueOf(vote.holder))
                .orElse(null);
        respond(new AcquireAnswer.Busy(Duration.ofNanos(Math.max(0, retryAt - now.nanos())), holder));
    }

    private NoMajorityException noMajority(Predicate<Vote> answered) {
        RequestSender requests = claim.requests;
        String reason = requests.blockedReason.get();
        if (reason != null) {
            return NoMajorityException.requestNotAllowed(claim.resource, reason);
        }
        return NoMajorityException.tooFewResponses(
                claim.resource, voters(answered), voters(answered.negate()), claim.quorum(), requests.refusals);
    }

    private List<String> voters(Predicate<Vote> filter) {
        return claim.votes.stream().filter(filter).map(vote -> vote.voter).toList();
    }

    private boolean isBlocked() {
        return claim.votes.count(vote -> vote.queued)
                >= claim.requests.membership.group().blockingSize();
    }

    /**
     * Returns whether enough voters name the same holder to prevent a majority. If they name different holders, each
     * may merely have missed the {@code Free} message of a release that a majority has confirmed.
     */
    private boolean isBlockedByOneHolder() {
        int blocking = claim.requests.membership.group().blockingSize();
        for (Vote candidate : claim.votes) {
            ProcessId holder = candidate.holder;
            if (holder != null && claim.votes.count(vote -> vote.queued && holder.equals(vote.holder)) >= blocking) {
                return true;
            }
        }
        return false;
    }

    private boolean hasOtherWaiters() {
        return claim.votes.count(vote -> vote.othersWait) > 0;
    }

    private void respond(AcquireAnswer response) {
        Consumer<? super AcquireAnswer> waiting = acquire;
        acquire = null;
        if (waiting != null) {
            waiting.accept(response);
        }
    }

    private void completeRenewal(RenewAnswer response) {
        Consumer<? super RenewAnswer> waiting = renew;
        renew = null;
        if (waiting != null) {
            waiting.accept(response);
        }
    }
}
