package io.coordination.spring.autoconfigure.internal.store;

import io.coordination.jdbc.DedicatedConnections;
import javax.sql.DataSource;

/**
 * The connection sources of the lock store.
 *
 * @param dedicated connections derived from the DataSource of the locks
 * @param statements the DataSource on which lock statements run: {@code dedicated}, or the DataSource that the
 *     application has dedicated to locks
 */
public record LockConnections(DedicatedConnections dedicated, DataSource statements) implements AutoCloseable {

    public static LockConnections of(DataSources dataSources) {
        DedicatedConnections dedicated =
                new DedicatedConnections(dataSources.lockDataSource(), dataSources.lockTable());
        return new LockConnections(
                dedicated, dataSources.isDedicatedToLocks() ? dataSources.lockDataSource() : dedicated);
    }

    @Override
    public void close() {
        dedicated.close();
    }
}
