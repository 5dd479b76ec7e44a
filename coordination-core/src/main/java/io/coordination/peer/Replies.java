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
final class Replies {

    private final Claim claim;
    private @Nullable Consumer<? super AcquireAnswer> acquire;
    private @Nullable Consumer<? super RenewAnswer> renew;
    private long calledAt;

    Replies(Claim claim) {
        this.claim = claim;
    }

    void toAcquire(Consumer<? super AcquireAnswer> callback, Moment now) {
        if (acquire != null) {
            answer(new AcquireAnswer.Unknown(
                    new TimeoutException("the request was repeated before the voters had responded")));
        }
        acquire = callback;
        calledAt = now.nanos();
    }

    void toRenew(Consumer<? super RenewAnswer> callback, Moment now) {
        if (renew != null) {
            renewed(new RenewAnswer.Unknown(
                    new TimeoutException("the request was repeated before the voters had responded")));
        }
        renew = callback;
        calledAt = now.nanos();
    }

    void released() {
        if (acquire != null) {
            answer(new AcquireAnswer.Unknown(
                    new TimeoutException("the lease was released before the voters had responded")));
        }
        renewed(new RenewAnswer.NotHeld());
    }

    /** Returns whether the lock manager is waiting for the lease. */
    boolean isAwaited() {
        return acquire != null;
    }

    boolean isRenewalAwaited() {
        return renew != null;
    }

    /** Returns the time at which a response is due even if no voter responds. */
    long due() {
        if (acquire == null && renew == null) {
            return Timers.NEVER;
        }
        long retry = claim.times().retry();
        return calledAt + (acquire != null && isBlocked() ? retry : PeerTimes.MAX_BACKOFF_FACTOR * retry);
    }

    void decide(Moment now) {
        if (claim.isHeld()) {
            if (acquire != null) {
                granted();
            } else if (renew != null) {
                decideRenewal(now);
            }
        } else if (acquire != null) {
            decideAcquisition(now);
        }
    }

    void granted() {
        Moment from = claim.countsFrom;
        if (from != null) {
            claim.collected = true;
            answer(new AcquireAnswer.Granted(claim.base, from, othersWait()));
        }
    }

    private void decideAcquisition(Moment now) {
        long waited = now.nanos() - calledAt;
        boolean isBehindEarlier = claim.votes.count(vote -> vote.queued && vote.behindEarlier) > 0;
        if (isBlocked()
                && ((isBehindEarlier && isBlockedByOneHolder())
                        || waited >= claim.times().retry())) {
            busy(now);
        } else if (waited >= PeerTimes.MAX_BACKOFF_FACTOR * claim.times().retry()) {
            if (claim.votes.count(vote -> vote.answered) >= claim.quorum()) {
                busy(now);
            } else {
                answer(new AcquireAnswer.Unknown(noMajority(vote -> vote.answered)));
            }
        }
    }

    private void decideRenewal(Moment now) {
        Moment from = claim.countsFrom;
        long renewalStamp = claim.renewStamp;
        if (from != null && from.nanos() >= renewalStamp) {
            renewed(new RenewAnswer.Renewed(from, othersWait()));
        } else if (now.nanos() - calledAt
                >= PeerTimes.MAX_BACKOFF_FACTOR * claim.times().retry()) {
            renewed(new RenewAnswer.Unknown(
                    noMajority(vote -> vote.echo != null && vote.echo.nanos() >= renewalStamp)));
        }
    }

    /** A retry is worthwhile once enough of the conflicting leases have expired for a majority to be possible. */
    private void busy(Moment now) {
        long[] freeAt = claim.votes.stream()
                .filter(vote -> vote.queued)
                .mapToLong(vote -> vote.freeAt)
                .sorted()
                .toArray();
        int missing = Math.max(1, claim.quorum() - claim.votes.count(claim::counts));
        long retryAt = freeAt.length == 0 ? now.nanos() : freeAt[Math.min(missing, freeAt.length) - 1];
        String holder = claim.votes.stream()
                .filter(vote -> vote.queued && vote.holder != null)
                .findFirst()
                .map(vote -> String.valueOf(vote.holder))
                .orElse(null);
        answer(new AcquireAnswer.Busy(Duration.ofNanos(Math.max(0, retryAt - now.nanos())), holder));
    }

    private NoMajorityException noMajority(Predicate<Vote> answered) {
        Requests requests = claim.requests;
        String reason = requests.blockedReason.get();
        if (reason != null) {
            return NoMajorityException.mayNotAsk(claim.resource, reason);
        }
        return NoMajorityException.tooFew(
                claim.resource, voters(answered), voters(answered.negate()), claim.quorum(), requests.refusals);
    }

    private List<String> voters(Predicate<Vote> filter) {
        return claim.votes.stream().filter(filter).map(vote -> vote.voter).toList();
    }

    private boolean isBlocked() {
        return claim.votes.count(vote -> vote.queued)
                >= claim.requests.member.group().blockingSize();
    }

    /** Voters that name different holders may each lack the {@code Free} of a holder whose release a majority has confirmed. */
    private boolean isBlockedByOneHolder() {
        int blocking = claim.requests.member.group().blockingSize();
        for (Vote candidate : claim.votes) {
            ProcessId holder = candidate.holder;
            if (holder != null && claim.votes.count(vote -> vote.queued && holder.equals(vote.holder)) >= blocking) {
                return true;
            }
        }
        return false;
    }

    private boolean othersWait() {
        return claim.votes.count(vote -> vote.othersWait) > 0;
    }

    private void answer(AcquireAnswer response) {
        Consumer<? super AcquireAnswer> waiting = acquire;
        acquire = null;
        if (waiting != null) {
            waiting.accept(response);
        }
    }

    private void renewed(RenewAnswer response) {
        Consumer<? super RenewAnswer> waiting = renew;
        renew = null;
        if (waiting != null) {
            waiting.accept(response);
        }
    }
}
