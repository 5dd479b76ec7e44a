package io.coordination.spring.internal.state;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.redis.RedisStateStore;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.state.SharedStateStore;
import io.coordination.state.StoredState;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Stores shared states in Redis, alongside the locks. If a database has the state table, the states remain in that
 * database instead, because all instances must find existing states in the same place. An empty table does not override
 * states that already exist in Redis. The store is selected on first use, because the database may be unavailable at
 * startup.
 */
public final class RedisOrJdbcStateStore implements SharedStateStore {

    private static final Logger log = LoggerFactory.getLogger(RedisOrJdbcStateStore.class);

    private final RedisStateStore redis;
    private final StateDataSources dataSources;
    private final WarningLimit warning = new WarningLimit();
    private volatile @Nullable SharedStateStore resolvedStore;

    public RedisOrJdbcStateStore(RedisStateStore redis, DataSources dataSources) {
        this.redis = redis;
        this.dataSources = new StateDataSources(dataSources);
    }

    private SharedStateStore resolveStore() {
        SharedStateStore store = resolvedStore;
        if (store == null) {
            DataSource database = dataSources.findExisting();
            if (database == null) {
                store = redis;
            } else if (dataSources.status(database) == StateTableStatus.EMPTY_TABLE && redis.hasStates()) {
                store = redis;
                log.warn(
                        "Shared states stay in Redis because the table {} is empty."
                                + " Drop that table: it would be used if it had a row or Redis had no state.",
                        dataSources.databases().jdbc.stateTable());
            } else {
                store = dataSources.createStore(database);
                log.info(
                        "Shared states stay in the database because it has the table {}."
                                + " To store them in Redis, drop that table while no instance is running.",
                        dataSources.databases().jdbc.stateTable());
            }
            resolvedStore = store;
        }
        return store;
    }

    @Override
    public @Nullable StoredState load(String machine, String key) throws Exception {
        return resolveStore().load(machine, key);
    }

    @Override
    public boolean replace(String machine, String key, String expected, StoredState next) throws Exception {
        return storeForWrite(machine).replace(machine, key, expected, next);
    }

    @Override
    public boolean remove(String machine, String key, String expected) throws Exception {
        return storeForWrite(machine).remove(machine, key, expected);
    }

    private SharedStateStore storeForWrite(String machine) {
        SharedStateStore store = resolveStore();
        if (store == redis && warning.isUnused("") && hasTransaction() && warning.once()) {
            log.warn(
                    "A state of \"{}\" changes in a database transaction, but shared states are in Redis, so a rollback will not undo the change."
                            + " To keep them in the database, stop all instances, create the table {}, and copy the existing states into it. This is logged once.",
                    machine,
                    dataSources.databases().jdbc.stateTable());
        }
        return store;
    }

    private boolean hasTransaction() {
        DataSource database = TransactionSynchronizationManager.isActualTransactionActive()
                ? dataSources.databases().uniqueDataSource()
                : null;
        return database != null && ThreadTransaction.on(database) != null;
    }

    @Override
    public boolean isInTransaction() {
        return resolveStore().isInTransaction();
    }

    @Override
    public void afterTransaction(Consumer<Boolean> callback) {
        resolveStore().afterTransaction(callback);
    }

    @Override
    public SharedStateStore outsideOfTransactions() {
        return resolveStore().outsideOfTransactions();
    }
}
