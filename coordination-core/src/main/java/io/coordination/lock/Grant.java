package io.coordination.lock;

import io.coordination.runtime.RunningBody;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The grant of a lock to one waiter, which lasts from the issue of its token until its last handle is closed or the
 * lease is lost. Only the {@link ResourceLock} that issued the grant writes its state; any thread may read it.
 * Consecutive grants may share one {@link StoreLease}, the period for which the store has leased the resource to this
 * process.
 */
final class Grant implements WaitOutcome {

    private static final AtomicIntegerFieldUpdater<Grant> HANDLES_UPDATER =
            AtomicIntegerFieldUpdater.newUpdater(Grant.class, "handles");

    final Waiter waiter;

    /** Consecutive failures to renew share one warning. */
    volatile long nextRiskWarningAt = Long.MIN_VALUE;

    final StoreLease storeLease;
    final Moment grantedAt;

    private final short handOverCount;

    /** The number of open handles. Updated only through {@link #HANDLES_UPDATER}. */
    private volatile int handles = 1;

    /** The end time on the monotonic clock. Written before the state that marks the grant as ended. */
    private long endedAt;

    /** LOST and RELEASED are terminal states. */
    private volatile LeaseState state = LeaseState.HELD;

    private volatile @Nullable LeaseLoss loss;

    /** Created lazily for the first listener, because most leases have no listener and are never lost. */
    private @Nullable LossListeners lossListeners;

    /** Null while the waiter's options apply, measured from the time of the grant. */
    private @Nullable ChangedHold changedHold;

    private record ChangedHold(LockOptions holdOptions, long since) {}

    /** Null until work begins under a minimum hold. */
    @Nullable
    StoredHold storedHold;

    boolean warnedAboutLongHold;

    /**
     * Whether the thread that blocked for this grant is assumed to be its holder, because its handle is open and no
     * {@link LeaseFrame} was entered. Not volatile, because it is read only after a long wait.
     */
    boolean isWithoutFrame;

    /** Whether a lease without a frame is known to stay with its thread. */
    boolean isConfined;

    private volatile @Nullable Object fenceState;
    private @Nullable Object predecessorFenceState;

    /** Whether the application has asked for the token. */
    volatile boolean isTokenExposed;

    /** Null unless an operation keeps the grant. */
    volatile @Nullable GrantUsers users;

    /** Created lazily when the deadlock search first needs it. */
    private @Nullable GrantFrames frames;

    /**
     * The outermost open frame of the acquiring thread, or null if there is none. Read only when the manager closes.
     */
    @Nullable
    RunningBody runningBody;

    Grant(Waiter waiter, StoreLease storeLease, Moment grantedAt) {
        this.waiter = waiter;
        this.handOverCount = storeLease.handOvers();
        this.storeLease = storeLease;
        this.grantedAt = grantedAt;
    }

    void holdFor(LockOptions holdOptions, Moment now) {
        if (!hasEnded()) {
            changedHold = new ChangedHold(holdOptions, now.nanos());
            warnedAboutLongHold = false;
        }
    }

    FencingToken token() {
        return storeLease.token(handOverCount);
    }

    synchronized LossListeners lossListeners() {
        if (lossListeners == null) {
            lossListeners = new LossListeners();
        }
        return lossListeners;
    }

    /** Called before this grant is delivered. */
    void succeed(Grant predecessor) {
        predecessorFenceState = predecessor.fenceState;
    }

    synchronized Object fenceState(Function<@Nullable Object, Object> factory) {
        if (fenceState == null) {
            fenceState = factory.apply(predecessorFenceState);
            predecessorFenceState = null;
        }
        return fenceState;
    }

    synchronized GrantFrames frames() {
        if (frames == null) {
            frames = new GrantFrames();
        }
        return frames;
    }

    LeaseState state() {
        return state;
    }

    @Nullable
    LeaseLoss loss() {
        return loss;
    }

    boolean hasEnded() {
        return state == LeaseState.LOST || state == LeaseState.RELEASED;
    }

    /** Returns how long the lock was held. Valid only after the grant has ended. */
    Duration heldFor() {
        return Duration.ofNanos(Math.max(0, endedAt - grantedAt.nanos()));
    }

    void setAtRisk(boolean isAtRisk) {
        state = isAtRisk ? LeaseState.AT_RISK : LeaseState.HELD;
    }

    void markReleased(Moment now) {
        endedAt = now.nanos();
        state = LeaseState.RELEASED;
    }

    void markLost(LeaseLoss.Reason reason, Moment now) {
        loss = new LeaseLoss(waiter.resource, token(), waiter.holder, reason);
        endedAt = now.nanos();
        state = LeaseState.LOST;
    }

    /** Opens another handle. Returns false if the last handle has already been closed. */
    boolean openHandle() {
        int open = handles;
        while (open > 0 && !HANDLES_UPDATER.compareAndSet(this, open, open + 1)) {
            open = handles;
        }
        return open > 0;
    }

    /** Closes a handle. Returns true if it was the last one. */
    boolean closeHandle() {
        return HANDLES_UPDATER.decrementAndGet(this) == 0;
    }

    /** Returns the time, on the monotonic clock, at which the lock needs its next step. */
    long nextStepAt() {
        if (isHoldDelegatedToStore()) {
            return minimumHoldEnd();
        }
        long leaseDue = waiter.options.renew()
                ? Math.min(storeLease.deadline(), storeLease.renewalDue())
                : storeLease.deadline();
        if (storedHold != null) {
            leaseDue = Math.min(leaseDue, storedHold.due());
        }
        if (hasEnded()) {
            return Math.min(leaseDue, minimumHoldEnd());
        }
        return Math.min(leaseDue, warnedAboutLongHold ? maximumHoldEnd() : maximumHoldMidpoint());
    }

    /** Returns whether only the minimum hold remains, and it needs no further renewal. */
    boolean isHoldDelegatedToStore() {
        return storedHold != null && hasEnded() && !storedHold.isRenewalNeeded();
    }

    /**
     * Whether the lease can be passed directly to the next waiter. A lease that was extended for a minimum hold is not
     * handed over, because it would last too long if the next holder crashed.
     */
    boolean canHandOverTo(Waiter next, Moment now) {
        return (storedHold == null || storedHold.requestedUntil() == 0) && storeLease.canHandOverTo(next, now);
    }

    LeaseRequest createRenewalRequest(Duration duration, Moment now) {
        return new LeaseRequest(waiter.resource, storeLease.ticket, duration, waiter.holder, now);
    }

    /** Returns the time until which other waiters are excluded, even if this grant has ended. */
    long minimumHoldEnd() {
        return holdStart() + holdOptions().minimumHold().toNanos();
    }

    long maximumHoldEnd() {
        return holdStart() + holdOptions().effectiveMaximumHold().toNanos();
    }

    long maximumHoldMidpoint() {
        return holdStart() + holdOptions().effectiveMaximumHold().toNanos() / 2;
    }

    /** Returns the options that define the minimum and maximum hold. */
    LockOptions holdOptions() {
        return changedHold == null ? waiter.options : changedHold.holdOptions;
    }

    private long holdStart() {
        return changedHold == null ? grantedAt.nanos() : changedHold.since;
    }

    boolean hasSingleHandle() {
        return handles == 1;
    }
}
