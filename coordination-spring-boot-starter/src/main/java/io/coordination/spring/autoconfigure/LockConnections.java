package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.DedicatedConnections;
import javax.sql.DataSource;

/**
 * Where the locks get their connections.
 *
 * @param dedicated derived from the DataSource of the locks
 * @param statements {@code dedicated}, or the DataSource that the application has set aside for the locks
 */
record LockConnections(DedicatedConnections dedicated, DataSource statements) implements AutoCloseable {

    static LockConnections of(DataSources databases) {
        DedicatedConnections dedicated = new DedicatedConnections(databases.named(), databases.lockTable());
        return new LockConnections(dedicated, databases.isSetAsideForLocks() ? databases.named() : dedicated);
    }

    @Override
    public void close() {
        dedicated.close();
    }
}
