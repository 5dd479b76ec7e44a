package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Ticket;
import io.coordination.time.Moment;

final class QueueEntry {

    final ProcessId owner;
    final Ticket ticket;
    final Moment stamp;
    final long tokenBase;
    final long leaseNanos;

    /** The time on the voter's monotonic clock at which this entry expires, unless the waiter sends another request. */
    final long expiresAt;

    boolean notified;

    /** Whether the lease has already been reserved once for this waiter while its fencing token base was stale. */
    boolean reservedOnce;

    QueueEntry(ProcessId owner, PeerMessage.Ask request, long expiresAt) {
        this.owner = owner;
        this.ticket = request.ticket();
        this.stamp = request.stamp();
        this.tokenBase = request.base();
        this.leaseNanos = request.lease().toNanos();
        this.expiresAt = expiresAt;
    }
}
