package io.coordination.lock;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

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
     * The calling thread begins to block for a guarded lock. Returns the action to run when that is over.
     *
     * @param refuse ends the wait as busy, with sentences for the exception
     */
    Runnable waits(Consumer<String> refuse);
}
