package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.internal.dialect.Catalog;
import io.coordination.jdbc.internal.dialect.DatabaseProduct;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.SetupException;
import io.coordination.runtime.LogText;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the missing {@linkplain TableChange changes} for {@code initialize-schema}.
 */
public record TableUpgrade(List<TableChange> changes, TableSet tables) {

    private static final Logger log = LoggerFactory.getLogger(TableUpgrade.class);

    /**
     * While a change waits for an open transaction or builds an index, the statements of the running instances wait
     * behind it. That must not last until their leases expire.
     */
    private static final int TIMEOUT_SECONDS = 2;

    /**
     * Makes the changes in order, and throws a {@link SetupException} at the first that fails.
     *
     * @param connection a connection without uncommitted work
     */
    public void run(Connection connection) {
        for (TableChange change : changes) {
            String table = tables.rename(change.table());
            try {
                Optional<Catalog> catalog = DatabaseProduct.of(connection).map(Catalog::of);
                if (catalog.isPresent()) {
                    makeIfMissing(
                            connection,
                            table,
                            change.statement(table),
                            catalog.get().countColumns(table, change.column()));
                }
            } catch (SQLException failure) {
                throw new SetupException(
                        tables.feature().property,
                        tables.name(),
                        "The table " + table
                                + " lacks a column, which could not be added. Start again. If the user must not alter the table, or it is too busy or too large to be changed within "
                                + TIMEOUT_SECONDS + " s, run this yourself: " + change.statement(table)
                                + ". The error was: " + LogText.of(String.valueOf(failure.getMessage())));
            }
        }
    }

    private static void makeIfMissing(Connection connection, String table, String sql, String query)
            throws SQLException {
        if (!isMissing(connection, query)) {
            return;
        }
        try {
            execute(connection, table, sql);
            log.info("Updated a table for this release: {}", sql);
        } catch (SQLException failure) {
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
            // Another instance that is starting may have made the change
            if (isMissing(connection, query)) {
                throw failure;
            }
        }
    }

    private static void execute(Connection connection, String table, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            int previousTimeout = statement.getQueryTimeout();
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            try {
                Dialect.of(connection).alterTableInUse(statement, table, sql);
            } finally {
                // H2 applies the timeout to the whole connection
                statement.setQueryTimeout(previousTimeout);
            }
        }
        commit(connection);
    }

    private static boolean isMissing(Connection connection, String query) throws SQLException {
        boolean isMissing;
        try (Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery(query)) {
            isMissing = count.next() && count.getLong(1) == 0;
        }
        commit(connection);
        return isMissing;
    }

    private static void commit(Connection connection) throws SQLException {
        if (!connection.getAutoCommit()) {
            connection.commit();
        }
    }
}
