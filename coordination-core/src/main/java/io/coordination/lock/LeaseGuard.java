package io.coordination.lock;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Delays the use of new leases until the work of earlier holders is undone. Durable operations implement it. Not for applications.
 *
 * <p>Threads: called on the thread that asks for the locks, or on the manager's executor. Blocking: must not.
 */
public interface LeaseGuard {

    /** {@return whether leases of this lock name need a check} Called for each acquisition, so it must be quick. */
    boolean guards(String name);

    /** Completes when the leases may be used. If it fails, they are released, and the caller gets the exception. */
    CompletableFuture<?> check(List<Lease> leases);

    /**
     * Ends the waits of this instance for the locks of a lease, as busy.
     *
     * @param reason sentences for their exceptions
     */
    static void refuseWaiters(Lease lease, String reason) {
        for (Lease each : lease.byResource().values()) {
            if (each instanceof LeaseHandle handle) {
                handle.refuseWaiters(Refusal.busy(null).withBottleneck(reason));
            }
        }
    }
}
