package io.coordination.jdbc.internal.dialect;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ConnectionCallback;

/** How each database shows that it has rolled back a transaction on its own. */
public enum RollbackBehavior {

    /** Rejects all further statements, and answers the commit with a rollback. */
    POSTGRESQL {
        @Override
        public boolean isAborted(Connection connection, boolean asksServer) throws SQLException {
            Boolean known = DriverTransactionStatus.isAborted(connection);
            if (known != null && (known || !asksServer)) {
                return known;
            }
            try {
                execute(connection, "select 1");
                return false;
            } catch (SQLException failure) {
                if (!IN_FAILED_TRANSACTION.equals(failure.getSQLState())) {
                    throw failure;
                }
                return true;
            }
        }
    },

    /** Unlike MySQL, runs compound statements. */
    MARIADB,

    MYSQL,

    /** Does not report the release of a missing savepoint. Any user may create a local temporary table. */
    H2 {
        @Override
        public ConnectionCallback<TransactionState> leaveMarker(Connection connection) throws SQLException {
            execute(
                    connection,
                    "create local temporary table if not exists coordination_marker (id uuid) transactional");
            UUID id = UUID.randomUUID();
            execute(connection, "insert into coordination_marker values ('" + id + "')");
            return sameConnection -> {
                try (Statement statement = sameConnection.createStatement()) {
                    return statement.executeUpdate("delete from coordination_marker where id = '" + id + "'") > 0
                            ? TransactionState.MAY_HAVE_COMMITTED
                            : TransactionState.ROLLED_BACK;
                }
            };
        }
    },

    UNKNOWN;

    private static final String IN_FAILED_TRANSACTION = "25P02";

    public static RollbackBehavior of(Connection connection) throws SQLException {
        DatabaseMetaData database = connection.getMetaData();
        return switch (database.getDatabaseProductName()) {
            case "PostgreSQL" -> POSTGRESQL;
            case "MariaDB", "MySQL" ->
                database.getDatabaseProductVersion().contains("MariaDB")
                                && !DriverTransactionStatus.isParsedByPool(connection)
                        ? MARIADB
                        : MYSQL;
            case "H2" -> H2;
            default -> UNKNOWN;
        };
    }

    /**
     * Whether the database will answer the commit with a rollback.
     *
     * @param asksServer whether to make a round trip even if the driver knows the answer
     */
    public boolean isAborted(Connection connection, boolean asksServer) throws SQLException {
        return false;
    }

    /** Returns the check whether the transaction is still the same, or null if this database has none. */
    public @Nullable ConnectionCallback<TransactionState> leaveMarker(Connection connection) throws SQLException {
        return this == MARIADB || this == MYSQL ? SavepointMarker.leave(connection) : null;
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
