package io.coordination.spring.internal.state;

import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Timeouts;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.MissingTableException;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.transaction.PoolBypass;
import io.coordination.jdbc.internal.transaction.Substitute;

/** Whether a database contains shared states. The combined schema script creates the state table even for applications that store their states elsewhere. */
enum StateTableStatus {
    NO_TABLE,
    EMPTY_TABLE,
    PRESENT;

    /** @throws DataAccessException if that is unknown */
    static StateTableStatus detect(OwnConnections own, String table) {
        TableSet tables = new TableSet(Feature.STATE, table);
        // The first use of a state may ask this in a transaction, while the pool is full
        Database database =
                new Database(new PoolBypass(own, Substitute.withOnlyTable(table)), Timeouts.DEFAULT_TIMEOUT, tables);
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
