package io.coordination.spring.internal.state;

import io.coordination.jdbc.JdbcStateStore;
import io.coordination.jdbc.StateTable;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.spring.internal.store.DataSources;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/** Selects the database of shared states. All instances must find a state in the same place, so existing tables decide. */
public record StateDataSources(DataSources databases) {

    private static final Logger log = LoggerFactory.getLogger(StateDataSources.class);

    /**
     * Returns the data source for shared states. This is normally the application's data source, so that states change within its transactions. However, states stay in the lock data source if it already has the state table. The exception is when that table is empty and the application's data source contains states.
     */
    public DataSource select() {
        DataSource lockDataSource = databases.lockDataSource();
        DataSource applicationDataSource = databases.applicationDataSource();
        if (applicationDataSource == null
                || mayHaveTable(lockDataSource) && !mayHaveStatesOnlyIn(applicationDataSource, lockDataSource)) {
            return lockDataSource;
        }
        databases.tryCreateTables(Feature.STATE, applicationDataSource);
        return mayHaveTable(applicationDataSource) ? applicationDataSource : lockDataSource;
    }

    /**
     * {@return the data source that already has the state table, or {@code null} if there is none} Used by applications that store their locks in Redis.
     *
     * @throws DataAccessException if a database does not respond
     */
    @Nullable
    DataSource findExisting() {
        DataSource lockDataSource = databases.jdbc.dataSource() == null ? null : databases.lockDataSource();
        return Stream.of(lockDataSource, databases.uniqueDataSource())
                .filter(Objects::nonNull)
                .filter(dataSource -> status(dataSource) != StateTableStatus.NO_TABLE)
                .findFirst()
                .orElse(null);
    }

    /** Returns a store that also joins the application's transactions, if their data source leads to the same table. */
    public JdbcStateStore createStore(DataSource dataSource) {
        StateTable table = new StateTable(databases.jdbc.stateTable(), databases.application);
        DataSource applicationDataSource = databases.uniqueDataSource();
        if (applicationDataSource == null || applicationDataSource == dataSource) {
            return new JdbcStateStore(databases.shared(dataSource), table);
        }
        JdbcStateStore store = new JdbcStateStore(databases.shared(dataSource), table, applicationDataSource);
        try {
            if (databases.initializer(dataSource).outage() == null && status(dataSource) != StateTableStatus.NO_TABLE) {
                store.locateTable();
            }
        } catch (DataAccessException unavailable) {
            log.debug("The first transaction will locate the table of shared states", unavailable);
        }
        return store;
    }

    /** @throws DataAccessException if the database does not respond */
    StateTableStatus status(DataSource dataSource) {
        return StateTableStatus.detect(databases.ownConnections.of(dataSource), databases.jdbc.stateTable());
    }

    /** Also true if the database does not respond, because a state that is looked up in the wrong database would be reset to its initial value. */
    private boolean mayHaveTable(DataSource dataSource) {
        Throwable failure = databases.initializer(dataSource).outage();
        try {
            if (failure == null) {
                return status(dataSource) != StateTableStatus.NO_TABLE;
            }
        } catch (DataAccessException unavailable) {
            databases.initializer(dataSource).onFailure(unavailable);
            failure = unavailable;
        }
        log.warn("The database that may contain the table {} does not respond.", databases.jdbc.stateTable(), failure);
        return true;
    }

    private boolean mayHaveStatesOnlyIn(DataSource applicationDataSource, DataSource lockDataSource) {
        boolean isLockDatabaseEmpty = false;
        try {
            isLockDatabaseEmpty = databases.initializer(lockDataSource).outage() == null
                    && status(lockDataSource) == StateTableStatus.EMPTY_TABLE;
            return isLockDatabaseEmpty && status(applicationDataSource) == StateTableStatus.PRESENT;
        } catch (DataAccessException unavailable) {
            log.debug("Could not determine whether a database contains shared states", unavailable);
            return isLockDatabaseEmpty;
        }
    }
}
