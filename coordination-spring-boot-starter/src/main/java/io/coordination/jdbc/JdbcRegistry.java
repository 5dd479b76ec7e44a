package io.coordination.jdbc;

import io.coordination.ProcessId;
import io.coordination.discovery.Registry;
import io.coordination.discovery.Registry.Entry;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

/**
 * Registers processes in the table of locks, so that applications need no migration. Their rows have no owner, and ids that no lock has.
 * Rows of killed processes are removed with those of old locks.
 */
public final class JdbcRegistry implements Registry {
    private static final int SCOPE_DIGITS = 24;

    private final OwnConnections database;
    private final String table;

    /** The ids of this cluster begin with this and a 5, which is between 0 and 9 in every collation. */
    private final String scope;

    /** Processes find each other if the application of their table and their cluster are the same. */
    public JdbcRegistry(DataSource dataSource, LockTable table, String cluster, Duration patience) {
        this.database = new OwnConnections(dataSource, patience);
        this.table = table.name();
        this.scope =
                "i" + TableFormat.digest(List.of(table.application(), cluster)).substring(0, SCOPE_DIGITS);
    }

    @Override
    public void put(String id, ProcessId process, String details, Duration lifetime) {
        long micros = Sql.micros(lifetime);
        int unused = database.run(jdbc -> {
            String now = Dialect.of(jdbc).now();
            int renewed = jdbc.update(
                    "update " + table + " set token_base = case when lease_until > " + now + " then token_base else "
                            + now + " end, lease_until = " + now + " + ? where id = ?",
                    micros,
                    row(id));
            return renewed > 0
                    ? renewed
                    : jdbc.update(
                            "insert into " + table
                                    + " (id, lock_name, lock_key, owner, ticket, thread, token_base, lease_until, next_owner, next_ticket, others_wait)"
                                    + " values (?, 'coordination-instance', ?, '', 0, '', " + now + ", " + now
                                    + " + ?, ?, 0, 0)",
                            row(id),
                            details,
                            micros,
                            process.toString());
        });
    }

    @Override
    public void remove(String id) {
        int unused = database.run(jdbc -> jdbc.update("delete from " + table + " where id = ?", row(id)));
    }

    @Override
    public List<Entry> list() {
        return database.run(jdbc -> jdbc.query(
                "select next_owner, lock_key, token_base, lease_until from " + table
                        + " where id between ? and ? and lease_until > "
                        + Dialect.of(jdbc).now(),
                (row, number) ->
                        new Entry(ProcessId.parse(row.getString(1)), row.getString(2), row.getLong(3), row.getLong(4)),
                scope + 0,
                scope + 9));
    }

    private String row(String id) {
        return scope + 5 + id;
    }
}
