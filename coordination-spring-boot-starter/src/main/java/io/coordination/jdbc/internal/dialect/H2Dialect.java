package io.coordination.jdbc.internal.dialect;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.util.StringUtils;

/** The dialect for H2, in any compatibility mode except Oracle. */
record H2Dialect() implements Dialect {

    private static final int MAX_ALTER_ATTEMPTS = 10;
    private static final Duration SETTLING_TIME = Duration.ofMillis(50);

    /** A paused session checks every 100 ms whether it may go on. */
    private static final Duration ALTER_RETRY_DELAY = Duration.ofMillis(150);

    /** Uses {@code datediff}, because H2 extracts the epoch with a slow decimal division. */
    @Override
    public String now() {
        return "datediff(microsecond, timestamp '1970-01-01 00:00:00', current_timestamp at time zone 'UTC')";
    }

    /**
     * Uses the JVM's clock, because H2's time does not advance during a transaction. H2 usually runs in this JVM or on
     * the same machine.
     */
    @Override
    public Sql statementTime() {
        return new Sql("cast(? as bigint)", ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()));
    }

    @Override
    public List<String> dedicatedConnectionSettings() {
        return List.of("set lock_timeout 500");
    }

    /**
     * H2 copies a table to add a column, and loses the rows that are written meanwhile. So all other sessions are paused, at a moment when none of them runs a statement or has a lock on the table.
     */
    @Override
    public void alterTableInUse(Statement statement, String table, String sql) throws SQLException {
        for (int attempt = 1; attempt <= MAX_ALTER_ATTEMPTS; attempt++) {
            statement.execute("set exclusive 1");
            try {
                // A statement that was admitted just before is not listed at once
                LockSupport.parkNanos(SETTLING_TIME.toNanos());
                if (!isUsedByOthers(statement.getConnection(), table)) {
                    statement.execute(sql);
                    return;
                }
            } finally {
                statement.execute("set exclusive 0");
            }
            LockSupport.parkNanos(ALTER_RETRY_DELAY.toNanos());
        }
        throw new SQLTimeoutException(
                "Other transactions keep using the table. On H2, stop all instances before you run this statement, because it can lose concurrent writes.");
    }

    private static boolean isUsedByOthers(Connection connection, String table) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(
                "select 1 from INFORMATION_SCHEMA.SESSIONS where SESSION_ID <> session_id() and (EXECUTING_STATEMENT is not null"
                        + " or SESSION_ID in (select SESSION_ID from INFORMATION_SCHEMA.LOCKS where upper(TABLE_NAME) = upper(?)))")) {
            query.setString(1, StringUtils.unqualify(table));
            try (ResultSet users = query.executeQuery()) {
                return users.next();
            }
        }
    }

    @Override
    public void requireLockSupport(JdbcOperations jdbc) {
        if (!jdbc.queryForList("select 1 where '' is null").isEmpty()) {
            throw new IllegalStateException(
                    "Locks do not work on H2 with MODE=Oracle, which treats an empty string as null."
                            + " Use locks local to this JVM, which is enough for tests: coordination.store=local.");
        }
    }

    @Override
    public String qualify(JdbcOperations jdbc, String table) {
        return '"' + String.valueOf(jdbc.execute(Connection::getSchema)).replace("\"", "\"\"") + "\"." + table;
    }

    /** H2 tells only whether the transaction has written at all. */
    @Override
    public String writeCountersQuery() {
        return "select case when transaction_id() is null then '' else cast(random_uuid() as varchar) end";
    }

    @Override
    public String bigintParameter() {
        return "cast(? as bigint)";
    }
}
