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
 * The responses that a {@link Claim} (a requested or held lease) still owes the lock manager. Each call receives one
 * response, as soon as the votes determine it.
 */
final class PendingReplies {

    private final Claim claim;
    private @Nullable Consumer<? super AcquireAnswer> acquireCallback;
    private @Nullable Consumer<? super RenewAnswer> renewCallback;
    private long calledAt;

    PendingReplies(Claim claim) {
        this.claim = claim;
    }

    void expectAcquireResponse(Consumer<? super AcquireAnswer> callback, Moment now) {
        if (acquireCallback != null) {
            completeAcquisition(new AcquireAnswer.Unknown(
                    new TimeoutException("the request was repeated before the voters had responded")));
        }
        acquireCallback = callback;
        calledAt = now.nanos();
    }

    void expectRenewResponse(Consumer<? super RenewAnswer> callback, Moment now) {
        if (renewCallback != null) {
            completeRenewal(new RenewAnswer.Unknown(
                    new TimeoutException("the request was repeated before the voters had responded")));
        }
        renewCallback = callback;
        calledAt = now.nanos();
    }

    void onReleased() {
        if (acquireCallback != null) {
            completeAcquisition(new AcquireAnswer.Unknown(
                    new TimeoutException("the lease was released before the voters had responded")));
        }
        completeRenewal(new RenewAnswer.NotHeld());
    }

    /** Returns whether the lock manager is waiting for the lease. */
    boolean isAcquisitionPending() {
        return acquireCallback != null;
    }

    boolean isRenewalPending() {
        return renewCallback != null;
    }

    /** Returns the time at which a response is due even if no voter responds. */
    long nextDeadline() {
        if (acquireCallback == null && renewCallback == null) {
            return Timers.NEVER;
        }
        long retry = claim.times().retry();
        return calledAt + (acquireCallback != null && isBlocked() ? retry : PeerTimes.MAX_BACKOFF_FACTOR * retry);
    }

    void decide(Moment now) {
        if (claim.isHeld()) {
            if (acquireCallback != null) {
                respondGranted();
            } else if (renewCallback != null) {
                decideRenewal(now);
            }
        } else if (acquireCallback != null) {
            decideAcquisition(now);
        }
    }

    void respondGranted() {
        Moment validFrom = claim.validFrom;
        if (validFrom != null) {
            claim.collected = true;
            completeAcquisition(new AcquireAnswer.Granted(claim.tokenBase, validFrom, hasOtherWaiters()));
        }
    }

    private void decideAcquisition(Moment now) {
        long waited = now.nanos() - calledAt;
        boolean isBehindEarlier = claim.votes.count(vote -> vote.isQueued && vote.isBehindEarlierTicket) > 0;
        if (isBlocked()
                && ((isBehindEarlier && isBlockedByOneHolder())
                        || waited >= claim.times().retry())) {
            respondBusy(now);
        } else if (waited >= PeerTimes.MAX_BACKOFF_FACTOR * claim.times().retry()) {
            if (claim.votes.count(vote -> vote.hasResponded) >= claim.quorum()) {
                respondBusy(now);
            } else {
                completeAcquisition(new AcquireAnswer.Unknown(createNoMajorityException(vote -> vote.hasResponded)));
            }
        }
    }

    private void decideRenewal(Moment now) {
        Moment validFrom = claim.validFrom;
        long renewalStamp = claim.renewStamp;
        if (validFrom != null && validFrom.nanos() >= renewalStamp) {
            completeRenewal(new RenewAnswer.Renewed(validFrom, hasOtherWaiters()));
        } else if (now.nanos() - calledAt
                >= PeerTimes.MAX_BACKOFF_FACTOR * claim.times().retry()) {
            completeRenewal(new RenewAnswer.Unknown(createNoMajorityException(
                    vote -> vote.grantedFrom != null && vote.grantedFrom.nanos() >= renewalStamp)));
        }
    }

    /**
     * Responds that the lock is busy. A retry is worthwhile once enough of the conflicting leases have expired for a
     * majority to be possible.
     */
    private void respondBusy(Moment now) {
        long[] freeAt = claim.votes.stream()
                .filter(vote -> vote.isQueued)
                .mapToLong(vote -> vote.freeAt)
                .sorted()
                .toArray();
        int missing = Math.max(1, claim.quorum() - claim.votes.count(claim::isValidGrant));
        long retryAt = freeAt.length == 0 ? now.nanos() : freeAt[Math.min(missing, freeAt.length) - 1];
        String holder = claim.votes.stream()
                .filter(vote -> vote.isQueued && vote.holder != null)
                .findFirst()
                .map(vote -> String.valueOf(vote.holder))
                .orElse(null);
        completeAcquisition(new AcquireAnswer.Busy(Duration.ofNanos(Math.max(0, retryAt - now.nanos())), holder));
    }

    private NoMajorityException createNoMajorityException(Predicate<Vote> answered) {
        RequestSender requestSender = claim.requests;
        String reason = requestSender.blockedReason.get();
        if (reason != null) {
            return NoMajorityException.requestNotAllowed(claim.resource, reason);
        }
        return NoMajorityException.tooFewResponses(
                claim.resource,
                findVoters(answered),
                findVoters(answered.negate()),
                claim.quorum(),
                requestSender.refusals);
    }

    private List<String> findVoters(Predicate<Vote> filter) {
        return claim.votes.stream().filter(filter).map(vote -> vote.voter).toList();
    }

    private boolean isBlocked() {
        return claim.votes.count(vote -> vote.isQueued)
                >= claim.requests.context.group().blockingMinoritySize();
    }

    /**
     * Returns whether enough voters name the same holder to prevent a majority. If they name different holders, each
     * may merely have missed the {@code Free} message of a release that a majority has confirmed.
     */
    private boolean isBlockedByOneHolder() {
        int blockingSize = claim.requests.context.group().blockingMinoritySize();
        for (Vote candidate : claim.votes) {
            ProcessId holder = candidate.holder;
            if (holder != null
                    && claim.votes.count(vote -> vote.isQueued && holder.equals(vote.holder)) >= blockingSize) {
                return true;
            }
        }
        return false;
    }

    private boolean hasOtherWaiters() {
        return claim.votes.count(vote -> vote.hasOtherWaiters) > 0;
    }

    private void completeAcquisition(AcquireAnswer response) {
        Consumer<? super AcquireAnswer> callback = acquireCallback;
        acquireCallback = null;
        if (callback != null) {
            callback.accept(response);
        }
    }

    private void completeRenewal(RenewAnswer response) {
        Consumer<? super RenewAnswer> callback = renewCallback;
        renewCallback = null;
        if (callback != null) {
            callback.accept(response);
        }
    }
}
