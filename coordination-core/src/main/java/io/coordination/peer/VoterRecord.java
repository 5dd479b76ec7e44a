package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.Ask;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.peer.PeerMessage.Grant;
import io.coordination.peer.PeerMessage.KnownLease;
import io.coordination.peer.PeerMessage.Queued;
import io.coordination.peer.PeerMessage.Stale;
import io.coordination.peer.PeerMessage.Wanted;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A voter's record for one resource: the granted lease, the wait queue, and the token floor. A live lease of another
 * process is never replaced, and refusing is always safe. A tenure is the period from one acquisition of the lease to
 * its release, and a ticket is a request's position in the queue. The rules are listed in the Javadoc of this
 * package.
 */
final class VoterRecord {

    /** The maximum number of processes that wait for one resource at one voter. Further requests are refused. */
    static final int MAX_QUEUE_LENGTH = 1_000;

    private final VoterResponder responder;
    private final Resource resource;

    /** Sorted by ticket, with one entry per process. */
    final List<QueueEntry> queue = new ArrayList<>(1);

    @Nullable
    VoterLease lease;

    private long floor;
    private @Nullable String reservedFor;
    private long reservedUntil;

    /**
     * True if the lease is reserved for a named node id, and false if it is reserved for an entry whose token base was
     * stale.
     */
    private boolean reservedByName;

    VoterRecord(VoterResponder responder, Resource resource) {
        this.responder = responder;
        this.resource = resource;
    }

    // ---- events

    void request(ProcessId from, Ask request, Moment now) {
        removeExpired(now);
        if (lease != null && lease.isOwnedBy(from) && isFromNewTenure(lease, request)) {
            lease = null;
        }
        if (lease != null && lease.isOwnedBy(from)) {
            onOwnerRequest(lease, from, request, now);
            return;
        }
        QueueEntry existingEntry = findEntry(from);
        if (existingEntry != null
                && existingEntry.stamp.nanos() >= request.stamp().nanos()) {
            return;
        }
        if (request.held()) {
            if (lease == null) {
                // The holder restores its lease at a voter that missed the grant
                queue.remove(existingEntry);
                grantRequest(from, request, request.base(), now);
            }
            return;
        }
        if (existingEntry == null && queue.size() >= MAX_QUEUE_LENGTH) {
            responder.refuse(from, "the queue for " + resource + " is full");
            return;
        }
        enqueue(existingEntry, from, request, now);
        grantToNextWaiter(now);
        notifyHeadIfStale();
        if (!isOwnedBy(from)) {
            sendQueued(from, request, now);
        }
    }

    void free(ProcessId from, Free free, Moment now) {
        removeExpired(now);
        if (lease != null
                && lease.isOwnedBy(from)
                && lease.echo().nanos() < free.stamp().nanos()) {
            lease = null;
            if (free.next() != null) {
                reserve(free.next(), true, now);
            }
        }
        boolean removed = queue.removeIf(entry ->
                entry.owner.equals(from) && entry.stamp.nanos() < free.stamp().nanos());
        if (removed && from.nodeId().equals(reservedFor)) {
            reservedFor = null;
        }
        grantToNextWaiter(now);
    }

    void tick(Moment now) {
        removeExpired(now);
        grantToNextWaiter(now);
    }

    /**
     * Adopts a lease reported by another voter. If two voters report different owners, the lease excludes all processes
     * until it expires.
     */
    void adopt(KnownLease known, long until) {
        VoterLease adopted = lease;
        if (adopted == null) {
            lease = new VoterLease(known.owner(), known.echo(), known.ticket(), VoterLease.UNKNOWN, until);
        } else {
            boolean isSameOwner = adopted.owner() != null && adopted.owner().equals(known.owner());
            boolean isNewer = known.echo().nanos() > adopted.echo().nanos();
            lease = new VoterLease(
                    isSameOwner ? adopted.owner() : null,
                    isSameOwner && isNewer ? known.echo() : adopted.echo(),
                    isSameOwner && isNewer ? known.ticket() : adopted.ticket(),
                    adopted.base(),
                    Math.max(adopted.until(), until));
        }
    }

    // ---- queries

    /**
     * Returns when the next tick is due. A tick is needed only if there are waiters; otherwise, expiry is detected on
     * the next access.
     */
    long nextDeadline() {
        if (queue.isEmpty()) {
            return Timers.NEVER;
        }
        long nextDeadline = reservedFor == null ? Timers.NEVER : reservedUntil;
        return lease == null ? nextDeadline : Math.min(nextDeadline, lease.until());
    }

    boolean isIdle(Moment now) {
        removeExpired(now);
        return lease == null && queue.isEmpty() && reservedFor == null;
    }

    /** Like {@link #isIdle}, but without side effects. */
    boolean isUnused(long nanos) {
        return (lease == null || lease.until() <= nanos) && queue.isEmpty() && reservedFor == null;
    }

    long floor() {
        return floor;
    }

    @Nullable
    KnownLease lease(Moment now) {
        removeExpired(now);
        if (lease == null) {
            return null;
        }
        Duration remaining = Duration.ofNanos(lease.until() - now.nanos());
        return new KnownLease(resource, lease.owner(), lease.echo(), lease.ticket(), remaining);
    }

    // ---- rules

    /**
     * Returns whether the owner's request has a later ticket, which means that its previous tenure has ended, even if
     * its {@code Free} message was lost.
     */
    boolean isFromNewTenure(VoterLease current, Ask request) {
        return !request.held()
                && request.stamp().nanos() > current.echo().nanos()
                && current.isBaseKnown()
                && current.ticket().compareTo(request.ticket()) < 0;
    }

    /**
     * Returns whether a message is older than the current grant and must be ignored. Stamps order the messages of one
     * process.
     */
    boolean isOutdated(VoterLease current, Moment stamp) {
        return stamp.nanos() < current.echo().nanos();
    }

    /**
     * Returns whether a fencing token base is at or below the floor. Tokens increase, so such a base belongs to an
     * earlier tenure.
     */
    boolean isStaleTokenBase(long base) {
        return base <= Math.max(floor, responder.globalFloor);
    }

    /**
     * Whether the owner's request refers to its current tenure. The token base of an adopted lease is unknown, so it is
     * checked again.
     */
    boolean isForCurrentTenure(VoterLease current, Ask request) {
        return request.held() || request.base() == current.base();
    }

    /**
     * Returns whether the owner must keep its current token base. An owner without a majority gets no new base while an
     * earlier ticket waits for it to yield, because a new base would raise the floor above the base of that waiter.
     */
    boolean shouldKeepTokenBase(VoterLease current, Ask request) {
        return !request.held()
                && current.isBaseKnown()
                && !queue.isEmpty()
                && queue.get(0).ticket.compareTo(current.ticket()) < 0;
    }

    void removeExpired(Moment now) {
        if (lease != null && lease.until() <= now.nanos()) {
            lease = null;
        }
        if (reservedFor != null && reservedUntil <= now.nanos()) {
            reservedFor = null;
        }
        // Also purge while the lease is held, because an expired first entry would hide the remaining waiters from the
        // owner
        queue.removeIf(entry -> entry.expiresAt <= now.nanos());
    }

    /** Grants a free lease to the earliest entry in the queue. */
    void grantToNextWaiter(Moment now) {
        if (lease != null) {
            return;
        }
        if (reservedFor != null && !reservedByName && hasEarlierCandidate()) {
            reservedFor = null;
        }
        for (QueueEntry entry : queue) {
            if (reservedFor != null && !reservedFor.equals(entry.owner.nodeId())) {
                continue;
            }
            if (isStaleTokenBase(entry.tokenBase)) {
                sendStale(entry);
                if (reserveForStaleEntry(entry, now)) {
                    return;
                }
                continue;
            }
            queue.remove(entry);
            reservedFor = null;
            // This grant is not a direct response, so it echoes the last timestamp that this voter received from the
            // waiter
            grant(entry.owner, entry.ticket, entry.stamp, entry.tokenBase, entry.leaseNanos, now);
            notifyHeadIfStale();
            return;
        }
    }

    /**
     * Reserves the free lease for an entry whose token base is stale, and returns whether the lease is reserved. Each
     * entry gets one reservation, long enough to retry.
     */
    boolean reserveForStaleEntry(QueueEntry entry, Moment now) {
        if (reservedFor != null) {
            return true;
        }
        if (entry.reservedOnce) {
            return false;
        }
        entry.reservedOnce = true;
        reserve(entry.owner.nodeId(), false, now);
        return true;
    }

    /** Whether an earlier entry could take the lease that is reserved for a later entry. */
    boolean hasEarlierCandidate() {
        for (QueueEntry entry : queue) {
            if (entry.owner.nodeId().equals(reservedFor)) {
                return false;
            }
            if (!isStaleTokenBase(entry.tokenBase) || !entry.reservedOnce) {
                return true;
            }
        }
        return false;
    }

    /**
     * Immediately notifies the first waiter if its token base is stale, so that it has a new base by the time the lease
     * is free.
     */
    void notifyHeadIfStale() {
        if (!queue.isEmpty() && isStaleTokenBase(queue.get(0).tokenBase)) {
            sendStale(queue.get(0));
        }
    }

    void notifyOwner(ProcessId requester, Ask request) {
        VoterLease current = lease;
        boolean isHead = !queue.isEmpty() && queue.get(0).owner.equals(requester);
        if (isHead && current != null && current.owner() != null) {
            responder.send(
                    current.owner(), new Wanted(resource, current.echo(), responder.standing(floor), request.ticket()));
        }
    }

    // ---- steps

    private void onOwnerRequest(VoterLease current, ProcessId from, Ask request, Moment now) {
        if (request.yield()) {
            if (current.echo().nanos() < request.stamp().nanos()) {
                lease = null;
                enqueue(findEntry(from), from, request, now);
                grantToNextWaiter(now);
                if (!isOwnedBy(from)) {
                    sendQueued(from, request, now);
                }
            }
        } else if (!isOutdated(current, request.stamp())) {
            if (!isForCurrentTenure(current, request) && isStaleTokenBase(request.base())) {
                responder.send(from, new Stale(resource, request.stamp(), responder.standing(floor)));
            } else {
                long base = shouldKeepTokenBase(current, request) ? current.base() : request.base();
                grantRequest(from, request, base, now);
                notifyHeadIfStale();
            }
        }
    }

    private void grantRequest(ProcessId to, Ask request, long base, Moment now) {
        grant(to, request.ticket(), request.stamp(), base, request.lease().toNanos(), now);
    }

    private void grant(ProcessId to, Ticket ticket, Moment stamp, long base, long leaseNanos, Moment now) {
        long until = now.nanos() + responder.context.times().exclusion(leaseNanos);
        lease = new VoterLease(to, stamp, ticket, base, lease == null ? until : Math.max(lease.until(), until));
        floor = Math.max(floor, base);
        responder.send(to, new Grant(resource, stamp, responder.standing(floor), base, !queue.isEmpty()));
    }

    private void enqueue(@Nullable QueueEntry existingEntry, ProcessId from, Ask request, Moment now) {
        long keepAlive = responder.context.times().keepAlive(request.lease().toNanos());
        QueueEntry entry = new QueueEntry(from, request, now.nanos() + 3 * keepAlive);
        if (existingEntry != null) {
            queue.remove(existingEntry);
            entry.reservedOnce = existingEntry.reservedOnce && existingEntry.tokenBase == request.base();
        }
        int index = 0;
        while (index < queue.size() && queue.get(index).ticket.compareTo(request.ticket()) < 0) {
            index++;
        }
        queue.add(index, entry);
    }

    private void sendQueued(ProcessId from, Ask request, Moment now) {
        VoterLease current = lease;
        boolean behindEarlier = current != null && current.ticket().compareTo(request.ticket()) < 0
                || !queue.isEmpty() && queue.get(0).ticket.compareTo(request.ticket()) < 0;
        long reservationEnd = reservedFor != null ? reservedUntil : now.nanos();
        long freeAt = current != null ? current.until() : reservationEnd;
        Duration remaining = Duration.ofNanos(Math.max(0, freeAt - now.nanos()));
        ProcessId owner = current == null ? null : current.owner();
        responder.send(
                from,
                new Queued(resource, request.stamp(), responder.standing(floor), remaining, owner, behindEarlier));
        notifyOwner(from, request);
    }

    void sendStale(QueueEntry entry) {
        if (!entry.notified) {
            entry.notified = true;
            responder.send(entry.owner, new Stale(resource, entry.stamp, responder.standing(floor)));
        }
    }

    private void reserve(String node, boolean byName, Moment now) {
        reservedFor = node;
        reservedByName = byName;
        reservedUntil = now.nanos() + responder.context.times().reservation();
    }

    private boolean isOwnedBy(ProcessId process) {
        return lease != null && lease.isOwnedBy(process);
    }

    private @Nullable QueueEntry findEntry(ProcessId owner) {
        return queue.stream()
                .filter(entry -> entry.owner.equals(owner))
                .findFirst()
                .orElse(null);
    }
}
