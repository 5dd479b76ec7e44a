package io.coordination.lock;

import io.coordination.time.Moment;

/**
 * Acquires and releases a lease within a {@link ResourceLock} step, if no other request is waiting for it. Only an
 * in-JVM store that uses the manager's clocks has a fast path. It never waits and invokes no callbacks. If it declines,
 * it has changed nothing, and the request goes to the {@link LeaseStore}.
 */
interface FastPath {

    /** Returns the fencing token base of the granted lease, or 0 if the fast path declines. */
    long tryAcquire(Waiter waiter, Moment now);

    /** Returns false if the fast path declines. */
    boolean tryRelease(Resource resource, Ticket ticket);
}
