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
 * process is never replaced, and refusing is always safe. The rules are described in {@code docs/peer-leases.md}.
 */
final class VoterRecord {

    /** The maximum number of processes that wait for one resource at one voter. Further requests are refused. */
    static final int LONGEST_QUEUE = 1_000;

    private final Answers answers;
    private final Resource resource;

    /** Sorted by ticket, with one entry per process. */
    private final List<QueueEntry> queue = new ArrayList<>(1);

    @Nullable
    VoterLease lease;

    private long floor;
    private @Nullable String reservedFor;
    private long reservedUntil;

    /**
     * True if the lease is reserved for a named node id, and false if it is reserved for an entry whose base was stale.
     */
    private boolean reservedByName;

    VoterRecord(Answers answers, Resource resource) {
        this.answers = answers;
        this.resource = resource;
    }

    // ---- events

    void ask(ProcessId from, Ask ask, Moment now) {
        expire(now);
        if (lease != null && lease.isOf(from) && endsOwnTenure(lease, ask)) {
            lease = null;
        }
        if (lease != null && lease.isOf(from)) {
            askedByOwner(lease, from, ask, now);
            return;
        }
        QueueEntry known = entryOf(from);
        if (known != null && known.stamp.nanos() >= ask.stamp().nanos()) {
            return;
        }
        if (ask.held()) {
            if (lease == null) {
                // The holder restores its lease at a voter that missed the grant
                queue.remove(known);
                grant(from, ask.ticket(), ask.stamp(), ask.base(), ask.lease().toNanos(), now);
            }
            return;
        }
        if (known == null && queue.size() >= LONGEST_QUEUE) {
            answers.refuse(from, "the queue for " + resource + " is full");
            return;
        }
        enqueue(known, from, ask, now);
        serve(now);
        tellHead();
        if (!isOwnedBy(from)) {
            answerQueued(from, ask, now);
        }
    }

    void free(ProcessId from, Free free, Moment now) {
        expire(now);
        if (lease != null
                && lease.isOf(from)
                && lease.echo().nanos() < free.stamp().nanos()) {
            lease = null;
            if (free.next() != null) {
                reserve(free.next(), true, now);
            }
        }
        boolean left = queue.removeIf(entry ->
                entry.owner.equals(from) && entry.stamp.nanos() < free.stamp().nanos());
        if (left && from.nodeId().equals(reservedFor)) {
            reservedFor = null;
        }
        serve(now);
    }

    void tick(Moment now) {
        expire(now);
        serve(now);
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
            boolean same = adopted.owner() != null && adopted.owner().equals(known.owner());
            boolean newer = known.echo().nanos() > adopted.echo().nanos();
            lease = new VoterLease(
                    same ? adopted.owner() : null,
                    same && newer ? known.echo() : adopted.echo(),
                    same && newer ? known.ticket() : adopted.ticket(),
                    adopted.base(),
                    Math.max(adopted.until(), until));
        }
    }

    // ---- queries

    /** A tick is needed only if there are waiters. Otherwise, expiry is detected on the next access. */
    long due() {
        if (queue.isEmpty()) {
            return Timers.NEVER;
        }
        long due = reservedFor == null ? Timers.NEVER : reservedUntil;
        return lease == null ? due : Math.min(due, lease.until());
    }

    boolean isIdle(Moment now) {
        expire(now);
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
        expire(now);
        if (lease == null) {
            return null;
        }
        Duration remaining = Duration.ofNanos(lease.until() - now.nanos());
        return new KnownLease(resource, lease.owner(), lease.echo(), lease.ticket(), remaining);
    }

    int waiting() {
        return queue.size();
    }

    // ---- rules

    /**
     * A request from the owner with a later ticket means that its previous tenure has ended, even if its FREE message
     * was lost.
     */
    boolean endsOwnTenure(VoterLease current, Ask ask) {
        return !ask.held()
                && ask.stamp().nanos() > current.echo().nanos()
                && current.isBaseKnown()
                && current.ticket().compareTo(ask.ticket()) < 0;
    }

    /** Stamps order the messages of one process. A message older than the current grant has no effect. */
    boolean isOld(VoterLease current, Moment stamp) {
        return stamp.nanos() < current.echo().nanos();
    }

    /** Tokens increase, so a base at or below the floor belongs to an earlier tenure. */
    boolean isBehind(long base) {
        return base <= Math.max(floor, answers.floorOfAll);
    }

    /**
     * Whether the owner's request refers to its current tenure. The base of an adopted lease is unknown, so it is
     * checked again.
     */
    boolean confirms(VoterLease current, Ask ask) {
        return ask.held() || ask.base() == current.base();
    }

    /**
     * An owner without a majority gets no new base while an earlier ticket waits for it to yield. A new base would raise the floor
     * above the base of that waiter.
     */
    boolean keepsBase(VoterLease current, Ask ask) {
        return !ask.held()
                && current.isBaseKnown()
                && !queue.isEmpty()
                && queue.get(0).ticket.compareTo(current.ticket()) < 0;
    }

    void expire(Moment now) {
        if (lease != null && lease.until() <= now.nanos()) {
            lease = null;
        }
        if (reservedFor != null && reservedUntil <= now.nanos()) {
            reservedFor = null;
        }
        // Also purge while the lease is held, because a dead head entry would hide the remaining waiters from the owner
        queue.removeIf(entry -> entry.diesAt <= now.nanos());
    }

    /** Grants a free lease to the earliest entry in the queue. */
    void serve(Moment now) {
        if (lease != null) {
            return;
        }
        if (reservedFor != null && !reservedByName && hasEarlierCome()) {
            reservedFor = null;
        }
        for (QueueEntry entry : queue) {
            if (reservedFor != null && !reservedFor.equals(entry.owner.nodeId())) {
                continue;
            }
            if (isBehind(entry.base)) {
                tellStale(entry);
                if (waitsFor(entry, now)) {
                    return;
                }
                continue;
            }
            queue.remove(entry);
            reservedFor = null;
            // A pushed grant echoes only a stamp that this voter has received
            grant(entry.owner, entry.ticket, entry.stamp, entry.base, entry.lease, now);
            tellHead();
            return;
        }
    }

    /**
     * Whether the free lease is reserved for an entry whose base is stale. Each entry gets one reservation, long enough
     * to retry.
     */
    boolean waitsFor(QueueEntry entry, Moment now) {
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
    boolean hasEarlierCome() {
        for (QueueEntry entry : queue) {
            if (entry.owner.nodeId().equals(reservedFor)) {
                return false;
            }
            if (!isBehind(entry.base) || !entry.reservedOnce) {
                return true;
            }
        }
        return false;
    }

    /**
     * Immediately notifies the first waiter if its base is stale, so that it has a new base by the time the lease is
     * free.
     */
    void tellHead() {
        if (!queue.isEmpty() && isBehind(queue.get(0).base)) {
            tellStale(queue.get(0));
        }
    }

    void tellOwner(ProcessId asker, Ask ask) {
        VoterLease current = lease;
        boolean isHead = !queue.isEmpty() && queue.get(0).owner.equals(asker);
        if (isHead && current != null && current.owner() != null) {
            answers.send(current.owner(), new Wanted(resource, current.echo(), answers.standing(floor), ask.ticket()));
        }
    }

    // ---- steps

    private void askedByOwner(VoterLease current, ProcessId from, Ask ask, Moment now) {
        if (ask.yield()) {
            if (current.echo().nanos() < ask.stamp().nanos()) {
                lease = null;
                enqueue(entryOf(from), from, ask, now);
                serve(now);
                if (!isOwnedBy(from)) {
                    answerQueued(from, ask, now);
                }
            }
        } else if (!isOld(current, ask.stamp())) {
            if (!confirms(current, ask) && isBehind(ask.base())) {
                answers.send(from, new Stale(resource, ask.stamp(), answers.standing(floor)));
            } else {
                long base = keepsBase(current, ask) ? current.base() : ask.base();
                grant(from, ask.ticket(), ask.stamp(), base, ask.lease().toNanos(), now);
                tellHead();
            }
        }
    }

    private void grant(ProcessId to, Ticket ticket, Moment stamp, long base, long leaseNanos, Moment now) {
        long until = now.nanos() + answers.member.times().exclusion(leaseNanos);
        lease = new VoterLease(to, stamp, ticket, base, lease == null ? until : Math.max(lease.until(), until));
        floor = Math.max(floor, base);
        answers.send(to, new Grant(resource, stamp, answers.standing(floor), base, !queue.isEmpty()));
    }

    private void enqueue(@Nullable QueueEntry known, ProcessId from, Ask ask, Moment now) {
        QueueEntry entry = new QueueEntry(
                from,
                ask,
                now.nanos() + 3 * answers.member.times().keepAlive(ask.lease().toNanos()));
        if (known != null) {
            queue.remove(known);
            entry.reservedOnce = known.reservedOnce && known.base == ask.base();
        }
        int place = 0;
        while (place < queue.size() && queue.get(place).ticket.compareTo(ask.ticket()) < 0) {
            place++;
        }
        queue.add(place, entry);
    }

    private void answerQueued(ProcessId from, Ask ask, Moment now) {
        VoterLease current = lease;
        boolean behindEarlier = current != null && current.ticket().compareTo(ask.ticket()) < 0
                || !queue.isEmpty() && queue.get(0).ticket.compareTo(ask.ticket()) < 0;
        long unreserved = reservedFor != null ? reservedUntil : now.nanos();
        long free = current != null ? current.until() : unreserved;
        Duration remaining = Duration.ofNanos(Math.max(0, free - now.nanos()));
        ProcessId owner = current == null ? null : current.owner();
        answers.send(from, new Queued(resource, ask.stamp(), answers.standing(floor), remaining, owner, behindEarlier));
        tellOwner(from, ask);
    }

    void tellStale(QueueEntry entry) {
        if (!entry.told) {
            entry.told = true;
            answers.send(entry.owner, new Stale(resource, entry.stamp, answers.standing(floor)));
        }
    }

    private void reserve(String node, boolean byName, Moment now) {
        reservedFor = node;
        reservedByName = byName;
        reservedUntil = now.nanos() + answers.member.times().reservation();
    }

    private boolean isOwnedBy(ProcessId process) {
        return lease != null && lease.isOf(process);
    }

    private @Nullable QueueEntry entryOf(ProcessId owner) {
        return queue.stream()
                .filter(entry -> entry.owner.equals(owner))
                .findFirst()
                .orElse(null);
    }
}
