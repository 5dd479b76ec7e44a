package io.coordination.jdbc;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LockStatus;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * The row of a lock.
 *
 * @param owner the ticket that holds the lease, or held it last; empty if it was released
 * @param thread that of the owner, for people
 * @param tokenBase of the latest grant
 * @param remaining microseconds until the lease ends; not positive if it is free
 * @param next the ticket that is served next; empty if none is chosen
 * @param othersWait 0 if no further ticket waits, {@link #UNLISTED}, {@link #UNTRUSTED}, or from {@link #QUEUED} on
 */
record LeaseRow(String id, String owner, String thread, long tokenBase, long remaining, String next, int othersWait) {

    /** Microseconds for which a free lock is reserved for the next ticket. */
    static final long RESERVATION = 250_000;

    /** An instance of release 0.1 or 0.2 waits, and is in no queue, so all must be woken. These releases read any value but 0 alike. */
    static final int UNLISTED = 1;

    /** The next ticket has missed its turn. More waiters in the queue may be dead, so all must be woken. */
    static final int UNTRUSTED = 2;

    /** All further waiters are in the queue. The value rises when one leaves, so that a release does not choose that one. */
    static final int QUEUED = 3;

    /** Stands before the time of a ticket whose process can decrypt wake-ups. Releases 0.1 and 0.2 never parse the time. */
    static final String DECRYPTS = "+";

    /** @param now SQL for the present time */
    static String columns(String now) {
        return "id, owner, thread, token_base, lease_until - " + now + ", next_owner, others_wait";
    }

    static LeaseRow read(ResultSet row, int number) throws SQLException {
        return new LeaseRow(
                row.getString(1),
                row.getString(2),
                row.getString(3),
                row.getLong(4),
                row.getLong(5),
                row.getString(6),
                row.getInt(7));
    }

    /** The process in the text of a ticket. */
    static String process(String ticket) {
        return ticket.substring(0, Math.max(0, ticket.lastIndexOf('@')));
    }

    /** The time in the text of a ticket; 0 for the empty text. */
    static long micros(String ticket) {
        return ticket.isEmpty() ? 0 : Long.parseLong(ticket.substring(ticket.lastIndexOf('@') + 1));
    }

    /** Whether the process of this ticket can decrypt wake-ups. */
    static boolean decrypts(String ticket) {
        return ticket.startsWith(DECRYPTS, ticket.lastIndexOf('@') + 1);
    }

    /** Whether the queue cannot say whom to wake. */
    boolean mustWakeAll() {
        return othersWait == UNLISTED || othersWait == UNTRUSTED;
    }

    boolean isHeld() {
        return remaining > 0;
    }

    boolean hasWaiters() {
        return !next.isEmpty() || othersWait != 0;
    }

    /** Whether a ticket that waits in no queue would be granted the lease. */
    boolean isAvailableTo(String ticket) {
        return owner.equals(ticket) || remaining + (hasWaiters() ? RESERVATION : 0) <= 0;
    }

    AcquireAnswer.Busy busy() {
        // A free lock is reserved for the next ticket
        long micros = isHeld() ? remaining : remaining + RESERVATION;
        Duration askAgain = Duration.of(Math.max(0, micros), ChronoUnit.MICROS);
        return isHeld()
                ? new AcquireAnswer.Busy(
                        askAgain,
                        process(owner) + " (" + thread + ")",
                        LockStatus.Elsewhere.read(process(owner), tokenBase))
                : new AcquireAnswer.Busy(askAgain, null);
    }
}
