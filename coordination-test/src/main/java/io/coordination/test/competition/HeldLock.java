package io.coordination.test.competition;

import io.coordination.lock.FencingToken;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/** A lock that the other instance holds until it releases the lock or the test ends. */
public final class HeldLock {

    final Resource resource;
    final Ticket ticket;
    private final FencingToken token;
    private final CompetingLeaseStore leaseStore;

    // Guarded by the monitor of the lease store
    boolean failFast;

    /** Runs before the lock is passed to the waiting application; null if the application must keep waiting. */
    @Nullable
    Executable beforeRelease;

    /** @param failFast whether the application's requests fail immediately instead of waiting */
    HeldLock(Resource resource, Ticket ticket, FencingToken token, boolean failFast, CompetingLeaseStore leaseStore) {
        this.resource = resource;
        this.ticket = ticket;
        this.token = token;
        this.failFast = failFast;
        this.leaseStore = leaseStore;
    }

    /** {@return the fencing token of the other instance, which is higher than any earlier token of the application} */
    public FencingToken token() {
        return token;
    }

    /** Makes the application wait when it requests the lock, and then releases the lock to it. */
    public void untilAsked() {
        untilAsked(() -> {});
    }

    /**
     * Like {@link #untilAsked()}, but the other instance first runs an action. Use it to make data stale that the
     * application read before it acquired the lock.
     *
     * @param action runs once on a separate thread; an exception from it fails the test
     */
    public void untilAsked(Executable action) {
        leaseStore.releaseWhenRequested(this, action);
    }
}
