package io.coordination.jdbc;

/** The statements of {@link LeaseSql} for PostgreSQL and H2, in which all expressions of an update see the row as it was. */
final class StandardLeaseSql {

    private static final String COLUMNS = "id, lock_name, lock_key, owner, ticket, thread, token_base, lease_until,"
            + " next_owner, next_ticket, others_wait";

    private StandardLeaseSql() {}

    static String postgres(String table, TableFormat format, String now) {
        return upsert(table, format, now) + changes("excluded");
    }

    /** Takes a released lock for which no ticket waits, and otherwise changes nothing. PostgreSQL needs less time to set it up. */
    static String postgresIfUnused(String table, TableFormat format, String now) {
        return upsert(table, format, now)
                + "owner = excluded.owner, ticket = excluded.ticket, thread = excluded.thread, lease_until = excluded.lease_until,"
                + " token_base = greatest(held.token_base + 1, excluded.token_base)"
                + " where held.owner = '' and held.next_ticket = 0 and held.lease_until <= excluded.token_base";
    }

    /** As {@link #postgresIfUnused}, but only if the row exists: H2 needs much longer for a merge. */
    static String h2IfUnused(String table, String now) {
        return "update " + table
                + " set lock_name = ?2, lock_key = ?3, owner = ?4, ticket = ?5, thread = ?6, lease_until = " + now
                + " + cast(?7 as bigint), token_base = greatest(token_base + 1, " + now
                + ") where id = ?1 and owner = '' and next_ticket = 0 and lease_until <= " + now;
    }

    private static String upsert(String table, TableFormat format, String now) {
        return "insert into " + table + " as held (" + COLUMNS + format.lastColumn() + ") values (?, ?, ?, ?, ?, ?, "
                + now + ", " + now + " + ?, '', 0, 0" + format.lastValue() + ") on conflict (id) do update set ";
    }

    static String h2(String table, TableFormat format, String now) {
        return "merge into " + table + " as held using ("
                + "select cast(? as varchar) as id, cast(? as varchar) as lock_name, cast(? as varchar) as lock_key,"
                + " cast(? as varchar) as owner, cast(? as bigint) as ticket, cast(? as varchar) as thread, " + now
                + " as token_base, " + now + " + cast(? as bigint) as lease_until,"
                + " '' as next_owner, 0 as next_ticket, 0 as others_wait"
                + ") as asked on held.id = asked.id when matched then update set " + changes("asked")
                + " when not matched then insert (" + COLUMNS + format.lastColumn() + ") values (asked."
                + COLUMNS.replace(", ", ", asked.") + format.lastValue() + ")";
    }

    /** @param asked the row to insert if there is none; its token base is the present time */
    private static String changes(String asked) {
        String mine = "held.owner = asked.owner";
        String free =
                "held.lease_until <= asked.token_base and (held.next_ticket = 0 or held.next_ticket >= asked.ticket"
                        + " or held.lease_until + " + LeaseRow.RESERVATION + " <= asked.token_base)";
        String granted = "(" + mine + " or " + free + ")";
        // An earlier ticket that did not come within its reservation is forgotten too
        String nextIsServed = granted
                + " and (held.next_owner = asked.owner or held.next_ticket < asked.ticket and not " + mine + ")";
        String becomesNext = "not " + granted + " and (held.next_ticket = 0 or held.next_ticket > asked.ticket)";
        String joinsOthers = "not " + granted + " and held.next_ticket <> 0 and held.next_owner <> asked.owner";
        String changes = "owner = case when " + granted + " then asked.owner else held.owner end"
                + ", ticket = case when " + granted + " then asked.ticket else held.ticket end"
                + ", thread = case when " + granted + " then asked.thread else held.thread end"
                + ", token_base = case when " + mine + " then held.token_base when " + free
                + " then greatest(held.token_base + 1, asked.token_base) else held.token_base end"
                + ", lease_until = case when " + granted
                + " then greatest(held.lease_until, asked.lease_until) else held.lease_until end"
                + ", next_owner = case when " + nextIsServed + " then '' when " + becomesNext
                + " then asked.owner else held.next_owner end"
                + ", next_ticket = case when " + nextIsServed + " then 0 when " + becomesNext
                + " then asked.ticket else held.next_ticket end"
                + ", others_wait = case when " + joinsOthers + " then 1 else held.others_wait end";
        return changes.replace("asked.", asked + ".");
    }
}
