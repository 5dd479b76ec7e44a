package io.coordination.lock;

import io.coordination.runtime.RunningBody;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * One waiter's turn: from its token until its last handle is closed, or its loss. The {@link ResourceLock} that gave it
 * writes its state; any thread reads it.
 */
final class Grant implements Outcome {

    private static final AtomicIntegerFieldUpdater<Grant> HANDLES =
            AtomicIntegerFieldUpdater.newUpdater(Grant.class, "handles");

    final Waiter waiter;
    final Tenure tenure;
    final Moment grantedAt;

    private final short handOver;

    /** Open handles. Changed through {@link #HANDLES} only. */
    private volatile int handles = 1;

    /** On the monotonic clock; written before the state that says that it is over. */
    private long endedAt;

    /** LOST and RELEASED are final. */
    private volatile LeaseState state = LeaseState.HELD;

    private volatile @Nullable LeaseLoss loss;

    /** Made for the first listener: most leases have none, and are not lost. */
    private @Nullable LossListeners lossListeners;

    /** Null while the options of the waiter count, from the grant on. */
    private @Nullable ChangedHold changed;

    private record ChangedHold(LockOptions times, long since) {}

    /** Null until work begins under a minimum hold. */
    @Nullable
    StoredHold storedHold;

    boolean warnedOfLongHold;

    /**
     * Whether the thread that blocked for it is taken to be its holder: its handle is open, and no frame was entered. Not volatile, as it is read only
     * after a long wait.
     */
    boolean isBare;

    /** Made when the search for deadlocks first needs it. */
    private @Nullable GrantFrames frames;

    /** The outermost open frame of the thread that acquired it; null if there is none. Only read when the manager closes. */
    @Nullable
    RunningBody work;

    Grant(Waiter waiter, Tenure tenure, Moment grantedAt) {
        this.waiter = waiter;
        this.handOver = tenure.handOvers();
        this.tenure = tenure;
        this.grantedAt = grantedAt;
    }

    void holdFor(LockOptions times, Moment now) {
        if (!isOver()) {
            changed = new ChangedHold(times, now.nanos());
            warnedOfLongHold = false;
        }
    }

    FencingToken token() {
        return tenure.token(handOver);
    }

    LossListeners lossListeners() {
        synchronized (this) {
            if (lossListeners == null) {
                lossListeners = new LossListeners();
            }
            return lossListeners;
        }
    }

    GrantFrames frames() {
        synchronized (this) {
            if (frames == null) {
                frames = new GrantFrames();
            }
            return frames;
        }
    }

    LeaseState state() {
        return state;
    }

    @Nullable
    LeaseLoss loss() {
        return loss;
    }

    boolean isOver() {
        return state == LeaseState.LOST || state == LeaseState.RELEASED;
    }

    /** Valid only when the grant is over. */
    Duration heldFor() {
        return Duration.ofNanos(Math.max(0, endedAt - grantedAt.nanos()));
    }

    void atRisk(boolean risk) {
        state = risk ? LeaseState.AT_RISK : LeaseState.HELD;
    }

    void released(Moment now) {
        endedAt = now.nanos();
        state = LeaseState.RELEASED;
    }

    void lost(LeaseLoss.Reason reason, Moment now) {
        loss = new LeaseLoss(waiter.resource, token(), waiter.holder, reason);
        endedAt = now.nanos();
        state = LeaseState.LOST;
    }

    /** False if the last handle was closed before. */
    boolean openHandle() {
        int open = handles;
        while (open > 0 && !HANDLES.compareAndSet(this, open, open + 1)) {
            open = handles;
        }
        return open > 0;
    }

    /** True for the last handle. */
    boolean closeHandle() {
        return HANDLES.decrementAndGet(this) == 0;
    }

    /** When its lock needs the next step, on the monotonic clock. */
    long due() {
        if (isLeftToStore()) {
            return keptUntil();
        }
        long ofLease = waiter.options.renew() ? Math.min(tenure.deadline(), tenure.renewalDue()) : tenure.deadline();
        if (storedHold != null) {
            ofLease = Math.min(ofLease, storedHold.due());
        }
        if (isOver()) {
            return Math.min(ofLease, keptUntil());
        }
        return Math.min(ofLease, warnedOfLongHold ? heldUntil() : halfOfHold());
    }

    /** Whether only its minimum hold remains, and that needs no further renewal. */
    boolean isLeftToStore() {
        return storedHold != null && isOver() && !storedHold.needsRenewals();
    }

    /** A lease that was lengthened for a hold is not handed over: after a crash of the next holder it would last too long. */
    boolean mayHandOverTo(Waiter next, Moment now) {
        return (storedHold == null || storedHold.requestedUntil() == 0) && tenure.mayHandOverTo(next, now);
    }

    LeaseRequest renewal(Duration length, Moment now) {
        return new LeaseRequest(waiter.resource, tenure.ticket, length, waiter.holder, now);
    }

    /** Others are kept out until then, even if this grant has ended. */
    long keptUntil() {
        return holdSince() + hold().minimumHold().toNanos();
    }

    long heldUntil() {
        return holdSince() + hold().longestHold().toNanos();
    }

    long halfOfHold() {
        return holdSince() + hold().longestHold().toNanos() / 2;
    }

    /** The minimum and the maximum hold. */
    LockOptions hold() {
        return changed == null ? waiter.options : changed.times;
    }

    private long holdSince() {
        return changed == null ? grantedAt.nanos() : changed.since;
    }

    boolean hasOneHandle() {
        return handles == 1;
    }
}
