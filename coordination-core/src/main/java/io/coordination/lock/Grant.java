package io.coordination.lock;

import io.coordination.runtime.RunningBody;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The grant of a lock to one waiter, which lasts from the issue of its token until its last handle is closed or the
 * lease is lost. Only the {@link ResourceLock} that issued the grant writes its state; any thread may read it.
 * Consecutive grants may share one {@link StoreLease}, the period for which the store has leased the resource to this
 * process.
 */
final class Grant implements WaitOutcome {

    final Waiter waiter;

    /** Consecutive failures to renew share one warning. */
    volatile long nextRiskWarningAt = Long.MIN_VALUE;

    final StoreLease storeLease;
    final Moment grantedAt;

    private final short handOverCount;

    /** The state machine never reads them. */
    final Holders holders = new Holders();

    /** The end time on the monotonic clock. Written before the state that marks the grant as ended. */
    private long endedAt;

    /** LOST and RELEASED are terminal states. */
    private volatile LeaseState state = LeaseState.HELD;

    private volatile @Nullable LeaseLoss loss;

    final LossListeners lossListeners = new LossListeners();

    /** Null while the waiter's options apply, measured from the time of the grant. */
    private @Nullable ChangedHold changedHold;

    private record ChangedHold(LockOptions holdOptions, long since) {}

    /** Null until work begins under a minimum hold. */
    @Nullable
    StoredHold storedHold;

    boolean warnedAboutLongHold;

    private volatile @Nullable Object fenceState;
    private @Nullable Object predecessorFenceState;

    /** Whether the application has asked for the token. */
    volatile boolean isTokenExposed;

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
        return heldUntil(endedAt);
    }

    Duration heldUntil(long nanos) {
        return Duration.ofNanos(Math.max(0, nanos - grantedAt.nanos()));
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
}
