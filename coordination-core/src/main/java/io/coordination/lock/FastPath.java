package io.coordination.lock;

import io.coordination.time.Moment;

/**
 * Takes and releases a lease within a step, if no other ticket wants it. Only a store in this JVM with the clocks of the manager has
 * one. It never waits, and calls nothing back. If it declines, it has changed nothing, and the {@link LeaseStore} is asked.
 */
interface FastPath {

    /** Returns the token base; 0 if it declines. */
    long tryAcquire(Waiter waiter, Moment now);

    /** Returns false if it declines. */
    boolean tryRelease(Resource resource, Ticket ticket);
}
