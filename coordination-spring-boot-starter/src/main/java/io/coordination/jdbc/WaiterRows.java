package io.coordination.jdbc;

import io.coordination.lock.Ticket;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * The queues of locks for which more than one instance waits. A waiting ticket has a row in the table of locks, so that applications need no migration. The row has an id that no lock
 * has, and a lease of no length. Queues only choose whom a release wakes: the row of the lock decides who holds.
 */
record WaiterRows(LockRows rows) {

    private static final int LOCK_DIGITS = 30;
    private static final int TICKET_DIGITS = 32;

    /** A ticket that waits for the lock with this id. */
    record Waiter(String lock, Ticket ticket) {

        /** Has a 5 after the prefix, which is between 0 and 9 in every collation. */
        String id() {
            return prefix(lock)
                    + 5
                    + TableFormat.digest(List.of(ticket.toString())).substring(0, TICKET_DIGITS);
        }
    }

    void add(JdbcOperations jdbc, List<Waiter> waiters) {
        List<Claim> claims = waiters.stream()
                .map(waiter -> new Claim(
                        waiter.id(),
                        "coordination-waiter",
                        waiter.lock(),
                        rows.text(waiter.ticket()),
                        waiter.ticket().micros(),
                        "",
                        0))
                .toList();
        rows.take(jdbc, claims);
    }

    void remove(JdbcOperations jdbc, List<Waiter> waiters) {
        rows.delete(jdbc, waiters.stream().map(Waiter::id).toList());
    }

    /** Returns the tickets that wait for each of these locks. */
    Function<String, List<String>> queues(JdbcOperations jdbc, List<String> locks) {
        Map<String, List<String>> byPrefix = read(jdbc, locks).stream()
                .collect(Collectors.groupingBy(
                        row -> row.id().substring(0, LOCK_DIGITS + 1),
                        Collectors.mapping(LeaseRow::owner, Collectors.toList())));
        return lock -> byPrefix.getOrDefault(prefix(lock), List.of());
    }

    void clear(JdbcOperations jdbc, List<String> locks) {
        List<String> ids = read(jdbc, locks).stream().map(LeaseRow::id).toList();
        if (!ids.isEmpty()) {
            rows.delete(jdbc, ids);
        }
    }

    private Collection<LeaseRow> read(JdbcOperations jdbc, List<String> locks) {
        return locks.isEmpty()
                ? List.of()
                : rows.read(
                                jdbc,
                                new Sql("")
                                        .addEach(
                                                locks,
                                                " or ",
                                                lock -> new Sql(
                                                        "id between ? and ?", prefix(lock) + 0, prefix(lock) + 9)))
                        .values();
    }

    private static String prefix(String lock) {
        return "w" + lock.substring(0, LOCK_DIGITS);
    }
}
