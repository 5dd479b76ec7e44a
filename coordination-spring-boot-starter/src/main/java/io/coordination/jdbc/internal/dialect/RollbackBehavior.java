package io.coordination.jdbc.internal.dialect;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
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

    /** Unlike MySQL, runs several statements in one round trip. */
    MARIADB {
        @Override
        public MarkerChecks leaveMarker(Connection connection) throws SQLException {
            String rollbacks = countRollbacks(
                    connection,
                    MariaDbBlock.of(List.of(new Sql(SET_SAVEPOINT), new Sql(COUNT_ROLLBACKS)))
                            .text());
            return new MarkerChecks(
                    savepointCheck(new Sql(RELEASE_SAVEPOINT), rollbacks),
                    last -> savepointCheck(
                            MariaDbBlock.withCommit(Stream.concat(Stream.of(new Sql(RELEASE_SAVEPOINT)), last.stream())
                                    .toList()),
                            rollbacks));
        }
    },

    MYSQL {
        @Override
        public MarkerChecks leaveMarker(Connection connection) throws SQLException {
            execute(connection, SET_SAVEPOINT);
            return new MarkerChecks(
                    savepointCheck(new Sql(RELEASE_SAVEPOINT), countRollbacks(connection, COUNT_ROLLBACKS)), null);
        }
    },

    /** Does not report the release of a missing savepoint. Any user may create a local temporary table. */
    H2 {
        @Override
        public MarkerChecks leaveMarker(Connection connection) throws SQLException {
            execute(
                    connection,
                    "create local temporary table if not exists coordination_marker (id uuid) transactional");
            UUID id = UUID.randomUUID();
            execute(connection, "insert into coordination_marker values ('" + id + "')");
            ConnectionCallback<TransactionState> check = sameConnection -> {
                try (Statement statement = sameConnection.createStatement()) {
                    return statement.executeUpdate("delete from coordination_marker where id = '" + id + "'") > 0
                            ? TransactionState.MAY_HAVE_COMMITTED
                            : TransactionState.ROLLED_BACK;
                }
            };
            return new MarkerChecks(check, null);
        }
    },

    UNKNOWN;

    private static final String IN_FAILED_TRANSACTION = "25P02";
    private static final int NO_SUCH_SAVEPOINT = 1305;
    private static final String SET_SAVEPOINT = "savepoint coordination_marker";
    private static final String RELEASE_SAVEPOINT = "release " + SET_SAVEPOINT;
    private static final String COUNT_ROLLBACKS = "show session status like 'Handler_rollback'";

    /**
     * @param commitIfIntact checks, runs the given statements and commits in one round trip, or null if the database
     *     cannot do that
     */
    public record MarkerChecks(
            ConnectionCallback<TransactionState> check,
            @Nullable Function<List<Sql>, ConnectionCallback<TransactionState>> commitIfIntact) {}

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

    /** Whether a {@link RollbackObserver} understands this database. */
    public boolean isObservable() {
        return this == MARIADB || this == MYSQL;
    }

    /**
     * Whether the database will answer the commit with a rollback.
     *
     * @param asksServer whether to make a round trip even if the driver knows the answer
     */
    public boolean isAborted(Connection connection, boolean asksServer) throws SQLException {
        return false;
    }

    /** Returns the checks whether the transaction is still the same, or null if this database has none. */
    public @Nullable MarkerChecks leaveMarker(Connection connection) throws SQLException {
        return null;
    }

    /**
     * A statement such as {@code truncate} commits the transaction, which also removes the savepoint. So a missing
     * savepoint counts only if the session has rolled something back since.
     */
    private static ConnectionCallback<TransactionState> savepointCheck(Sql release, String rollbacksBefore) {
        return connection -> {
            try {
                execute(connection, release);
                return TransactionState.INTACT;
            } catch (SQLException failure) {
                if (failure.getErrorCode() != NO_SUCH_SAVEPOINT) {
                    throw failure;
                }
                return countRollbacks(connection, COUNT_ROLLBACKS).equals(rollbacksBefore)
                        ? TransactionState.MAY_HAVE_COMMITTED
                        : TransactionState.ROLLED_BACK;
            }
        };
    }

    private static String countRollbacks(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            try (ResultSet row = statement.getResultSet()) {
                return row != null && row.next() ? row.getString(2) : "";
            }
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void execute(Connection connection, Sql sql) throws SQLException {
        if (sql.values().length == 0) {
            // MySQL cannot prepare the release of a savepoint
            execute(connection, sql.text());
        } else {
            sql.executeOn(connection);
        }
    }
}
