package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which a {@link ResourceLock} writes a minimum hold into the store, so that it outlives its holder.
 *
 * <ul>
 *   <li>The hold is written as a renewal for the rest of its time, when the caller gets the lease. An acquisition never asks for it: a grant that
 *       reaches no caller must not block the lock for that long.
 *   <li>The renewal is repeated until the store confirms it, or the lease expires. It does not lengthen the time on which the holder relies.
 *   <li>A lock whose work is done and whose hold is confirmed is not renewed any more.
 *   <li>A hold that is longer than the store can keep lives by ordinary renewals, until its rest fits.
 * </ul>
 */
final class MinimumHolds {

    private MinimumHolds() {}

    /** The work begins, or the holder has changed its hold. */
    static void begin(Grant held, Duration longestRenewal, Moment now, Queue<Effect> effects) {
        if (held.isOver()) {
            return;
        }
        if (held.storedHold == null && held.keptUntil() > now.nanos()) {
            held.storedHold = new StoredHold(held.tenure, longestRenewal, now);
        }
        if (held.storedHold != null) {
            held.storedHold.endAt(held.keptUntil(), now);
            tick(held, now, effects);
        }
    }

    static void tick(Grant held, Moment now, Queue<Effect> effects) {
        StoredHold hold = held.storedHold;
        if (hold != null && hold.due() <= now.nanos()) {
            if (hold.confirmation == null) {
                hold.confirmation = new CompletableFuture<>();
            }
            effects.add(new Effect.Renew(held.renewal(hold.attempt(now), now)));
        }
    }

    static void answered(Grant held, LeaseRequest request, RenewAnswer answer, Queue<Effect> effects) {
        StoredHold hold = held.storedHold;
        if (hold == null) {
            return;
        }
        if (answer instanceof RenewAnswer.Renewed renewed) {
            hold.renewed(request, renewed);
        }
        if (hold.isConfirmed() || hold.isCoveredBy(request)) {
            confirm(hold, effects);
        }
    }

    /** The work has ended before the hold. */
    static void rest(Grant ended, Moment now, Queue<Effect> effects) {
        if (ended.storedHold != null) {
            ended.storedHold.forgetIfRenewedSince();
            ended.storedHold.retryUnlessOutstanding(now);
            tick(ended, now, effects);
        }
    }

    /** Completes with the answer of the store to the hold; at once if none is awaited. */
    static CompletableFuture<Boolean> confirmation(Grant resting) {
        StoredHold hold = resting.storedHold;
        if (hold == null || hold.isConfirmed() || hold.requestedUntil() == 0) {
            return Releases.NONE_PENDING;
        }
        return hold.confirmation != null ? hold.confirmation : CompletableFuture.completedFuture(false);
    }

    /** The lease has expired for its holder. Returns whether the store may still have the hold, which a release would end. */
    static boolean outlastsLease(Grant expired, Moment now, Queue<Effect> effects) {
        StoredHold hold = expired.storedHold;
        if (hold == null || !hold.fitsInStore(now)) {
            return false;
        }
        if (hold.needsRenewals()) {
            effects.add(new Effect.HoldUnconfirmed(expired));
        }
        hold.hasExpired = true;
        confirm(hold, effects);
        return true;
    }

    /** Whether the wall clock says that the hold has passed. It may be wrong, so the store must decide. */
    static boolean mayHavePassed(Grant resting, Moment now) {
        return resting.storedHold != null && resting.storedHold.hasPassedByAnyClock(now);
    }

    /** This process ends. Writes as much of the hold as the store can keep, and returns whether the lock can be left to the store. */
    static boolean leave(Grant resting, Moment now, Queue<Effect> effects) {
        StoredHold hold = resting.storedHold;
        if (hold != null && !hold.isShuttingDown) {
            hold.isShuttingDown = true;
            hold.limitToLongestRenewal(now);
            hold.retryUnlessOutstanding(now);
            tick(resting, now, effects);
        }
        return hold == null || !hold.needsRenewals();
    }

    /** The lease is released. Returns until when the store may keep it for a hold; 0 if it has none. */
    static long end(@Nullable Grant released, Queue<Effect> effects) {
        if (released == null || released.storedHold == null) {
            return 0;
        }
        confirm(released.storedHold, effects);
        return released.storedHold.requestedUntil();
    }

    private static void confirm(StoredHold hold, Queue<Effect> effects) {
        if (hold.confirmation != null) {
            effects.add(new Effect.Confirm(hold.confirmation, hold.isConfirmed()));
            hold.confirmation = null;
        }
    }
}
