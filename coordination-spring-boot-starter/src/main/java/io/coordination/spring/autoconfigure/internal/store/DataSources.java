package io.coordination.spring.autoconfigure.internal.store;

import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.JdbcStateStore;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.StateTable;
import io.coordination.jdbc.internal.schema.TableChange;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.CoordinationProperties.Jdbc;
import io.coordination.spring.autoconfigure.internal.store.TableInitializer.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.util.function.SingletonSupplier;

/**
 * Selects the databases that hold the coordination tables. {@code coordination.jdbc.data-source} may name a separate
 * data source for locks. The application's data and transactions then remain in its own data source.
 */
public final class DataSources {

    /** The maximum time to wait for a response from the database. */
    public static final Duration DATABASE_TIMEOUT = Duration.ofSeconds(5);

    public static final String LOCK_TABLE_BEAN = "coordinationLockTableInitializer";

    private static final String PROPERTY = "coordination.jdbc.data-source";
    private static final Logger log = LoggerFactory.getLogger(DataSources.class);

    public final Jdbc jdbc;

    /** The application that owns the rows in tables shared by several applications. */
    public final String application;

    private final ListableBeanFactory beans;
    private final SingletonSupplier<DataSource> r2dbcFallback;
    private final SingletonSupplier<TableInitializer> lockTableInitializer =
            SingletonSupplier.of(() -> tableInitializer(Table.LOCK, lockDataSource()));
    private volatile boolean lockSupportVerified;

    public DataSources(CoordinationProperties properties, Environment environment, ListableBeanFactory beans) {
        this.jdbc = properties.jdbc();
        this.application = Objects.requireNonNullElseGet(
                jdbc.application(), () -> environment.getProperty("spring.application.name", ""));
        this.beans = beans;
        this.r2dbcFallback = SingletonSupplier.of(() -> R2dbcDatabase.createDataSource(beans, environment));
    }

    /**
     * Returns the data source for locks: the bean named by {@code coordination.jdbc.data-source}, or else the unique
     * data source. For an application that uses only R2DBC, returns a fallback that is not a bean.
     */
    public DataSource lockDataSource() {
        if (jdbc.dataSource() == null
                && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class).length == 0) {
            return r2dbcFallback.obtain();
        }
        return NamedBean.find(DataSource.class, PROPERTY, jdbc.dataSource(), beans);
    }

    /** Returns whether the lock data source is separate from the application's data source. */
    boolean isDedicatedToLocks() {
        return applicationDataSource() != null;
    }

    public LockTable lockTable() {
        return new LockTable(jdbc.lockTable(), application);
    }

    /**
     * Returns an initializer for a table. The initializer fails before creating the table if the application stores
     * locks with JDBC and the database does not support them.
     */
    public TableInitializer tableInitializer(Table table, DataSource dataSource) {
        return new TableInitializer(table, jdbc, dataSource, () -> {
            if (beans.containsBeanDefinition("coordinationJdbcLeaseStore")) {
                requireLockSupport();
            }
        });
    }

    public TableInitializer lockTableInitializer() {
        return lockTableInitializer.obtain();
    }

    /** Creates the lock table, unless an initializer bean is responsible for it. */
    public void createLockTable() {
        if (!beans.containsBean(LOCK_TABLE_BEAN)) {
            runInitializer(lockTableInitializer(), jdbc.lockTable());
        }
    }

    private void requireLockSupport() {
        if (lockSupportVerified) {
            return;
        }
        try (Connection connection = lockDataSource().getConnection()) {
            JdbcLeaseStore.checkDatabase(connection);
            lockSupportVerified = true;
        } catch (IllegalStateException unsupported) {
            throw new InvalidConfigurationPropertyValueException(
                    "coordination.store", "jdbc", String.valueOf(unsupported.getMessage()));
        } catch (SQLException unavailable) {
            throw new CannotGetJdbcConnectionException("The lock database does not respond", unavailable);
        }
    }

    /** Returns the data source on which the application's transactions run. */
    public DataSource forApplication() {
        DataSource applicationDataSource = applicationDataSource();
        return applicationDataSource == null ? lockDataSource() : applicationDataSource;
    }

    /** Returns all data sources whose transactions may need the table, and creates the table where it is missing. */
    public List<DataSource> forTransactions(Table table) {
        DataSource applicationDataSource = applicationDataSource();
        if (applicationDataSource == null) {
            return List.of(lockDataSource());
        }
        tryCreateTable(table, applicationDataSource);
        return List.of(lockDataSource(), applicationDataSource);
    }

    /**
     * Returns the data source for shared states. This is normally the application's data source, so that states change
     * within its transactions. However, all instances must find a state in the same place, so states stay in the lock
     * data source if it already has the state table. The exception is when that table is empty and the application's
     * data source contains states.
     */
    public DataSource forStates() {
        DataSource lockDataSource = lockDataSource();
        DataSource applicationDataSource = applicationDataSource();
        if (applicationDataSource == null
                || mayHaveStateTable(lockDataSource) && !mayHaveStatesOnlyIn(applicationDataSource, lockDataSource)) {
            return lockDataSource;
        }
        tryCreateTable(Table.STATE, applicationDataSource);
        return mayHaveStateTable(applicationDataSource) ? applicationDataSource : lockDataSource;
    }

    /**
     * {@return the data source that already has the shared state table, or {@code null} if there is none} Used by
     * applications that store their locks in Redis.
     *
     * @throws DataAccessException if a database does not respond
     */
    @Nullable
    DataSource findStateDataSource() {
        DataSource lockDataSource = jdbc.dataSource() == null ? null : lockDataSource();
        DataSource uniqueDataSource = beans.getBeanProvider(DataSource.class).getIfUnique();
        return Stream.of(lockDataSource, uniqueDataSource)
                .filter(Objects::nonNull)
                .filter(this::hasStateTable)
                .findFirst()
                .orElse(null);
    }

    public JdbcStateStore stateStore(DataSource dataSource) {
        return new JdbcStateStore(dataSource, new StateTable(jdbc.stateTable(), application));
    }

    /** Creates the mailbox table in the lock data source if it is missing. */
    public void createMailboxTable() {
        tryCreateTable(Table.MAILBOX, lockDataSource());
    }

    /** Returns the application's data source if it differs from the lock data source, otherwise null. */
    private @Nullable DataSource applicationDataSource() {
        DataSource dataSource = beans.getBeanProvider(DataSource.class).getIfUnique();
        return dataSource == lockDataSource() ? null : dataSource;
    }

    /**
     * Creates a table, and only logs a failure: the application may be allowed to create tables only in the lock
     * database, and may not need the table in the given data source.
     */
    private void tryCreateTable(Table table, DataSource dataSource) {
        try {
            runInitializer(tableInitializer(table, dataSource), table.name(jdbc));
        } catch (InvalidConfigurationPropertyValueException unsupported) {
            throw unsupported;
        } catch (RuntimeException e) {
            if (table == Table.MAILBOX) {
                log.debug(
                        "The mailbox table could not be created. The mailbox logs a warning if it needs the"
                                + " table.",
                        e);
                return;
            }
            log.warn(
                    "A table could not be created in the application's DataSource, which differs from"
                            + " the one named by coordination.jdbc.data-source."
                            + " The exception names the schema script. Run that script if transactions on this"
                            + " DataSource use the fencing guard, exactly-once messages or shared states.",
                    e);
        }
    }

    /**
     * Creates the tables of durable operations. Returns whether they may still be missing because the database did not
     * respond.
     */
    public boolean createJournalTables(String name) {
        TableInitializer tableInitializer =
                new TableInitializer(Table.OPERATION, name, jdbc, forApplication(), () -> {}, TableChange.ALL);
        runInitializer(tableInitializer, name);
        return tableInitializer.isDeferred();
    }

    /** Creates the table of scheduled jobs in the same database as the lock table. */
    public TableInitializer createJobTable() {
        TableInitializer tableInitializer = new TableInitializer(Table.JOB, jdbc, lockDataSource(), () -> {});
        runInitializer(tableInitializer, jdbc.jobTable());
        return tableInitializer;
    }

    private void runInitializer(TableInitializer tableInitializer, String table) {
        if (beans instanceof DefaultSingletonBeanRegistry registry) {
            // The initializer is not a bean, and may keep waiting for the database until the application shuts down
            registry.registerDisposableBean("own " + table, tableInitializer);
        }
        boolean unused = tableInitializer.initializeDatabase();
    }

    /**
     * Returns whether the state table exists. Also returns true if the database does not respond, because a state that
     * is looked up in the wrong database would be reset to its initial value.
     */
    private boolean mayHaveStateTable(DataSource dataSource) {
        try {
            return hasStateTable(dataSource);
        } catch (DataAccessException unavailable) {
            log.warn("The database that may contain the table {} does not respond.", jdbc.stateTable(), unavailable);
            return true;
        }
    }

    private boolean mayHaveStatesOnlyIn(DataSource applicationDataSource, DataSource lockDataSource) {
        boolean isLockDatabaseEmpty = false;
        try {
            isLockDatabaseEmpty =
                    StateTableStatus.detect(lockDataSource, jdbc.stateTable()) == StateTableStatus.EMPTY_TABLE;
            return isLockDatabaseEmpty
                    && StateTableStatus.detect(applicationDataSource, jdbc.stateTable()) == StateTableStatus.PRESENT;
        } catch (DataAccessException unavailable) {
            log.debug("Could not determine whether a database contains shared states", unavailable);
            return isLockDatabaseEmpty;
        }
    }

    private boolean hasStateTable(DataSource dataSource) {
        return StateTableStatus.detect(dataSource, jdbc.stateTable()) != StateTableStatus.NO_TABLE;
    }

    /**
     * {@return whether the lock data source may be PostgreSQL, judging by its URL or else by a connection; true if the
     * database does not respond}
     *
     * @throws InvalidConfigurationPropertyValueException if the data source cannot provide a connection, for example
     *     because it routes by tenant or user and the startup thread has neither
     */
    boolean mayBePostgres() {
        DataSource dataSource = lockDataSource();
        Optional<Boolean> isPostgresUrl = PoolAddress.isPostgres(dataSource);
        if (isPostgresUrl.isPresent()) {
            return isPostgresUrl.get();
        }
        try (Connection connection = dataSource.getConnection()) {
            return "PostgreSQL".equals(connection.getMetaData().getDatabaseProductName());
        } catch (SQLException unavailable) {
            return true;
        } catch (RuntimeException failure) {
            throw new InvalidConfigurationPropertyValueException(
                    PROPERTY,
                    jdbc.dataSource(),
                    "This DataSource provides no connection at startup: " + failure.getMessage()
                            + ". If it selects a database by tenant or user, name a DataSource for a single"
                            + " database here, so that all instances share its locks.");
        }
    }
}
