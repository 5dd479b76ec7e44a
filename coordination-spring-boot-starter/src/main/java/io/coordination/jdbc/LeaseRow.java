package io.coordination.jdbc;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LockStatus;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * The row of a lock after a request.
 *
 * @param owner the ticket that holds the lease, or held it last; empty if it was released
 * @param thread that of the owner, for people
 * @param tokenBase of the latest grant
 * @param remaining microseconds until the lease ends; not positive if it is free
 * @param next the earliest ticket that is known to wait; empty if none is
 * @param othersWait whether more tickets may wait
 */
record LeaseRow(String owner, String thread, long tokenBase, long remaining, String next, boolean othersWait) {

    /** Microseconds for which a free lock is reserved for the next ticket. */
    static final long RESERVATION = 250_000;

    /** The columns; %s is the present time. */
    static final String COLUMNS = "owner, thread, token_base, lease_until - %s, next_owner, others_wait";

    static LeaseRow read(ResultSet row, int number) throws SQLException {
        return new LeaseRow(
                row.getString(1),
                row.getString(2),
                row.getLong(3),
                row.getLong(4),
                row.getString(5),
                row.getInt(6) != 0);
    }

    boolean isGrantedTo(LeaseRequest request) {
        return owner.equals(request.ticket().toString());
    }

    /** Whether the holder should hear of this request. */
    boolean isHeldAndNextIs(LeaseRequest request) {
        return isHeld() && next.equals(request.ticket().toString());
    }

    private boolean isHeld() {
        return remaining > 0;
    }

    /** The process that holds the lease. */
    String process() {
        return owner.substring(0, Math.max(0, owner.lastIndexOf('@')));
    }

    AcquireAnswer.Busy busy() {
        // A free lock is reserved for the next ticket
        long micros = isHeld() ? remaining : remaining + RESERVATION;
        Duration askAgain = Duration.of(Math.max(0, micros), ChronoUnit.MICROS);
        return isHeld()
                ? new AcquireAnswer.Busy(
                        askAgain, process() + " (" + thread + ")", LockStatus.Elsewhere.read(process(), tokenBase))
                : new AcquireAnswer.Busy(askAgain, null);
    }
}
