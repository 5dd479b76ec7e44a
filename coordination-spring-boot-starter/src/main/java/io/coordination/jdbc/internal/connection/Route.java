package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import java.sql.Connection;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;

/**
 * Where a data source leads on a thread without a tenant, as a connection has shown.
 *
 * @param login the user and the URL
 * @param urlHash also depends on the parameters of the URL, which may select a schema
 * @param unreadableTables the starter's tables that this connection cannot read. After a comparison, only those that
 *     the application's connections can read
 * @param problem why own connections cannot be used, or null if they can
 */
record Route(
        Destination destination,
        Dialect dialect,
        String login,
        int urlHash,
        Set<String> unreadableTables,
        @Nullable String problem) {

    static final String DIFFERENCE = "a connection opened with the pool's settings points to a different database or"
            + " schema, or has different privileges";

    static Route of(Connection connection, Collection<String> tables) {
        return Session.on(
                connection,
                jdbc -> new Route(
                        jdbc.destination(),
                        jdbc.dialect(),
                        jdbc.login(),
                        jdbc.urlHash(),
                        tables.stream().filter(table -> !canRead(jdbc, table)).collect(Collectors.toSet()),
                        null));
    }

    /** Asks the catalog first, so that the table of an unused feature causes no error. */
    private static boolean canRead(Session jdbc, String table) {
        try {
            return jdbc.catalog().map(catalog -> catalog.hasTable(jdbc, table)).orElse(true)
                    && jdbc.queryForList("select id from " + table + " where id = ''")
                            .isEmpty();
        } catch (DataAccessException failure) {
            if (SqlErrors.isConnectionFailure(failure)) {
                throw failure;
            }
            return false;
        }
    }

    /** Returns this route of an own connection, as far as that of a pooled connection confirms it. */
    Route comparedWith(Route pooled) {
        Set<String> denied = new HashSet<>(unreadableTables);
        denied.removeAll(pooled.unreadableTables);
        return destination.equals(pooled.destination)
                ? new Route(destination, dialect, login, urlHash, denied, null)
                : pooled.withProblem(DIFFERENCE);
    }

    Route withProblem(String reason) {
        return new Route(destination, dialect, login, urlHash, Set.of(), reason);
    }

    /** Returns why the feature of this table must use the application's pool, or null if it need not. */
    @Nullable
    String problemWith(String table) {
        return unreadableTables.contains(table) ? DIFFERENCE : problem;
    }
}
