package io.coordination.lock;

import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The lease and wait queue of one resource in the in-memory store. The holder and each waiter are identified by a
 * {@link Ticket}. Guarded by its own monitor.
 */
final class LocalRecord {

    /** How long a free lease is reserved for the first waiter once it has been woken. */
    static final long RESERVATION_TIMEOUT_NANOS = Duration.ofMillis(250).toNanos();

    /** How long a waiter keeps its place in the queue after its retry is due. */
    private static final long WAITER_GRACE_PERIOD_NANOS = Duration.ofSeconds(1).toNanos();

    private @Nullable Ticket owner;
    private @Nullable Holder holder;
    private long tokenBase;
    private long leaseEnd;

    /**
     * The time since which the lease has been free, or reserved for the current first waiter. Relevant only if there is
     * a queue.
     */
    private long freeSince;

    /** Whether the store has evicted this record, in which case the caller must look up a new one. */
    boolean isEvicted;

    /** Waiting requests, with the time at which each one expires. */
    private final TreeMap<Ticket, Long> queue = new TreeMap<>();

    AcquireAnswer acquire(LeaseRequest request, Moment now, HybridClock tokenClock) {
        expire(now);
        Ticket ticket = request.ticket();
        if (owns(ticket)) {
            extend(request.lease(), now);
            return grantedResponse(request);
        }
        if (isFree() && isNextInLine(ticket, now)) {
            queue.remove(ticket);
            grant(ticket, request.holder(), request.lease(), now, tokenClock);
            return grantedResponse(request);
        }
        long retryAt = isFree() ? freeSince + RESERVATION_TIMEOUT_NANOS : leaseEnd;
        queue.put(ticket, retryAt + WAITER_GRACE_PERIOD_NANOS);
        Duration remaining = Duration.ofNanos(Math.max(0, retryAt - now.nanos()));
        return new AcquireAnswer.Busy(remaining, isFree() || holder == null ? null : holder.toString());
    }

    /** Whether {@link #acquire} would grant the lease. */
    boolean isAvailableTo(Ticket ticket, Moment now) {
        expire(now);
        return owns(ticket) || (isFree() && isNextInLine(ticket, now));
    }

    RenewAnswer renew(LeaseRequest request, Moment now) {
        expire(now);
        if (!owns(request.ticket())) {
            return new RenewAnswer.NotHeld();
        }
        extend(request.lease(), now);
        return new RenewAnswer.Renewed(request.sentAt(), hasOtherWaiters(request.ticket()));
    }

    /** Releases the ticket's lease or its place in the queue. Returns whether other waiters remain. */
    boolean release(Ticket ticket, TimeSource time) {
        queue.remove(ticket);
        boolean hasOtherWaiters = !queue.isEmpty();
        if (hasOtherWaiters) {
            Moment now = time.now();
            expire(now);
            if (owns(ticket)) {
                freeSince = now.nanos();
            }
        }
        if (owns(ticket)) {
            owner = null;
        }
        return hasOtherWaiters;
    }

    boolean isEmpty(Moment now) {
        expire(now);
        queue.values().removeIf(expiresAt -> expiresAt <= now.nanos());
        return isFree() && queue.isEmpty();
    }

    // ---- rules

    boolean owns(Ticket ticket) {
        return ticket.equals(owner);
    }

    boolean isFree() {
        return owner == null;
    }

    /** Whether no earlier ticket is waiting. A waiter that does not retry within its reservation loses its place. */
    boolean isNextInLine(Ticket ticket, Moment now) {
        while (!queue.isEmpty()) {
            Ticket first = queue.firstKey();
            if (first.compareTo(ticket) >= 0) {
                return true;
            }
            if (now.nanos()
                    < Math.min(
                            freeSince + RESERVATION_TIMEOUT_NANOS,
                            queue.firstEntry().getValue())) {
                return false;
            }
            queue.remove(first);
            freeSince = now.nanos();
        }
        return true;
    }

    private void grant(Ticket ticket, Holder newHolder, Duration lease, Moment now, HybridClock tokenClock) {
        owner = ticket;
        holder = newHolder;
        tokenBase = tokenClock.next(now.micros());
        leaseEnd = 0;
        extend(lease, now);
    }

    /** Extends the lease, but never shortens it. */
    private void extend(Duration lease, Moment now) {
        leaseEnd = Math.max(leaseEnd, now.nanos() + lease.toNanos());
    }

    private void expire(Moment now) {
        if (owner != null && leaseEnd <= now.nanos()) {
            owner = null;
            freeSince = leaseEnd;
        }
    }

    private AcquireAnswer.Granted grantedResponse(LeaseRequest request) {
        return new AcquireAnswer.Granted(tokenBase, request.sentAt(), hasOtherWaiters(request.ticket()));
    }

    private boolean hasOtherWaiters(Ticket ticket) {
        return !queue.isEmpty()
                && queue.keySet().stream().anyMatch(waiting -> !waiting.owner().equals(ticket.owner()));
    }
}
