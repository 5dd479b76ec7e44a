package io.coordination.spring.internal.state;

import io.coordination.jdbc.internal.connection.BorrowedConnections;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Timeouts;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.MissingTableException;
import io.coordination.jdbc.internal.schema.TableSet;
import javax.sql.DataSource;

/** Whether a database contains shared states. The combined schema script creates the state table even for applications that store their states elsewhere. */
enum StateTableStatus {
    NO_TABLE,
    EMPTY_TABLE,
    PRESENT;

    /** @throws DataAccessException if that is unknown */
    static StateTableStatus detect(DataSource dataSource, String table) {
        TableSet tables = new TableSet(Feature.STATE, table);
        Database database = new Database(BorrowedConnections.ofCaller(dataSource), Timeouts.DEFAULT_TIMEOUT, tables);
        try {
            return !tables.exists(database)
                    ? NO_TABLE
                    : database.call(jdbc -> jdbc.queryForObject("select min(id) from " + table, String.class) == null
                            ? EMPTY_TABLE
                            : PRESENT);
        } catch (MissingTableException unusable) {
            return NO_TABLE;
        }
    }
}
