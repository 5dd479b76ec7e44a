package io.coordination.jdbc.internal.lock;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LockStatus;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * The database row of a lock. A ticket identifies one acquisition and its position in the lock's queue.
 *
 * @param owner the ticket that holds the lease or held it last; empty if it was released
 * @param thread the name of the owner's thread, for diagnostics
 * @param tokenBase the fencing token base of the latest grant
 * @param remainingMicros microseconds until the lease expires; zero or negative if the lock is free
 * @param next the ticket that is served next; empty if none has been chosen
 * @param waiterState 0 if no other ticket is waiting; otherwise {@link #QUEUE_UNRELIABLE}, or a value of at least
 *     {@link #QUEUED}. Releases 0.1 and 0.2 have stored 1, which also counts as unreliable
 */
public record LeaseRow(
        String id, String owner, String thread, long tokenBase, long remainingMicros, String next, int waiterState) {

    /** How long a free lock stays reserved for the next ticket, in microseconds. */
    public static final long RESERVATION_MICROS = 250_000;

    /** The next ticket missed its reservation. Other queued waiters may be dead too, so all waiters must be woken. */
    static final int QUEUE_UNRELIABLE = 2;

    /**
     * All other waiters are in the queue. The value is incremented when a waiter leaves, so that a concurrent release
     * does not choose that waiter.
     */
    public static final int QUEUED = 3;

    /** Prefixes the timestamp of a ticket. Release 0.6 encrypts its wake-ups only for tickets that have it. */
    public static final String DECRYPTION_MARKER = "+";

    /**
     * Returns the select list for a lock row.
     *
     * @param now the SQL expression for the current time
     */
    public static String columns(String now) {
        return "id, owner, thread, token_base, lease_until - " + now + ", next_owner, others_wait";
    }

    public static LeaseRow mapRow(ResultSet row, int rowNumber) throws SQLException {
        return new LeaseRow(
                row.getString(1),
                row.getString(2),
                row.getString(3),
                row.getLong(4),
                row.getLong(5),
                row.getString(6),
                row.getInt(7));
    }

    /** Extracts the process from an encoded ticket. */
    public static String parseProcess(String ticket) {
        return ticket.substring(0, Math.max(0, ticket.lastIndexOf('@')));
    }

    /** Extracts the timestamp from an encoded ticket, or returns 0 for an empty string. */
    public static long timeMicros(String ticket) {
        return ticket.isEmpty() ? 0 : Long.parseLong(ticket.substring(ticket.lastIndexOf('@') + 1));
    }

    /** Whether all waiters must be woken because the queue is incomplete or unreliable. */
    public boolean mustWakeAll() {
        return waiterState != 0 && waiterState < QUEUED;
    }

    public boolean isHeld() {
        return remainingMicros > 0;
    }

    /** Whether a waiter of another process has the next turn, and has not missed it yet. */
    public boolean isReservedAgainst(String process) {
        return !next.isEmpty() && !parseProcess(next).equals(process) && remainingMicros + RESERVATION_MICROS > 0;
    }

    public boolean hasWaiters() {
        return !next.isEmpty() || waiterState != 0;
    }

    /** Whether a ticket that is not queued would be granted the lease. */
    public boolean isAvailableTo(String ticket) {
        return owner.equals(ticket) || remainingMicros + (hasWaiters() ? RESERVATION_MICROS : 0) <= 0;
    }

    public AcquireAnswer.Busy toBusyResponse() {
        // A free lock is reserved for the next ticket
        long retryAfterMicros = isHeld() ? remainingMicros : remainingMicros + RESERVATION_MICROS;
        Duration retryAfter = Duration.of(Math.max(0, retryAfterMicros), ChronoUnit.MICROS);
        return isHeld()
                ? new AcquireAnswer.Busy(
                        retryAfter,
                        parseProcess(owner) + " (" + thread + ")",
                        LockStatus.Elsewhere.read(parseProcess(owner), tokenBase))
                : new AcquireAnswer.Busy(retryAfter, null);
    }
}
