package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.DedicatedConnections;
import javax.sql.DataSource;

/**
 * The connection sources of the lock store.
 *
 * @param dedicated connections derived from the DataSource of the locks
 * @param statements the DataSource on which lock statements run: {@code dedicated}, or the DataSource that the
 *     application has dedicated to locks
 */
record LockConnections(DedicatedConnections dedicated, DataSource statements) implements AutoCloseable {

    static LockConnections of(DataSources databases) {
        DedicatedConnections dedicated = new DedicatedConnections(databases.named(), databases.lockTable());
        return new LockConnections(dedicated, databases.isDedicatedToLocks() ? databases.named() : dedicated);
    }

    @Override
    public void close() {
        dedicated.close();
    }
}
