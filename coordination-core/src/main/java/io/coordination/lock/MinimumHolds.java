package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which a {@link ResourceLock} writes a minimum hold ({@link LockOptions#minimumHold()}) to the store, so
 * that the lock stays held even if its holder terminates.
 *
 * <ul>
 *   <li>The hold is written as a renewal for its remaining time when the caller receives the lease. An acquisition
 *       never requests it, because the lock must not stay held for that long if the caller never receives it.
 *   <li>The renewal is retried until the store confirms it or the lease expires. It does not extend the deadline on
 *       which the holder relies.
 *   <li>Renewals stop once the holder has finished and the store has confirmed the hold.
 *   <li>A hold that exceeds the store's maximum is maintained by ordinary renewals until the remainder fits.
 * </ul>
 */
final class MinimumHolds {

    private MinimumHolds() {}

    /** Called when the work begins, or when the holder has changed its minimum hold time. */
    static void begin(Grant grant, Duration maxRenewal, Moment now, Queue<Effect> effects) {
        if (grant.hasEnded()) {
            return;
        }
        if (grant.storedHold == null && grant.minimumHoldEnd() > now.nanos()) {
            grant.storedHold = new StoredHold(grant.storeLease, maxRenewal, now);
        }
        if (grant.storedHold != null) {
            grant.storedHold.endAt(grant.minimumHoldEnd(), now);
            tick(grant, now, effects);
        }
    }

    static void tick(Grant grant, Moment now, Queue<Effect> effects) {
        StoredHold hold = grant.storedHold;
        if (hold != null && hold.due() <= now.nanos()) {
            if (hold.confirmation == null) {
                hold.confirmation = new CompletableFuture<>();
            }
            effects.add(new Effect.Renew(grant.createRenewalRequest(hold.startAttempt(now), now)));
        }
    }

    static void onRenewAnswer(Grant grant, LeaseRequest request, RenewAnswer answer, Queue<Effect> effects) {
        StoredHold hold = grant.storedHold;
        if (hold == null) {
            return;
        }
        if (answer instanceof RenewAnswer.Renewed renewed) {
            hold.onRenewed(request, renewed);
        }
        if (hold.isConfirmed() || hold.isCoveredBy(request)) {
            completeConfirmation(hold, effects);
        }
    }

    /** Called when the work has ended before the minimum hold time has elapsed. */
    static void onWorkEnded(Grant ended, Moment now, Queue<Effect> effects) {
        if (ended.storedHold != null) {
            ended.storedHold.retryUnlessOutstanding(now);
            tick(ended, now, effects);
        }
    }

    /**
     * Returns a future that completes when the store responds to the renewal for the minimum hold, or immediately if no
     * response is pending. An idle grant is one whose work has ended and that is kept only for its minimum hold.
     */
    static CompletableFuture<Boolean> confirmation(Grant idleGrant) {
        StoredHold hold = idleGrant.storedHold;
        if (hold == null || hold.isConfirmed() || hold.requestedUntil() == 0) {
            return PendingReleases.NONE_PENDING;
        }
        return hold.confirmation != null ? hold.confirmation : CompletableFuture.completedFuture(false);
    }

    /**
     * Called when the lease has expired for its holder. Returns whether the store may still be keeping the lock for the
     * minimum hold, which a release would cut short.
     */
    static boolean onLeaseExpired(Grant expired, Moment now, Queue<Effect> effects) {
        StoredHold hold = expired.storedHold;
        if (hold == null || !hold.canStoreKeepRemainder(now)) {
            return false;
        }
        if (hold.isRenewalNeeded()) {
            effects.add(new Effect.HoldUnconfirmed(expired));
        }
        hold.hasExpired = true;
        completeConfirmation(hold, effects);
        return true;
    }

    /** Whether the hold has elapsed according to the wall clock. That clock may be wrong, so the store must decide. */
    static boolean mayHaveElapsed(Grant idleGrant, Moment now) {
        return idleGrant.storedHold != null && idleGrant.storedHold.hasElapsedByAnyClock(now);
    }

    /**
     * Called when this process shuts down. Writes as much of the minimum hold as the store can keep, and returns
     * whether the store keeps the lock without further renewals.
     */
    static boolean onShutdown(Grant idleGrant, Moment now, Queue<Effect> effects) {
        StoredHold hold = idleGrant.storedHold;
        if (hold != null && !hold.isShuttingDown) {
            hold.isShuttingDown = true;
            hold.limitToMaxRenewal(now);
            hold.retryUnlessOutstanding(now);
            tick(idleGrant, now, effects);
        }
        return hold == null || !hold.isRenewalNeeded();
    }

    /**
     * Called when the lease is released. Returns the time until which the store may keep it for a hold, or 0 if there
     * is no hold.
     */
    static long end(@Nullable Grant released, Queue<Effect> effects) {
        if (released == null || released.storedHold == null) {
            return 0;
        }
        completeConfirmation(released.storedHold, effects);
        return released.storedHold.requestedUntil();
    }

    private static void completeConfirmation(StoredHold hold, Queue<Effect> effects) {
        if (hold.confirmation != null) {
            effects.add(new Effect.Confirm(hold.confirmation, hold.isConfirmed()));
            hold.confirmation = null;
        }
    }
}
