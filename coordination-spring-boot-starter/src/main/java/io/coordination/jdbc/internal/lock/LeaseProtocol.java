package io.coordination.jdbc.internal.lock;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.lock.WaiterRows.Waiter;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRelease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.Ticket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;

/**
 * Runs the sequence of statements that acquires, renews or releases a batch of leases. A ticket identifies one
 * acquisition and its position in the lock's queue. Unless several other instances wait, acquiring and releasing each take
 * one round trip. Every step is safe to retry. Wake-ups are collected and sent once the connection is free again.
 */
public final class LeaseProtocol {

    /** The maximum number of handover attempts. A handover is retried if a waiter joined or left concurrently. */
    private static final int HAND_OVER_ATTEMPTS = 10;

    private static final int MAX_READS_AFTER_YIELD = 3;
    private static final int MAX_GRANTED_WITH_QUEUE = 10_000;

    private final LockRows rows;
    private final FencedGrants raiser;
    private final WaiterRows waiters;
    private final boolean wakeUpsReachAllInstances;
    private final BooleanSupplier receivesWaiterNotifications;
    private final BooleanSupplier canWake;

    /** The tickets of this store that may have a row in a queue. */
    private final Set<Waiter> queued = ConcurrentHashMap.newKeySet();

    /** The tickets of this store whose lock had a queue at their grant. */
    private final Set<Waiter> grantedWithQueue = ConcurrentHashMap.newKeySet();

    /** The lock that this store has last released to its only waiter. */
    private volatile @Nullable Resource yielded;

    /**
     * For each ticket of this store that is next in line, the holder it has already notified. Each holder is notified
     * only once. Otherwise, an attacker could test a guessed key by sending a wake-up for it and watching for the
     * notification triggered by the rejected attempt.
     */
    private final Map<Waiter, String> notifiedHolders = new ConcurrentHashMap<>();

    /** @param wakeUps null if wake-ups are not available */
    public LeaseProtocol(LockRows rows, @Nullable SharedWakeUps wakeUps, FencedGrants raiser) {
        this.raiser = raiser;
        this.rows = rows;
        this.canWake = () -> wakeUps != null && wakeUps.canSend();
        this.waiters = new WaiterRows(rows);
        this.wakeUpsReachAllInstances = wakeUps != null && wakeUps.reachesAll();
        this.receivesWaiterNotifications = () -> wakeUps != null && wakeUps.reachesAll() && wakeUps.isReceiving();
    }

    public LockRows rows() {
        return rows;
    }

    public List<AcquireAnswer> acquire(Session jdbc, List<LeaseRequest> requests, Set<WakeUp> wakeUps) {
        if (requests.size() == 1 && requests.get(0).resource().equals(yielded)) {
            yielded = null;
            awaitSuccessor(jdbc, requests.get(0));
        }
        List<Claim> claims = requests.stream().map(rows::claim).toList();
        Map<String, LeaseRow> rowsById = rows.tryAcquire(jdbc, requests, claims, raiser);
        List<AcquireAnswer> responses = new ArrayList<>();
        List<Waiter> toEnqueue = new ArrayList<>();
        List<Waiter> toDequeue = new ArrayList<>();
        List<String> withUnreliableQueue = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            LeaseRequest request = requests.get(i);
            Claim claim = claims.get(i);
            LeaseRow row = rowsById.get(claim.id());
            if (row == null) {
                throw new ConcurrencyFailureException(
                        "The row of lock " + request.resource() + " was deleted while the lock was being acquired.");
            }
            Waiter waiter = new Waiter(claim.id(), request.ticket());
            if (row.owner().equals(claim.owner())) {
                responses.add(toGrant(request, row));
                notifiedHolders.remove(waiter);
                if (queued.contains(waiter)) {
                    toDequeue.add(waiter);
                }
                if (row.waiterState() >= LeaseRow.QUEUED) {
                    // A lease that is left to expire is never released
                    if (grantedWithQueue.size() >= MAX_GRANTED_WITH_QUEUE) {
                        grantedWithQueue.clear();
                    }
                    grantedWithQueue.add(waiter);
                }
                if (row.mustWakeAll()) {
                    withUnreliableQueue.add(row.id());
                    wakeUps.add(new WakeUp(SharedWakeUps.EVERYBODY, request.resource()));
                }
            } else {
                responses.add(busy(row));
                if (!row.next().equals(claim.owner())) {
                    toEnqueue.add(waiter);
                } else if (wakeUpsReachAllInstances
                        && row.isHeld()
                        && !row.owner().equals(notifiedHolders.put(waiter, row.owner()))) {
                    wakeUps.add(new WakeUp(LeaseRow.parseProcess(row.owner()), request.resource()));
                }
            }
        }
        if (!toEnqueue.isEmpty()) {
            queued.addAll(toEnqueue);
            waiters.add(jdbc, toEnqueue);
        }
        if (!toDequeue.isEmpty()) {
            waiters.remove(jdbc, toDequeue);
            toDequeue.forEach(queued::remove);
        }
        if (!withUnreliableQueue.isEmpty()) {
            // Drops all dead waiters. Live waiters are woken and rejoin with their original tickets.
            waiters.clear(jdbc, withUnreliableQueue);
            rows.clearWaiterFlags(jdbc, withUnreliableQueue);
        }
        return responses;
    }

    /**
     * Gives the woken waiter a moment to take the lock. An earlier request would be a second waiter, and so would open a
     * queue, which costs both instances several round trips in each turn.
     */
    private void awaitSuccessor(Session jdbc, LeaseRequest request) {
        String id = rows.id(request.resource());
        for (int read = 0; read < MAX_READS_AFTER_YIELD; read++) {
            LeaseRow row = rows.read(jdbc, List.of(id)).get(id);
            if (row == null
                    || row.isHeld()
                    || row.waiterState() != 0
                    || !row.isReservedAgainst(request.ticket().owner().toString())) {
                return;
            }
        }
    }

    public AcquireAnswer.@Nullable Granted reacquire(Session jdbc, Ticket released, LeaseRequest request) {
        if (raiser.isFenced(request.resource())) {
            // With its separate raise, this would take longer than a release and a grant
            return null;
        }
        Claim claim = rows.claim(request);
        LeaseRow row = rows.reacquire(jdbc, released, claim)
                ? rows.read(jdbc, List.of(claim.id())).get(claim.id())
                : null;
        return row != null && row.owner().equals(claim.owner()) ? toGrant(request, row) : null;
    }

    public List<RenewAnswer> renew(Session jdbc, List<LeaseRequest> requests) {
        List<Claim> claims = requests.stream().map(rows::claim).toList();
        rows.renew(jdbc, claims);
        // Read the rows back, because some drivers do not count rows that an update leaves unchanged
        Map<String, LeaseRow> renewed =
                rows.read(jdbc, claims.stream().map(Claim::id).toList());
        List<RenewAnswer> responses = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            LeaseRow row = renewed.get(claims.get(i).id());
            responses.add(
                    row != null && row.owner().equals(claims.get(i).owner())
                            ? new RenewAnswer.Renewed(requests.get(i).sentAt(), mayHaveWaiters(row))
                            : new RenewAnswer.NotHeld());
        }
        return responses;
    }

    public List<ReleaseAnswer> release(Session jdbc, List<LeaseRelease> releases, Set<WakeUp> wakeUps) {
        Map<String, LeaseRelease> byId = new HashMap<>();
        releases.forEach(release -> byId.put(rows.id(release.resource()), release));
        List<Waiter> withdrawn = new ArrayList<>();
        byId.forEach((id, release) -> withdrawn.add(new Waiter(id, release.ticket())));
        withdrawn.forEach(notifiedHolders::remove);
        boolean allHaveQueues = grantedWithQueue.containsAll(withdrawn);
        withdrawn.forEach(grantedWithQueue::remove);
        withdrawn.removeIf(waiter -> !queued.remove(waiter));
        if (!withdrawn.isEmpty()) {
            // If this fails, the waiters are treated as dead
            waiters.remove(jdbc, withdrawn);
            rows.markQueuesChanged(jdbc, withdrawn.stream().map(Waiter::lock).toList());
        }
        boolean isDone = !allHaveQueues && releaseWithoutQueue(jdbc, byId, wakeUps);
        for (int attempt = 0; !isDone; attempt++) {
            if (attempt == HAND_OVER_ATTEMPTS) {
                throw new ConcurrencyFailureException(
                        "Could not release a lock because its waiters changed during every attempt.");
            }
            List<String> ids = List.copyOf(byId.keySet());
            Map<String, LeaseRow> found = allHaveQueues ? waiters.readWithLocks(jdbc, ids) : rows.read(jdbc, ids);
            isDone = handOver(
                    jdbc,
                    byId,
                    found,
                    lockIds -> allHaveQueues ? found.values() : waiters.read(jdbc, lockIds),
                    wakeUps);
        }
        for (WakeUp wakeUp : wakeUps) {
            if (wakeUp.to().equals(SharedWakeUps.EVERYBODY)) {
                yielded = wakeUp.resource();
            }
        }
        return Collections.nCopies(releases.size(), new ReleaseAnswer.Released());
    }

    private boolean releaseWithoutQueue(Session jdbc, Map<String, LeaseRelease> byId, Set<WakeUp> wakeUps) {
        List<String> tickets = new ArrayList<>();
        byId.values().forEach(release -> tickets.add(rows.encode(release.ticket())));
        Consumer<LeaseRow> wakeNext = row -> wakeUps.add(new WakeUp(
                row.waiterState() < LeaseRow.QUEUED ? SharedWakeUps.EVERYBODY : LeaseRow.parseProcess(row.next()),
                Objects.requireNonNull(byId.get(row.id())).resource()));
        return rows.releaseWithoutQueue(
                jdbc, List.copyOf(byId.keySet()), tickets, canWake.getAsBoolean() ? wakeNext : null);
    }

    /**
     * Passes the released locks to their next waiters. Returns false if a row changed between the read and the write.
     */
    private boolean handOver(
            Session jdbc,
            Map<String, LeaseRelease> byId,
            Map<String, LeaseRow> found,
            Function<List<String>, Collection<LeaseRow>> queueRows,
            Set<WakeUp> wakeUps) {
        Map<LeaseRow, LeaseRelease> pending = new HashMap<>();
        byId.forEach((id, release) -> {
            LeaseRow row = found.get(id);
            String ticket = rows.encode(release.ticket());
            if (row != null && (row.owner().equals(ticket) || row.next().equals(ticket))) {
                pending.put(row, release);
            }
        });
        Function<String, List<String>> queues = WaiterRows.toQueues(queueRows.apply(pending.keySet().stream()
                .filter(row -> row.waiterState() != 0)
                .map(LeaseRow::id)
                .toList()));
        List<HandOver> handOvers = new ArrayList<>();
        pending.forEach((row, release) -> {
            HandOver handOver = HandOver.of(row, rows.encode(release.ticket()), queues.apply(row.id()));
            handOvers.add(handOver);
            String wakeTarget = handOver.wakeTarget();
            if (wakeTarget != null) {
                wakeUps.add(new WakeUp(wakeTarget, release.resource()));
            }
        });
        return handOvers.isEmpty() || rows.handOver(jdbc, handOvers) == handOvers.size();
    }

    AcquireAnswer.Granted toUncontendedGrant(LeaseRequest request, long tokenBase) {
        return new AcquireAnswer.Granted(tokenBase, request.sentAt(), !receivesWaiterNotifications.getAsBoolean());
    }

    private AcquireAnswer.Granted toGrant(LeaseRequest request, LeaseRow row) {
        return new AcquireAnswer.Granted(row.tokenBase(), request.sentAt(), mayHaveWaiters(row));
    }

    /** Without wake-ups, the holder is not notified of waiters that arrive later. */
    private boolean mayHaveWaiters(LeaseRow row) {
        return !receivesWaiterNotifications.getAsBoolean() || row.hasWaiters();
    }

    private AcquireAnswer.Busy busy(LeaseRow row) {
        AcquireAnswer.Busy busy = row.toBusyResponse();
        return wakeUpsReachAllInstances ? busy : new AcquireAnswer.Busy(Duration.ZERO, busy.holder(), busy.elsewhere());
    }
}
