package io.coordination.jdbc.internal.lock;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.lock.Ticket;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Stores the queues of locks that more than one instance is waiting for. Each waiting {@link Ticket} has a row in the
 * lock table, so that applications need no schema migration. The row has a zero-length lease and an id that cannot
 * collide with the id of a lock. A queue only determines which waiter is woken on release; the lock's own row
 * determines the holder.
 */
record WaiterRows(LockRows rows) {

    private static final int LOCK_ID_DIGITS = 30;
    private static final int TICKET_DIGITS = 32;

    /** A ticket that is waiting for the lock with the given id. */
    record Waiter(String lock, Ticket ticket) {

        /** Returns the row id. The prefix is followed by a 5, which sorts between 0 and 9 in every collation. */
        String id() {
            return prefix(lock)
                    + 5
                    + TableFormat.digest(List.of(ticket.toString())).substring(0, TICKET_DIGITS);
        }
    }

    void add(Session jdbc, List<Waiter> waiters) {
        List<Claim> claims = waiters.stream()
                .map(waiter -> new Claim(
                        waiter.id(),
                        "coordination-waiter",
                        waiter.lock(),
                        rows.encode(waiter.ticket()),
                        waiter.ticket().micros(),
                        "",
                        0,
                        0))
                .toList();
        rows.tryAcquire(jdbc, claims);
    }

    void remove(Session jdbc, List<Waiter> waiters) {
        rows.delete(jdbc, waiters.stream().map(Waiter::id).toList());
    }

    /** Returns the rows of the given locks and of their queues by id, in one statement. */
    Map<String, LeaseRow> readWithLocks(Session jdbc, List<String> lockIds) {
        return rows.read(jdbc, ranges(lockIds).add(" or ").add(jdbc.dialect().in("id", lockIds)));
    }

    /** Returns the waiting tickets among these rows, by the id of their lock. */
    static Function<String, List<String>> toQueues(Collection<LeaseRow> found) {
        Map<String, List<String>> byPrefix = found.stream()
                .collect(Collectors.groupingBy(
                        row -> row.id().substring(0, LOCK_ID_DIGITS + 1),
                        Collectors.mapping(LeaseRow::owner, Collectors.toList())));
        return lock -> byPrefix.getOrDefault(prefix(lock), List.of());
    }

    void clear(Session jdbc, List<String> lockIds) {
        List<String> ids = read(jdbc, lockIds).stream().map(LeaseRow::id).toList();
        if (!ids.isEmpty()) {
            rows.delete(jdbc, ids);
        }
    }

    Collection<LeaseRow> read(Session jdbc, List<String> lockIds) {
        return lockIds.isEmpty() ? List.of() : rows.read(jdbc, ranges(lockIds)).values();
    }

    private static Sql ranges(List<String> lockIds) {
        return new Sql("")
                .addEach(lockIds, " or ", lock -> new Sql("id between ? and ?", prefix(lock) + 0, prefix(lock) + 9));
    }

    private static String prefix(String lock) {
        return "w" + lock.substring(0, LOCK_ID_DIGITS);
    }
}
