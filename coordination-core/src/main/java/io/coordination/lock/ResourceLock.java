package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The lock of one resource in one process, as a pure state machine. Each step receives the current time and emits
 * effects, and {@link #due()} returns when the next step is needed. The class reads no clock, acquires no lock and
 * calls no store. Steps must not run concurrently.
 *
 * <pre>
 * state      meaning                                transitions
 * IDLE       not requested in this process          acquire -> ASKING
 * ASKING     waiters; one request to the store      granted -> HELD; last waiter gone -> IDLE, request withdrawn
 * HELD       a waiter holds the lease     released -> HELD by handover; released or lost -> any other state
 * RESTING    only the minimum hold remains          hold elapsed -> as if released; shutdown -> IDLE, hold stays stored
 * </pre>
 *
 * In every state, releases are retried until the store confirms them or the lease must have expired. See also
 * {@link MinimumHolds}.
 */
final class ResourceLock {

    private final Resource resource;
    private final Tickets tickets;

    private final Queue<Effect> effects;
    final Waiters waiters = new Waiters();
    private final PendingReleases releases;

    /** Non-null exactly in the ASKING state. */
    private @Nullable StoreRequest storeRequest;

    /** Non-null exactly in the HELD and RESTING states. In RESTING, the grant has already ended. */
    private @Nullable Grant grant;

    private boolean isShuttingDown;

    /** When the last grant ended, and who had it. */
    private long busyUntil = Long.MIN_VALUE;

    private @Nullable Holder lastHolder;

    ResourceLock(Resource resource, Tickets tickets, Queue<Effect> effects) {
        this.resource = resource;
        this.tickets = tickets;

        this.effects = effects;
        this.releases = new PendingReleases(resource, effects);
    }

    // ---- steps

    Waiter acquire(LockOptions options, Holder holder, Moment now) {
        return acquire(new Waiter(resource, options, holder, tickets.next(now), now), now);
    }

    Waiter acquire(Waiter waiter, Moment now) {
        expireIfDue(now);
        if (isShuttingDown) {
            effects.add(new Effect.Refuse(waiter, Refusal.SHUT_DOWN, now));
            return waiter;
        }
        waiters.add(waiter);
        if (grant == null && storeRequest == null) {
            requestFromStore(waiter, now);
        } else if (waiter.isSingleAttempt()) {
            waiters.queue.remove(waiter);
            effects.add(new Effect.Refuse(waiter, refusal(), now));
        } else {
            Waiters.reportWaiting(waiter, effects);
        }
        return waiter;
    }

    /**
     * Cancels a wait. Called when the caller has stopped waiting; a grant that arrived in the meantime is released,
     * because the caller has no handle to it.
     */
    void cancelWait(Waiter waiter, Moment now) {
        expireIfDue(now);
        if (waiters.queue.remove(waiter)) {
            effects.add(new Effect.WaitAbandoned(waiter, now));
            withdrawIfNoWaiters(now);
        } else if (grant != null && grant.waiter == waiter) {
            // No work was done under this grant, so its minimum hold does not apply.
            markReleased(grant, now);
            handOverOrRelease(grant, now);
        }
    }

    /**
     * Grants a waiter a lease that was requested elsewhere in this process. If that is not possible, releases the lease
     * and returns false.
     */
    boolean adopt(LeaseRequest request, AcquireAnswer.Granted granted, Waiter waiter, Moment now) {
        expireIfDue(now);
        StoreLease newStoreLease = StoreLease.of(request, granted, now);
        if (grant != null && grant.hasEnded() && !newStoreLease.isExpired(now)) {
            // The store no longer keeps the previous grant's minimum hold.
            endStoreLease(grant.storeLease, now);
        }
        if (grant != null || newStoreLease.isExpired(now)) {
            withdraw(request, now);
            return false;
        }
        grantTo(waiter, newStoreLease, now);
        refuse(waiters.removeMatching(Waiter::isSingleAttempt), refusal(), now);
        if (storeRequest != null) {
            releases.begin(storeRequest.ticket, storeRequest.lease, now);
            storeRequest = null;
            // A released ticket is never reused.
            waiters.queue.element().ticket = tickets.next(now);
            waiters.reportAllWaiting(effects);
        }
        return true;
    }

    /** Reassigns an unused grant to another waiter. Returns false if the grant has ended. */
    boolean reassign(Grant unusedGrant, Waiter waiter, Moment now) {
        expireIfDue(now);
        boolean isHeld = grant == unusedGrant && !unusedGrant.hasEnded();
        if (isHeld) {
            grantTo(waiter, unusedGrant.storeLease, now);
        }
        return isHeld;
    }

    /** Withdraws a request that this lock is not waiting for. */
    void withdraw(LeaseRequest request, Moment now) {
        releases.begin(request.ticket(), request.lease(), now);
    }

    /** Ends a wait early, unless it has already ended. */
    void refuse(Waiter waiter, Refusal refusal, Moment now) {
        expireIfDue(now);
        if (waiters.queue.remove(waiter)) {
            refuse(List.of(waiter), refusal, now);
        }
    }

    void onAcquireResponse(LeaseRequest request, AcquireAnswer answer, Moment now) {
        expireIfDue(now);
        if (answer instanceof AcquireAnswer.Granted granted) {
            onGranted(request, granted, now);
        } else if (answer instanceof AcquireAnswer.TakenAway) {
            onRenewResponse(request, new RenewAnswer.NotHeld(), now);
        } else if (storeRequest != null && storeRequest.isOutstanding(request)) {
            storeRequest.onNotGranted(answer, now);
            onAttemptFailed(now);
        }
    }

    void onRenewResponse(LeaseRequest request, RenewAnswer answer, Moment now) {
        expireIfDue(now);
        Grant currentGrant = grant;
        if (currentGrant == null || !currentGrant.storeLease.ticket.equals(request.ticket())) {
            return;
        }
        if (answer instanceof RenewAnswer.NotHeld) {
            handleLoss(currentGrant, LeaseLoss.Reason.TAKEN, now);
        } else {
            Renewals.onResponse(currentGrant, request, answer, now, effects);
            dropGrantIfShuttingDown(now);
        }
    }

    void onReleaseResponse(Ticket ticket, ReleaseAnswer answer, Moment now) {
        expireIfDue(now);
        if (releases.onResponse(ticket, answer) && storeRequest != null) {
            // Our own lease may have been blocking our request.
            storeRequest.onOwnLeaseReleased(now);
            attemptIfDue(now);
        }
    }

    void storeHold(Grant currentGrant, Duration maxRenewal, Moment now) {
        expireIfDue(now);
        MinimumHolds.begin(currentGrant, maxRenewal, now, effects);
    }

    void onReleased(Grant endedGrant, Moment now) {
        expireIfDue(now);
        if (grant != endedGrant || endedGrant.hasEnded()) {
            return;
        }
        markReleased(endedGrant, now);
        if (endedGrant.minimumHoldEnd() <= now.nanos()) {
            handOverOrRelease(endedGrant, now);
        } else {
            MinimumHolds.onWorkEnded(endedGrant, now, effects);
            dropGrantIfShuttingDown(now);
        }
    }

    private void handOverOrRelease(Grant endedGrant, Moment now) {
        StoreLease storeLease = endedGrant.storeLease;
        Waiter next = waiters.queue.peek();
        if (next != null && endedGrant.canHandOverTo(next, now)) {
            storeLease.handOver();
            grantTo(waiters.queue.remove(), storeLease, now);
            Objects.requireNonNull(grant).succeed(endedGrant);
        } else {
            endStoreLease(storeLease, now);
        }
    }

    /**
     * Handles a hint that the resource may be free. If this process holds the resource, the hint means that other
     * processes are waiting for it.
     */
    void onWakeUp(Moment now) {
        expireIfDue(now);
        if (grant != null) {
            grant.storeLease.recordContention(true, now);
        }
        if (storeRequest != null) {
            storeRequest.onWakeUp(now);
            attemptIfDue(now);
        }
    }

    /** Ends the current grant or the minimum hold that follows it. Returns null if there is neither. */
    @Nullable
    LeaseLoss revoke(Moment now) {
        expireIfDue(now);
        Grant currentGrant = grant;
        if (currentGrant == null) {
            return null;
        }
        handleLoss(currentGrant, LeaseLoss.Reason.REVOKED, now);
        return new LeaseLoss(resource, currentGrant.token(), currentGrant.waiter.holder, LeaseLoss.Reason.REVOKED);
    }

    void tick(Moment now) {
        expireIfDue(now);
        refuseTimedOutWaiters(now);
        releases.tick(now);
        if (storeRequest != null && storeRequest.isOutstanding() && storeRequest.due() <= now.nanos()) {
            storeRequest.onFailed(new TimeoutException("no answer from the store"), now);
            onAttemptFailed(now);
        } else {
            attemptIfDue(now);
        }
        if (grant != null) {
            checkGrant(grant, now);
        }
    }

    void shutDown(Moment now) {
        expireIfDue(now);
        isShuttingDown = true;
        refuse(waiters.removeMatching(waiter -> true), Refusal.SHUT_DOWN, now);
        dropGrantIfShuttingDown(now);
    }

    // ---- queries

    /** Returns when the next {@link #tick} is needed, on the monotonic clock, or {@link Long#MAX_VALUE} if never. */
    long due() {
        long due = Math.min(releases.nextDueAt(), waiters.due());
        due = storeRequest == null ? due : Math.min(due, storeRequest.due());
        return grant == null ? due : Math.min(due, grant.nextStepAt());
    }

    boolean isIdle() {
        return waiters.queue.isEmpty() && storeRequest == null && grant == null && releases.isEmpty();
    }

    @Nullable
    Grant held() {
        return grant;
    }

    /**
     * Returns a future that completes when the store has responded to the release or minimum hold of a grant, or
     * immediately if neither is pending.
     */
    CompletableFuture<Boolean> confirmation(Grant endedGrant) {
        return grant == endedGrant
                ? MinimumHolds.confirmation(endedGrant)
                : releases.confirmation(endedGrant.storeLease.ticket);
    }

    /** Returns the reason why the waiters have no grant, or null if the store has not responded yet. */
    @Nullable
    Refusal lastRefusal() {
        return grant == null && (storeRequest == null || !storeRequest.hasResponse()) ? null : refusal();
    }

    /** Returns the holder in another process that the store last reported, or null if it is unknown. */
    AcquireAnswer.@Nullable Busy remoteHolder() {
        return storeRequest == null ? null : storeRequest.lastBusy();
    }

    // ---- internal transitions

    private void requestFromStore(Waiter first, Moment now) {
        storeRequest = new StoreRequest(first);
        effects.add(new Effect.Acquire(storeRequest.startAttempt(resource, first.holder, now)));
    }

    private void attemptIfDue(Moment now) {
        Waiter first = waiters.queue.peek();
        if (first != null
                && storeRequest != null
                && !storeRequest.isOutstanding()
                && storeRequest.due() <= now.nanos()) {
            effects.add(new Effect.Acquire(storeRequest.startAttempt(resource, first.holder, now)));
        }
    }

    private void onAttemptFailed(Moment now) {
        refuse(waiters.removeMatching(Waiter::isSingleAttempt), refusal(), now);
        waiters.reportAllWaiting(effects);
        attemptIfDue(now);
    }

    private void onGranted(LeaseRequest request, AcquireAnswer.Granted granted, Moment now) {
        if (storeRequest == null || !storeRequest.ticket.equals(request.ticket())) {
            if (grant == null || !grant.storeLease.ticket.equals(request.ticket())) {
                withdraw(request, now);
            }
            return;
        }
        StoreLease newStoreLease = StoreLease.of(request, granted, now);
        if (storeRequest.wasWokenDuringAttempt()) {
            // The hint of a new waiter may overtake the grant
            newStoreLease.recordContention(true, now);
        }
        // After an outage, the rest of the lease may be too short for its first renewal
        boolean isTooLate = !storeRequest.isOutstanding(request) && newStoreLease.isInLastThird(now);
        storeRequest = null;
        Waiter first = Objects.requireNonNull(waiters.queue.peek(), "a request must have a waiter");
        if (isTooLate || newStoreLease.isExpired(now)) {
            withdraw(request, now);
            // A released ticket is never reused.
            first.ticket = tickets.next(now);
            storeRequest = new StoreRequest(first);
            storeRequest.onFailed(new TimeoutException("the grant arrived too late to use its lease"), now);
            onAttemptFailed(now);
        } else if (!first.options.lease().equals(request.lease())) {
            // The lease was requested by an earlier waiter, which needed a different duration and has left.
            endStoreLease(newStoreLease, now);
        } else {
            grantTo(waiters.queue.remove(), newStoreLease, now);
        }
    }

    private void grantTo(Waiter waiter, StoreLease storeLease, Moment now) {
        grant = new Grant(waiter, storeLease, now);
        effects.add(new Effect.DeliverGrant(grant));
    }

    /** Releases the lease in the store, and requests a new one for the next waiter. */
    private void endStoreLease(StoreLease endedStoreLease, Moment now) {
        releases.begin(endedStoreLease.ticket, endedStoreLease.lease, MinimumHolds.end(grant, effects), now);
        clearGrant(now);
    }

    private void clearGrant(Moment now) {
        busyUntil = now.nanos();
        lastHolder = grant == null ? lastHolder : grant.waiter.holder;
        grant = null;
        Waiter next = waiters.queue.peek();
        if (next != null) {
            requestFromStore(next, now);
        }
    }

    /**
     * Ends the grant if its lease has expired. Called first in every step, so that a late event cannot revive an
     * expired lease.
     */
    void expireIfDue(Moment now) {
        if (grant != null && grant.storeLease.isExpired(now)) {
            handleLoss(grant, LeaseLoss.Reason.EXPIRED, now);
        }
    }

    /** A grant may have ended before, because it stays with its lock during its minimum hold. */
    private void markReleased(Grant currentGrant, Moment now) {
        if (!currentGrant.hasEnded()) {
            currentGrant.markReleased(now);
            effects.add(new Effect.Ended(currentGrant));
        }
    }

    private void handleLoss(Grant currentGrant, LeaseLoss.Reason reason, Moment now) {
        if (!currentGrant.hasEnded()) {
            currentGrant.markLost(reason, now);
            effects.add(new Effect.Ended(currentGrant));
        }
        if (reason != LeaseLoss.Reason.EXPIRED || !MinimumHolds.onLeaseExpired(currentGrant, now, effects)) {
            endStoreLease(currentGrant.storeLease, now);
        } else if (isShuttingDown || MinimumHolds.mayHaveElapsed(currentGrant, now)) {
            clearGrant(now);
        }
    }

    private void dropGrantIfShuttingDown(Moment now) {
        if (isShuttingDown && grant != null && grant.hasEnded() && MinimumHolds.onShutdown(grant, now, effects)) {
            grant = null;
        }
    }

    private void checkGrant(Grant currentGrant, Moment now) {
        if (currentGrant.hasEnded() && currentGrant.minimumHoldEnd() <= now.nanos()) {
            handOverOrRelease(currentGrant, now);
        } else if (!currentGrant.hasEnded() && currentGrant.maximumHoldEnd() <= now.nanos()) {
            handleLoss(currentGrant, LeaseLoss.Reason.MAXIMUM_HOLD, now);
        } else {
            Renewals.tick(currentGrant, now, effects);
        }
    }

    void refuseTimedOutWaiters(Moment now) {
        for (Waiter waiter : waiters.removeTimedOut(now)) {
            effects.add(new Effect.Refuse(waiter, refusalOnTimeout(waiter), now));
        }
        withdrawIfNoWaiters(now);
    }

    /** Without any response from the store, the lock is known to be busy only if the waiter has queued behind a grant. */
    private Refusal refusalOnTimeout(Waiter waiter) {
        if (storeRequest == null || storeRequest.hasResponse()) {
            return refusal();
        }
        return waiter.startedAt.nanos() < busyUntil
                ? Refusal.busy(Objects.toString(lastHolder, null))
                : Refusal.storeUnavailable(new TimeoutException("no answer before the wait ended"));
    }

    private void refuse(List<Waiter> refused, Refusal refusal, Moment now) {
        if (!refused.isEmpty()) {
            refused.forEach(waiter -> effects.add(new Effect.Refuse(waiter, refusal, now)));
            withdrawIfNoWaiters(now);
        }
    }

    private void withdrawIfNoWaiters(Moment now) {
        StoreRequest withdrawn = storeRequest;
        if (withdrawn != null && waiters.queue.isEmpty()) {
            storeRequest = null;
            releases.begin(withdrawn.ticket, withdrawn.lease, now);
        }
    }

    private Refusal refusal() {
        if (grant != null) {
            return Refusal.busy(grant.waiter.holder.toString());
        }
        return storeRequest != null ? storeRequest.refusal() : Refusal.busy(null);
    }
}
