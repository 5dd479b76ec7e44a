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
 * calls only the {@link FastPath}. Steps must not run concurrently.
 *
 * <pre>
 * state      meaning                                transitions
 * IDLE       not requested in this process          acquire -> ASKING, or HELD by the fast path
 * ASKING     waiters; one request to the store      granted -> HELD; last waiter gone -> IDLE, request withdrawn
 * HELD       a tenure, its first waiter's grant     released -> HELD by handover; released or lost -> any other state
 * RESTING    only the minimum hold remains          hold elapsed -> as if released; shutdown -> IDLE, hold stays stored
 * </pre>
 *
 * In every state, releases are retried until the store confirms them or the lease must have expired. See also
 * {@link MinimumHolds}.
 */
final class ResourceLock {

    private final Resource resource;
    private final Tickets tickets;
    private final @Nullable FastPath fastPath;
    private final Queue<Effect> effects;
    final Waiters waiters = new Waiters();
    private final Releases releases;

    /** Non-null exactly in the ASKING state. */
    private @Nullable StoreRequest asking;

    /** Non-null exactly in the HELD and RESTING states. In RESTING, the grant has already ended. */
    private @Nullable Grant grant;

    private boolean isShuttingDown;

    ResourceLock(Resource resource, Tickets tickets, @Nullable FastPath fastPath, Queue<Effect> effects) {
        this.resource = resource;
        this.tickets = tickets;
        this.fastPath = fastPath;
        this.effects = effects;
        this.releases = new Releases(resource, effects);
    }

    // ---- steps

    Waiter want(LockOptions options, Holder holder, Moment now) {
        return want(new Waiter(resource, options, holder, tickets.next(now), now), now);
    }

    Waiter want(Waiter waiter, Moment now) {
        loseIfOver(now);
        if (isShuttingDown) {
            effects.add(new Effect.Refuse(waiter, Refusal.SHUT_DOWN, now));
            return waiter;
        }
        long base = fastPath != null && isIdle() ? fastPath.tryAcquire(waiter, now) : 0;
        if (base != 0) {
            give(waiter, new Tenure(waiter.ticket, waiter.options.lease(), base, now), now);
            return waiter;
        }
        waiter.isNextToHolder = grant != null && waiters.queue.isEmpty();
        waiters.add(waiter);
        if (grant == null && asking == null) {
            ask(waiter, now);
        } else if (waiter.triesOnce()) {
            waiters.queue.remove(waiter);
            effects.add(new Effect.Refuse(waiter, refusal(), now));
        } else {
            Waiters.tell(waiter, effects);
        }
        return waiter;
    }

    /**
     * Called when the caller has stopped waiting and has no handle to a grant that may have arrived in the meantime.
     */
    void giveUp(Waiter waiter, Moment now) {
        loseIfOver(now);
        if (waiters.queue.remove(waiter)) {
            effects.add(new Effect.GaveUp(waiter, now));
            withdrawIfNobodyWaits(now);
        } else if (grant != null && grant.waiter == waiter) {
            // No work was done under this grant, so its minimum hold does not apply.
            GrantEnds.release(grant, now, effects);
            passOn(grant, now);
        }
    }

    /**
     * Grants a waiter a lease that was requested elsewhere in this process. If that is not possible, releases the lease
     * and returns false.
     */
    boolean adopt(LeaseRequest request, AcquireAnswer.Granted granted, Waiter waiter, Moment now) {
        loseIfOver(now);
        Tenure begun = Tenure.of(request, granted, now);
        if (grant != null && grant.isOver() && !begun.isOver(now)) {
            // The store no longer keeps the previous grant's minimum hold.
            end(grant.tenure, now);
        }
        if (grant != null || begun.isOver(now)) {
            withdraw(request, now);
            return false;
        }
        give(waiter, begun, now);
        refuse(waiters.take(Waiter::triesOnce), refusal(), now);
        if (asking != null) {
            releases.begin(asking.ticket, asking.lease, now);
            asking = null;
            // A released ticket is never reused.
            waiters.queue.element().ticket = tickets.next(now);
            waiters.tellAll(effects);
        }
        return true;
    }

    /** Reassigns an unused grant to another waiter. Returns false if the grant has ended. */
    boolean reassign(Grant unused, Waiter waiter, Moment now) {
        loseIfOver(now);
        boolean isHeld = grant == unused && !unused.isOver();
        if (isHeld) {
            give(waiter, unused.tenure, now);
        }
        return isHeld;
    }

    /** Withdraws a request that this lock is not waiting for. */
    void withdraw(LeaseRequest request, Moment now) {
        releases.begin(request.ticket(), request.lease(), now);
    }

    /** Ends a wait early, unless it has already ended. */
    void refuse(Waiter waiter, Refusal refusal, Moment now) {
        loseIfOver(now);
        if (waiters.queue.remove(waiter)) {
            refuse(List.of(waiter), refusal, now);
        }
    }

    void answered(LeaseRequest request, AcquireAnswer answer, Moment now) {
        loseIfOver(now);
        if (answer instanceof AcquireAnswer.Granted granted) {
            onGranted(request, granted, now);
        } else if (answer instanceof AcquireAnswer.TakenAway) {
            renewalAnswered(request, new RenewAnswer.NotHeld(), now);
        } else if (asking != null && asking.isOutstanding(request)) {
            asking.notGranted(answer, now);
            afterFruitlessAttempt(now);
        }
    }

    void renewalAnswered(LeaseRequest request, RenewAnswer answer, Moment now) {
        loseIfOver(now);
        Grant held = grant;
        if (held == null || !held.tenure.ticket.equals(request.ticket())) {
            return;
        }
        if (answer instanceof RenewAnswer.NotHeld) {
            lose(held, LeaseLoss.Reason.TAKEN, now);
        } else {
            Renewals.answered(held, request, answer, now, effects);
            leaveIfShuttingDown(now);
        }
    }

    void releaseAnswered(Ticket ticket, ReleaseAnswer answer, Moment now) {
        loseIfOver(now);
        if (releases.answered(ticket, answer) && asking != null) {
            // Our own lease may have been blocking our request.
            asking.cleared(now);
            attemptIfDue(now);
        }
    }

    void storeHold(Grant held, Duration longestRenewal, Moment now) {
        loseIfOver(now);
        MinimumHolds.begin(held, longestRenewal, now, effects);
    }

    void released(Grant ended, Moment now) {
        loseIfOver(now);
        if (grant != ended || ended.isOver()) {
            return;
        }
        GrantEnds.release(ended, now, effects);
        if (ended.keptUntil() <= now.nanos()) {
            passOn(ended, now);
        } else {
            MinimumHolds.rest(ended, now, effects);
            leaveIfShuttingDown(now);
        }
    }

    private void passOn(Grant ended, Moment now) {
        Tenure current = ended.tenure;
        Waiter next = waiters.queue.peek();
        if (next != null && ended.mayHandOverTo(next, now)) {
            current.handOver();
            give(waiters.queue.remove(), current, now);
        } else if (next == null && fastPath != null && fastPath.tryRelease(resource, current.ticket)) {
            grant = null;
        } else {
            end(current, now);
        }
    }

    /**
     * Handles a hint that the resource may be free. If this process holds the resource, the hint means that other
     * processes are waiting for it.
     */
    void woken(Moment now) {
        loseIfOver(now);
        if (grant != null) {
            grant.tenure.noteOthers(true, now);
        }
        if (asking != null) {
            asking.woken(now);
            attemptIfDue(now);
        }
    }

    /** Ends the current grant or the minimum hold that follows it. Returns null if there is neither. */
    @Nullable
    LeaseLoss revoke(Moment now) {
        loseIfOver(now);
        Grant held = grant;
        if (held == null) {
            return null;
        }
        lose(held, LeaseLoss.Reason.REVOKED, now);
        return new LeaseLoss(resource, held.token(), held.waiter.holder, LeaseLoss.Reason.REVOKED);
    }

    void tick(Moment now) {
        loseIfOver(now);
        refuseThoseOutOfTime(now);
        releases.tick(now);
        if (asking != null && asking.isOutstanding() && asking.due() <= now.nanos()) {
            asking.failed(new TimeoutException("no answer from the store"), now);
            afterFruitlessAttempt(now);
        } else {
            attemptIfDue(now);
        }
        if (grant != null) {
            watch(grant, now);
        }
    }

    void shutDown(Moment now) {
        loseIfOver(now);
        isShuttingDown = true;
        refuse(waiters.take(waiter -> true), Refusal.SHUT_DOWN, now);
        leaveIfShuttingDown(now);
    }

    // ---- queries

    /** Returns when the next {@link #tick} is needed, on the monotonic clock, or {@link Long#MAX_VALUE} if never. */
    long due() {
        long due = Math.min(releases.due(), waiters.due());
        due = asking == null ? due : Math.min(due, asking.due());
        return grant == null ? due : Math.min(due, grant.due());
    }

    boolean isIdle() {
        return waiters.queue.isEmpty() && asking == null && grant == null && releases.areDone();
    }

    @Nullable
    Grant held() {
        return grant;
    }

    /**
     * Completes when the store has responded to the release or minimum hold of a grant, or immediately if neither is
     * pending.
     */
    CompletableFuture<Boolean> confirmation(Grant ended) {
        return grant == ended ? MinimumHolds.confirmation(ended) : releases.confirmation(ended.tenure.ticket);
    }

    /** Returns the reason why the waiters have no grant, or null if the store has not responded yet. */
    @Nullable
    Refusal lastAnswer() {
        return grant == null && (asking == null || !asking.wasAnswered()) ? null : refusal();
    }

    /** Returns the holder in another process that the store last reported, or null if it is unknown. */
    AcquireAnswer.@Nullable Busy heldElsewhere() {
        return asking == null ? null : asking.lastBusy();
    }

    // ---- rules

    private void ask(Waiter first, Moment now) {
        StoreRequest request = new StoreRequest(first);
        asking = request;
        effects.add(new Effect.Ask(request.attempt(resource, first.holder, now)));
    }

    private void attemptIfDue(Moment now) {
        Waiter first = waiters.queue.peek();
        if (first != null && asking != null && !asking.isOutstanding() && asking.due() <= now.nanos()) {
            effects.add(new Effect.Ask(asking.attempt(resource, first.holder, now)));
        }
    }

    private void afterFruitlessAttempt(Moment now) {
        refuse(waiters.take(Waiter::triesOnce), refusal(), now);
        waiters.tellAll(effects);
        attemptIfDue(now);
    }

    private void onGranted(LeaseRequest request, AcquireAnswer.Granted granted, Moment now) {
        if (asking == null || !asking.ticket.equals(request.ticket())) {
            if (grant == null || !grant.tenure.ticket.equals(request.ticket())) {
                withdraw(request, now);
            }
            return;
        }
        asking = null;
        Tenure begun = Tenure.of(request, granted, now);
        Waiter first = Objects.requireNonNull(waiters.queue.peek(), "a request must have a waiter");
        if (begun.isOver(now)) {
            withdraw(request, now);
            // A released ticket is never reused.
            first.ticket = tickets.next(now);
            asking = new StoreRequest(first);
            asking.failed(new TimeoutException("the grant arrived after its lease had expired"), now);
            afterFruitlessAttempt(now);
        } else if (!first.options.lease().equals(request.lease())) {
            // The lease was requested by an earlier waiter, which needed a different duration and has left.
            end(begun, now);
        } else {
            give(waiters.queue.remove(), begun, now);
        }
    }

    private void give(Waiter waiter, Tenure current, Moment now) {
        grant = new Grant(waiter, current, now);
        effects.add(new Effect.Give(grant));
    }

    /** Releases the lease and requests a new lease for the next waiter. */
    private void end(Tenure over, Moment now) {
        releases.begin(over.ticket, over.lease, MinimumHolds.end(grant, effects), now);
        forgetGrant(now);
    }

    private void forgetGrant(Moment now) {
        grant = null;
        Waiter next = waiters.queue.peek();
        if (next != null) {
            ask(next, now);
        }
    }

    /** Called first in every step, so that a late event cannot revive an expired lease. */
    void loseIfOver(Moment now) {
        if (grant != null && grant.tenure.isOver(now)) {
            lose(grant, LeaseLoss.Reason.EXPIRED, now);
        }
    }

    private void lose(Grant held, LeaseLoss.Reason reason, Moment now) {
        GrantEnds.lose(held, reason, now, effects);
        if (reason != LeaseLoss.Reason.EXPIRED || !MinimumHolds.outlastsLease(held, now, effects)) {
            end(held.tenure, now);
        } else if (isShuttingDown || MinimumHolds.mayHavePassed(held, now)) {
            forgetGrant(now);
        }
    }

    private void leaveIfShuttingDown(Moment now) {
        if (isShuttingDown && grant != null && grant.isOver() && MinimumHolds.leave(grant, now, effects)) {
            grant = null;
        }
    }

    private void watch(Grant held, Moment now) {
        if (held.isOver() && held.keptUntil() <= now.nanos()) {
            passOn(held, now);
        } else if (!held.isOver() && held.heldUntil() <= now.nanos()) {
            lose(held, LeaseLoss.Reason.MAXIMUM_HOLD, now);
        } else {
            Renewals.tick(held, now, effects);
        }
    }

    void refuseThoseOutOfTime(Moment now) {
        List<Waiter> late = waiters.takeThoseOutOfTime(now);
        if (!late.isEmpty()) {
            refuse(late, grant == null && asking != null ? asking.refusalOutOfTime() : refusal(), now);
        }
    }

    private void refuse(List<Waiter> all, Refusal refusal, Moment now) {
        if (!all.isEmpty()) {
            all.forEach(waiter -> effects.add(new Effect.Refuse(waiter, refusal, now)));
            withdrawIfNobodyWaits(now);
        }
    }

    private void withdrawIfNobodyWaits(Moment now) {
        StoreRequest withdrawn = asking;
        if (withdrawn != null && waiters.queue.isEmpty()) {
            asking = null;
            releases.begin(withdrawn.ticket, withdrawn.lease, now);
        }
    }

    private Refusal refusal() {
        if (grant != null) {
            return Refusal.busy(grant.waiter.holder.toString());
        }
        return asking != null ? asking.refusal() : Refusal.busy(null);
    }
}
