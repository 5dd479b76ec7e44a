package io.coordination.spring.internal.lock;

import io.coordination.jdbc.DedicatedConnections;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableInitializer;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.StoreSwitch;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections of the lock store. A separate type, because a bean of the type DataSource would change the application. */
public record LockConnections(DedicatedConnections dataSource) implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    public static LockConnections of(DataSources databases) {
        DataSource source = databases.lockDataSource();
        DedicatedConnections connections = databases.applicationDataSource() == null
                ? new DedicatedConnections(source, databases.lockTable())
                : new DedicatedConnections(
                        source,
                        databases.lockTable(),
                        reason -> log.info(
                                "Locks borrow the connections of the DataSource that coordination.jdbc.data-source names, because they cannot open their own: {}. Do not use it for other work.",
                                reason));
        TableInitializer initializer = databases.initializer(source);
        TableSet tables = databases.tables(Feature.LOCK);
        connections.connections().requireFirst(() -> initializer.requireCreated(tables));
        databases.ownConnections.add(connections.connections());
        return new LockConnections(connections);
    }

    public void endLeasesOnSwitch(DistributedLockManager locks) {
        dataSource
                .connections()
                .onSwitch(new StoreSwitch("The DataSource of the locks leads to another database now.", locks));
    }

    @Override
    public void close() {
        dataSource.close();
    }
}
