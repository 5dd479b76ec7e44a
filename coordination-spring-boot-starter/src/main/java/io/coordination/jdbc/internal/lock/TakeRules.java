package io.coordination.jdbc.internal.lock;

/**
 * The SQL fragments of the statement that acquires leases. The rules are the same in every database, and in
 * {@code take.lua}:
 *
 * <ul>
 *   <li>The current holder extends its lease and keeps its fencing token.
 *   <li>A free lock is granted to the caller, unless it is reserved for an earlier
 *       {@linkplain io.coordination.lock.Ticket ticket} and has been free for less than
 *       {@link LeaseRow#RESERVATION_MICROS}.
 *   <li>A rejected caller becomes the next in line if there is no other waiter. Otherwise the row records that there is
 *       a queue; see {@code WaiterRows}.
 *   <li>If the next waiter has missed its reservation, other waiters may have terminated too. The row then marks the
 *       queue as unreliable.
 * </ul>
 *
 * @param columnSuffix the application-specific suffix for the column list of an insert
 * @param valueSuffix the matching suffix for the value list
 * @param now the SQL expression for the current database time
 */
public record TakeRules(String table, String columnSuffix, String valueSuffix, String now, String bigintParameter) {

    public static final String COLUMNS =
            "id, lock_name, lock_key, owner, ticket, thread, token_base, lease_until, next_owner, next_ticket, others_wait";

    /** Returns the column list of an insert, in parentheses. */
    public String columns() {
        return "(" + COLUMNS + columnSuffix + ")";
    }

    /**
     * Returns the values of a new row.
     *
     * @param claim expressions for the id, name, key, owner, ticket and thread of a {@link Claim}
     * @param tokenBase an expression for the fencing token base, which evaluates to the current time
     * @param lease an expression for the lease, after which follows a parameter for {@link #beforeDeadline}
     */
    public String row(String claim, String tokenBase, String lease) {
        return claim + ", " + tokenBase + ", " + now + " + " + beforeDeadline(lease) + ", '', 0, 0" + valueSuffix;
    }

    /**
     * Returns an expression for the lease that fails its statement once a deadline has passed. It has one more
     * parameter, the headroom: the largest bigint minus the deadline. An overflow is the only error that an expression
     * can raise in every database and SQL mode.
     */
    public String beforeDeadline(String lease) {
        return "least(" + lease + ", " + now + " + " + bigintParameter + ")";
    }

    /**
     * Returns the assignments that update an existing row. In MySQL an expression sees the preceding assignments,
     * whereas in other databases it does not. The assignments are ordered so that the result is the same either way,
     * with {@code lease_until} last.
     *
     * @param held the qualifier for columns of the stored row, or an empty string if columns reflect the preceding
     *     assignments
     * @param newColumnTemplate the template for a column of the new row, with {@code $1} for the column name. The
     *     fencing token base of the new row is the current time
     */
    public static String assignments(String held, String newColumnTemplate) {
        String sameOwner = "held.owner = asked.owner";
        String isFree =
                "held.lease_until <= asked.token_base and (held.next_ticket = 0 or held.next_ticket >= asked.ticket"
                        + " or held.lease_until + " + LeaseRow.RESERVATION_MICROS + " <= asked.token_base)";
        String isGranted = "(" + sameOwner + " or " + isFree + ")";
        // The shorter condition saves time on databases that parse the statement on every execution
        String isOwner = held.isEmpty() ? sameOwner : isGranted;
        String nextMissedReservation =
                "not (" + sameOwner + ") and held.next_ticket <> 0 and held.next_ticket < asked.ticket";
        String clearsNext = "(held.next_owner in ('', asked.owner) or " + nextMissedReservation + ")";
        String becomesNext = "held.next_ticket = 0 and held.others_wait = 0";
        String assignments = "token_base = case when not (" + sameOwner + ") and " + isFree
                + " then greatest(held.token_base + 1, asked.token_base) else held.token_base end"
                + ", others_wait = case when " + isGranted + " then case when held.others_wait >= " + LeaseRow.QUEUED
                + " and " + nextMissedReservation
                + " then " + LeaseRow.QUEUE_UNRELIABLE
                + " else held.others_wait end when held.others_wait = 0 and held.next_owner not in ('', asked.owner) then "
                + LeaseRow.QUEUED
                + " else held.others_wait end"
                + ", next_owner = case when " + isGranted + " then case when " + clearsNext
                + " then '' else held.next_owner end when " + becomesNext
                + " then asked.owner else held.next_owner end"
                + ", owner = case when " + isGranted + " then asked.owner else held.owner end"
                + ", ticket = case when " + isOwner + " then asked.ticket else held.ticket end"
                + ", thread = case when " + isOwner + " then asked.thread else held.thread end"
                + ", next_ticket = case when " + isOwner + " then case when " + clearsNext
                + " then 0 else held.next_ticket end when " + becomesNext
                + " then asked.ticket else held.next_ticket end"
                + ", lease_until = case when " + isOwner
                + " then greatest(held.lease_until, asked.lease_until) else held.lease_until end";
        return assignments.replace("held.", held).replaceAll("asked\\.(\\w+)", newColumnTemplate);
    }
}
