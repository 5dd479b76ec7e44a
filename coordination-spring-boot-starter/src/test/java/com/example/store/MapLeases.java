package com.example.store;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** The leases of {@link MapStore}. A free lock is reserved for its earliest waiter for a short time. */
final class MapLeases implements BlockingLeaseStore {

    private static final long RESERVATION_MICROS = 250_000;

    private static final class Row {
        Ticket owner;
        long tokenBase;
        long until;
        final TreeSet<Ticket> waiters =
                new TreeSet<>(Comparator.comparingLong(Ticket::micros).thenComparing(Ticket::owner));
    }

    private final LongSupplier micros;
    private final Map<Resource, Row> rows = new HashMap<>();

    MapLeases(LongSupplier micros) {
        this.micros = micros;
    }

    @Override
    public synchronized AcquireAnswer acquire(LeaseRequest request) {
        long now = micros.getAsLong();
        Row row = rows.computeIfAbsent(request.resource(), resource -> new Row());
        if (!request.ticket().equals(row.owner)) {
            row.waiters.add(request.ticket());
            long freeAt = row.until + (row.waiters.first().equals(request.ticket()) ? 0 : RESERVATION_MICROS);
            if (now < freeAt) {
                return new AcquireAnswer.Busy(
                        Duration.ofNanos(Math.min(freeAt - now, RESERVATION_MICROS) * 1_000), null);
            }
            row.waiters.headSet(request.ticket(), true).clear();
            row.owner = request.ticket();
            row.tokenBase = Math.max(row.tokenBase + 1, now);
        }
        extend(row, request);
        return new AcquireAnswer.Granted(row.tokenBase, request.sentAt(), true);
    }

    @Override
    public synchronized RenewAnswer renew(LeaseRequest request) {
        Row row = rows.get(request.resource());
        if (row == null || !request.ticket().equals(row.owner)) {
            return new RenewAnswer.NotHeld();
        }
        extend(row, request);
        return new RenewAnswer.Renewed(request.sentAt(), true);
    }

    private void extend(Row row, LeaseRequest request) {
        row.until = Math.max(row.until, micros.getAsLong() + request.lease().toNanos() / 1_000);
    }

    @Override
    public synchronized void release(Resource resource, Ticket ticket) {
        Row row = rows.computeIfAbsent(resource, unknown -> new Row());
        row.waiters.remove(ticket);
        if (ticket.equals(row.owner)) {
            row.owner = null;
            row.until = micros.getAsLong();
        }
    }
}
