package io.coordination.lock;

import io.coordination.lock.internal.FenceableLease;
import io.coordination.lock.internal.FencingListener;
import io.coordination.runtime.internal.ThreadState;
import io.coordination.time.TimeSource;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls a manager's {@link LockedWorkListener}s, unless they have already run on the calling thread since the lease was
 * granted.
 */
final class WorkListeners {

    private final List<LockedWorkListener> listeners;
    private final @Nullable FencingListener fencing;
    private final TimeSource time;
    private final ThreadState<LastCall> lastCall = new ThreadState<>(LastCall::new);

    private static final class LastCall {
        long startedAt = Long.MIN_VALUE;

        /** Distinguishes a repeated call from a new grant if the clock has not advanced. */
        @Nullable
        FencingToken token;
    }

    WorkListeners(List<LockedWorkListener> listeners, @Nullable FencingListener fencing, TimeSource time) {
        this.fencing = fencing;
        this.listeners = List.copyOf(listeners);
        this.time = time;
    }

    /** Not skipped for re-entry, because the thread may be in another transaction by then. */
    void fence(Supplier<List<FenceableLease>> leases) {
        if (fencing != null) {
            fencing.beforeWork(leases.get());
        }
    }

    void fenceAsync(List<FenceableLease> leases) {
        if (fencing != null) {
            fencing.beforeAsyncWork(leases);
        }
    }

    void beforeRelease(FenceableLease lease) {
        if (fencing != null) {
            fencing.beforeRelease(lease);
        }
    }

    void beforeWork(Lease lease, long grantedAt) {
        if (listeners.isEmpty()) {
            return;
        }
        LastCall last = lastCall.get();
        if (last.startedAt < grantedAt
                || (last.startedAt == grantedAt
                        && !FenceableLease.peekToken(lease).equals(last.token))) {
            long startedAt = time.nanos();
            listeners.forEach(listener -> listener.beforeWork(lease));
            last.startedAt = startedAt;
            last.token = FenceableLease.peekToken(lease);
        }
    }
}
