package io.coordination.spring.internal.lock;

import io.coordination.jdbc.DedicatedConnections;
import io.coordination.jdbc.internal.connection.OwnConnections;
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
public record LockConnections(DedicatedConnections dataSource, OwnConnections own) implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    public static LockConnections of(DataSources databases) {
        OwnConnections own = databases.ownConnections.of(databases.lockDataSource());
        DataSource source = own.asDataSource();
        DedicatedConnections connections = databases.applicationDataSource() == null
                ? new DedicatedConnections(source, databases.lockTable())
                : new DedicatedConnections(
                        source,
                        databases.lockTable(),
                        reason -> log.info(
                                "Locks borrow the connections of the DataSource that coordination.jdbc.data-source names, because they cannot open their own: {}. Do not use it for other work.",
                                reason));
        TableInitializer initializer = databases.initializer(databases.lockDataSource());
        TableSet tables = databases.tables(Feature.LOCK);
        connections.connections().requireFirst(() -> initializer.requireCreated(tables));
        return new LockConnections(connections, own);
    }

    public void endLeasesOnSwitch(DistributedLockManager locks) {
        own.onSwitch(new StoreSwitch("The DataSource of the locks leads to another database now.", locks));
    }

    @Override
    public void close() {
        dataSource.close();
    }
}
