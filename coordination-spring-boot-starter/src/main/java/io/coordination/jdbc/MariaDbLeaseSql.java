package io.coordination.jdbc;

import java.util.List;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * The statement of {@link LeaseSql} for MariaDB and MySQL. There an expression sees what the ones before it have changed, so the order of the assignments matters. An update returns no row, but one
 * number: 0 if the lease is not granted, else twice the token base, and 1 more if others wait.
 */
final class MariaDbLeaseSql {

    private MariaDbLeaseSql() {}

    static String take(String table, TableFormat format, String now) {
        String mine = "owner = values(owner)";
        String granted = "(" + mine
                + " or lease_until <= values(token_base) and (next_ticket = 0 or next_ticket >= values(ticket)"
                + " or lease_until + " + LeaseRow.RESERVATION + " <= values(token_base)))";
        String others = "(others_wait <> 0 or next_ticket <> 0 and next_owner <> values(owner))";
        return "insert into " + table
                + " (id, lock_name, lock_key, owner, ticket, thread, token_base, lease_until,"
                + " next_owner, next_ticket, others_wait" + format.lastColumn()
                + ") values (?, ?, ?, ?, ?, ?, last_insert_id(2 * " + now
                + ") div 2, "
                + now + " + ?, '', 0, 0" + format.lastValue() + ") on duplicate key update"
                + " token_base = if(" + granted + ", last_insert_id(2 * if(" + mine
                + ", token_base, greatest(token_base + 1, values(token_base))) + " + others
                + ") div 2, token_base + last_insert_id(0))"
                + ", ticket = if(" + granted + ", values(ticket), ticket)"
                + ", thread = if(" + granted + ", values(thread), thread)"
                + ", others_wait = if(not " + granted
                + " and next_ticket <> 0 and next_owner <> values(owner), 1, others_wait)"
                + ", next_owner = if(" + granted
                + ", if(next_owner = values(owner) or next_ticket < values(ticket) and not " + mine
                + ", '', next_owner), if(next_ticket = 0 or next_ticket > values(ticket), values(owner), next_owner))"
                + ", owner = if(" + granted + ", values(owner), owner)"
                // From here on owner and next_owner have their new values
                + ", next_ticket = if(next_owner = '', 0, if(next_owner = values(owner), values(ticket), next_ticket))"
                + ", lease_until = if(" + mine + ", greatest(lease_until, values(lease_until)), lease_until)";
    }

    /** Some modes change the meaning of the statement. ORACLE includes SIMULTANEOUS_ASSIGNMENT. */
    static void requireUsualMode(JdbcOperations jdbc) {
        String modes = Objects.requireNonNull(jdbc.queryForObject("select @@sql_mode", String.class));
        for (String unusable : List.of("ORACLE", "SIMULTANEOUS_ASSIGNMENT", "EMPTY_STRING_IS_NULL")) {
            if (List.of(modes.split(",")).contains(unusable)) {
                throw new IllegalStateException(
                        "Locks do not work with the sql_mode " + unusable
                                + ". Give them a DataSource of their own without it, and name that in coordination.jdbc.data-source.");
            }
        }
    }
}
