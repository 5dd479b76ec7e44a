package io.coordination.lock.internal;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseState;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Enters, checks and releases the leases of one piece of work. */
public final class Leases {

    private Leases() {}

    /** Does nothing for a lease that the work itself has released. */
    public static void throwIfLost(Lease lease) {
        if (lease.state() == LeaseState.LOST) {
            lease.ensureHeld();
        }
    }

    /** Returns the failure of work under the lease: its own with a loss as suppressed, or else that loss, or null. */
    public static @Nullable Throwable addLoss(@Nullable Lease lease, @Nullable Throwable failure) {
        try {
            if (lease != null) {
                throwIfLost(lease);
            }
        } catch (LeaseLostException lost) {
            if (failure == null) {
                return lost;
            }
            if (!(failure instanceof LeaseLostException)) {
                failure.addSuppressed(lost);
            }
        }
        return failure;
    }

    /** Binds the leases to the thread for a call. The first one becomes the current lease. A loss is not reported. */
    public static <T extends @Nullable Object> T callWithin(List<Lease> leases, Callable<T> work) throws Exception {
        Deque<LeaseFrame> frames = new ArrayDeque<>();
        try {
            leases.reversed().forEach(lease -> frames.push(lease.enter()));
            return work.call();
        } finally {
            frames.forEach(LeaseFrame::leave);
        }
    }

    /** Closes all leases before waiting, so that their releases share one call. Stops waiting if the store does not answer. */
    public static boolean closeAndWait(Collection<Lease> leases) {
        leases.forEach(Lease::close);
        return leases.stream().allMatch(Lease::closeAndWait);
    }

    /** See {@link FenceableLease#assignTo}. Returns the lease. */
    public static Lease assign(Lease lease, LeaseOwner owner, Hold.Kind kind) {
        FenceableLease.forEach(lease, handle -> handle.assignTo(owner, kind));
        return lease;
    }
}
