package io.coordination.jdbc;

/**
 * The parts of the statement that takes leases. The rules are the same in every database, and in {@code take.lua}:
 *
 * <ul>
 *   <li>The holder extends its lease, and keeps its token.
 *   <li>A free lock goes to the caller, unless an earlier ticket is next and the lock has been free for less than {@link LeaseRow#RESERVATION}.
 *   <li>A caller that is refused becomes the next one if no other waits. Otherwise the row says that there is a {@linkplain WaiterRows queue}.
 *   <li>If the next ticket has missed its reservation, more waiters may be dead. The row then says that the queue is not to be trusted.
 * </ul>
 *
 * @param lastColumn the end of the columns of an insert, for the application
 * @param lastValue the end of its values
 * @param now SQL for the present time of the database
 */
record TakeRules(String table, String lastColumn, String lastValue, String now) {

    static final String COLUMNS =
            "id, lock_name, lock_key, owner, ticket, thread, token_base, lease_until, next_owner, next_ticket, others_wait";

    /** The columns of an insert, in brackets. */
    String columns() {
        return "(" + COLUMNS + lastColumn + ")";
    }

    /**
     * The values of a new row.
     *
     * @param claim expressions for the id, name, key, owner, ticket and thread of a {@link Claim}
     * @param tokenBase an expression whose value is the present time
     */
    String row(String claim, String tokenBase, String lease) {
        return claim + ", " + tokenBase + ", " + now + " + " + lease + ", '', 0, 0" + lastValue;
    }

    /**
     * The changes of a row that exists. In MySQL an expression sees the assignments before it, and elsewhere it does not. In this order both come to the same. The last one is
     * that of {@code lease_until}.
     *
     * @param held what stands before a column of the stored row; empty if a column shows the assignments before it
     * @param asked a column of the new row, with {@code $1} for its name; its token base is the present time
     */
    static String changes(String held, String asked) {
        String mine = "held.owner = asked.owner";
        String free =
                "held.lease_until <= asked.token_base and (held.next_ticket = 0 or held.next_ticket >= asked.ticket"
                        + " or held.lease_until + " + LeaseRow.RESERVATION + " <= asked.token_base)";
        String granted = "(" + mine + " or " + free + ")";
        // The shorter condition saves time where each statement is parsed anew
        String isOwner = held.isEmpty() ? mine : granted;
        String nextHasMissed = "not (" + mine + ") and held.next_ticket <> 0 and held.next_ticket < asked.ticket";
        String nextIsDone = "(held.next_owner in ('', asked.owner) or " + nextHasMissed + ")";
        String becomesNext = "held.next_ticket = 0 and held.others_wait = 0";
        String changes = "token_base = case when not (" + mine + ") and " + free
                + " then greatest(held.token_base + 1, asked.token_base) else held.token_base end"
                + ", others_wait = case when " + granted + " then case when held.others_wait >= " + LeaseRow.QUEUED
                + " and " + nextHasMissed
                + " then " + LeaseRow.UNTRUSTED
                + " else held.others_wait end when held.others_wait = 0 and held.next_owner not in ('', asked.owner) then "
                + LeaseRow.QUEUED
                + " else held.others_wait end"
                + ", next_owner = case when " + granted + " then case when " + nextIsDone
                + " then '' else held.next_owner end when " + becomesNext
                + " then asked.owner else held.next_owner end"
                + ", owner = case when " + granted + " then asked.owner else held.owner end"
                + ", ticket = case when " + isOwner + " then asked.ticket else held.ticket end"
                + ", thread = case when " + isOwner + " then asked.thread else held.thread end"
                + ", next_ticket = case when " + isOwner + " then case when " + nextIsDone
                + " then 0 else held.next_ticket end when " + becomesNext
                + " then asked.ticket else held.next_ticket end"
                + ", lease_until = case when " + isOwner
                + " then greatest(held.lease_until, asked.lease_until) else held.lease_until end";
        return changes.replace("held.", held).replaceAll("asked\\.(\\w+)", asked);
    }
}
