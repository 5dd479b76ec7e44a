package io.coordination.spring.autoconfigure.internal.store;

import io.coordination.jdbc.NetworkTimeout;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Whether a database contains shared states. The combined schema script creates the state table even for applications
 * that store their states elsewhere.
 */
enum StateTableStatus {
    NO_TABLE,
    EMPTY_TABLE,
    PRESENT;

    /**
     * Determines the status of the state table. Uses a separate connection, because PostgreSQL would abort the caller's
     * transaction if the table is missing.
     */
    static StateTableStatus detect(DataSource dataSource, String table) {
        try (Connection connection = dataSource.getConnection()) {
            JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            return NetworkTimeout.runWithTimeout(
                    connection,
                    () -> jdbc.queryForObject("select min(id) from " + table, String.class) == null
                            ? EMPTY_TABLE
                            : PRESENT);
        } catch (BadSqlGrammarException missing) {
            return NO_TABLE;
        } catch (SQLException failure) {
            throw new CannotGetJdbcConnectionException(
                    "Could not determine whether the database has the table " + table, failure);
        }
    }
}
