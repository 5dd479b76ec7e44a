package io.coordination.spring.autoconfigure;

import io.coordination.redis.RedisStateStore;
import io.coordination.state.SharedStateStore;
import io.coordination.state.StoredState;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps shared states in Redis, as the locks are there. But if a database has the table of shared states, they stay there: all instances have to find earlier states
 * in one place. An empty table does not take them from Redis. It decides at the first use, as the database may not answer at the start.
 */
final class RedisOrJdbcStateStore implements SharedStateStore {

    private static final Logger log = LoggerFactory.getLogger(RedisOrJdbcStateStore.class);

    private final RedisStateStore redis;
    private final DataSources databases;
    private volatile @Nullable SharedStateStore chosen;

    RedisOrJdbcStateStore(RedisStateStore redis, DataSources databases) {
        this.redis = redis;
        this.databases = databases;
    }

    private SharedStateStore chosen() {
        SharedStateStore known = chosen;
        if (known == null) {
            DataSource database = databases.withStates();
            if (database == null) {
                known = redis;
            } else if (StateRows.in(database, databases.jdbc.stateTable()) == StateRows.EMPTY_TABLE
                    && redis.hasStates()) {
                known = redis;
                log.warn(
                        "Shared states stay in Redis, as the table {} is empty. Drop that table: instances of releases 0.1 and 0.2 would use it, and so would"
                                + " this one if the table had a row or Redis had no state.",
                        databases.jdbc.stateTable());
            } else {
                known = databases.stateStore(database);
                log.info(
                        "Shared states stay in the database, as it has the table {}. To have them in Redis, drop that table while no instance runs.",
                        databases.jdbc.stateTable());
            }
            chosen = known;
        }
        return known;
    }

    @Override
    public @Nullable StoredState load(String machine, String key) throws Exception {
        return chosen().load(machine, key);
    }

    @Override
    public boolean replace(String machine, String key, String expected, StoredState next) throws Exception {
        return chosen().replace(machine, key, expected, next);
    }

    @Override
    public boolean isInTransaction() {
        return chosen().isInTransaction();
    }

    @Override
    public void afterTransaction(Consumer<Boolean> stays) {
        chosen().afterTransaction(stays);
    }

    @Override
    public SharedStateStore outsideOfTransactions() {
        return chosen().outsideOfTransactions();
    }
}
