package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.JdbcStateStore;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.StateTable;
import io.coordination.spring.autoconfigure.CoordinationProperties.Jdbc;
import io.coordination.spring.autoconfigure.TableInitializer.Table;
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
 * Chooses the databases for the tables of coordination. {@code coordination.jdbc.data-source} may name one for locks. Then the application still has its data, and its
 * transactions, in its own.
 */
final class DataSources {

    /** How long the database may take to answer. */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    static final String LOCK_TABLE_BEAN = "coordinationLockTableInitializer";

    private static final String PROPERTY = "coordination.jdbc.data-source";
    private static final Logger log = LoggerFactory.getLogger(DataSources.class);

    final Jdbc jdbc;

    /** The owner of the rows in tables that several applications use. */
    final String application;

    private final ListableBeanFactory beans;
    private final SingletonSupplier<DataSource> besideR2dbc;
    private final SingletonSupplier<TableInitializer> lockTableInitializer =
            SingletonSupplier.of(() -> initializer(Table.LOCK, named()));
    private volatile boolean keepsLocks;

    DataSources(CoordinationProperties properties, Environment environment, ListableBeanFactory beans) {
        this.jdbc = properties.jdbc();
        this.application = Objects.requireNonNullElseGet(
                jdbc.application(), () -> environment.getProperty("spring.application.name", ""));
        this.beans = beans;
        this.besideR2dbc = SingletonSupplier.of(() -> R2dbcDatabase.dataSource(beans, environment));
    }

    /** The one that the property names, or the only one. An application without any has R2DBC, and gets one that is no bean. */
    DataSource named() {
        if (jdbc.dataSource() == null
                && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class).length == 0) {
            return besideR2dbc.obtain();
        }
        return NamedBean.of(DataSource.class, PROPERTY, jdbc.dataSource(), beans);
    }

    /** Whether the named one is there beside the application's own. */
    boolean isSetAsideForLocks() {
        return own() != null;
    }

    LockTable lockTable() {
        return new LockTable(jdbc.lockTable(), application);
    }

    /** Creates a table. If the database cannot keep the locks of this application, it refuses before that. */
    TableInitializer initializer(Table table, DataSource dataSource) {
        return new TableInitializer(table, jdbc, dataSource, () -> {
            if (beans.containsBeanDefinition("coordinationJdbcLeaseStore")) {
                requireLocks();
            }
        });
    }

    TableInitializer lockTableInitializer() {
        return lockTableInitializer.obtain();
    }

    /** Creates the table of locks, unless a bean has done so. */
    void createLocks() {
        if (!beans.containsBean(LOCK_TABLE_BEAN)) {
            run(lockTableInitializer(), jdbc.lockTable());
        }
    }

    private void requireLocks() {
        if (keepsLocks) {
            return;
        }
        try (Connection connection = named().getConnection()) {
            JdbcLeaseStore.checkDatabase(connection);
            keepsLocks = true;
        } catch (IllegalStateException unsupported) {
            throw new InvalidConfigurationPropertyValueException(
                    "coordination.store", "jdbc", String.valueOf(unsupported.getMessage()));
        } catch (SQLException silent) {
            throw new CannotGetJdbcConnectionException("The database of the locks does not answer", silent);
        }
    }

    /** The one in which the transactions of the application begin. */
    DataSource ofApplication() {
        DataSource own = own();
        return own == null ? named() : own;
    }

    /** All in which transactions may need the table. It is created where it is missing. */
    List<DataSource> ofTransactions(Table table) {
        DataSource own = own();
        if (own == null) {
            return List.of(named());
        }
        create(table, own);
        return List.of(named(), own);
    }

    /**
     * The application's own, so that states change in its transactions. But all instances have to find a state in the same place: if the named one has the table, from
     * the time when states were there, they stay there. An empty table does not take them from the application's own.
     */
    DataSource ofStates() {
        DataSource named = named();
        DataSource own = own();
        if (own == null || mayHaveStates(named) && !mayHaveStatesOnlyIn(own, named)) {
            return named;
        }
        create(Table.STATE, own);
        return mayHaveStates(own) ? own : named;
    }

    /**
     * {@return the database that has the table of shared states already; null if there is none} For applications whose locks are in Redis.
     *
     * @throws DataAccessException if a database does not answer
     */
    @Nullable
    DataSource withStates() {
        DataSource named = jdbc.dataSource() == null ? null : named();
        DataSource only = beans.getBeanProvider(DataSource.class).getIfUnique();
        return Stream.of(named, only)
                .filter(Objects::nonNull)
                .filter(this::hasStates)
                .findFirst()
                .orElse(null);
    }

    JdbcStateStore stateStore(DataSource dataSource) {
        return new JdbcStateStore(dataSource, new StateTable(jdbc.stateTable(), application));
    }

    /** Creates the table in the named one, if it is missing. */
    void createMailbox() {
        create(Table.MAILBOX, named());
    }

    /** The application's own, if that is another one than the named one. */
    private @Nullable DataSource own() {
        DataSource own = beans.getBeanProvider(DataSource.class).getIfUnique();
        return own == named() ? null : own;
    }

    /** The application may be allowed to create tables in the named database only, and may need none here. */
    private void create(Table table, DataSource own) {
        try {
            run(initializer(table, own), table.name(jdbc));
        } catch (InvalidConfigurationPropertyValueException unsupported) {
            throw unsupported;
        } catch (RuntimeException e) {
            if (table == Table.MAILBOX) {
                log.debug("The table of the mailbox could not be created. The mailbox warns when it is needed.", e);
                return;
            }
            log.warn(
                    "A table could not be created in the DataSource of the application, beside the one that coordination.jdbc.data-source"
                            + " names. The exception names its script. Run that if transactions there use the fencing guard, exactly-once messages"
                            + " or shared states.",
                    e);
        }
    }

    /** Creates the tables of durable operations. Returns whether they may still be missing, as the database did not answer. */
    boolean createJournal(String name) {
        TableInitializer initializer = new TableInitializer(Table.OPERATION, name, jdbc, ofApplication(), () -> {});
        run(initializer, name);
        return initializer.isLate();
    }

    /** Creates the table of scheduled jobs, beside that of the locks. */
    TableInitializer createJobs() {
        TableInitializer initializer = new TableInitializer(Table.JOB, jdbc, named(), () -> {});
        run(initializer, jdbc.jobTable());
        return initializer;
    }

    private void run(TableInitializer initializer, String table) {
        if (beans instanceof DefaultSingletonBeanRegistry registry) {
            // It is no bean, and may wait for the database until the application ends
            registry.registerDisposableBean("own " + table, initializer);
        }
        boolean unused = initializer.initializeDatabase();
    }

    /** True also if the database does not answer: a state that is looked for in the wrong place would begin anew. */
    private boolean mayHaveStates(DataSource dataSource) {
        try {
            return hasStates(dataSource);
        } catch (DataAccessException silent) {
            log.warn("The database that may have the table {} does not answer.", jdbc.stateTable(), silent);
            return true;
        }
    }

    private boolean mayHaveStatesOnlyIn(DataSource own, DataSource named) {
        boolean isNamedEmpty = false;
        try {
            isNamedEmpty = StateRows.in(named, jdbc.stateTable()) == StateRows.EMPTY_TABLE;
            return isNamedEmpty && StateRows.in(own, jdbc.stateTable()) == StateRows.PRESENT;
        } catch (DataAccessException silent) {
            log.debug("A database does not say whether it has shared states", silent);
            return isNamedEmpty;
        }
    }

    private boolean hasStates(DataSource dataSource) {
        return StateRows.in(dataSource, jdbc.stateTable()) != StateRows.NO_TABLE;
    }

    /**
     * {@return whether the named one may be PostgreSQL: by its address, or else by a connection; true if the database does not answer}
     *
     * @throws InvalidConfigurationPropertyValueException if the data source gives no connection to this thread, which has no tenant and no user
     */
    boolean mayBePostgres() {
        DataSource dataSource = named();
        Optional<Boolean> byAddress = PoolAddress.isPostgres(dataSource);
        if (byAddress.isPresent()) {
            return byAddress.get();
        }
        try (Connection connection = dataSource.getConnection()) {
            return "PostgreSQL".equals(connection.getMetaData().getDatabaseProductName());
        } catch (SQLException unavailable) {
            return true;
        } catch (RuntimeException refused) {
            throw new InvalidConfigurationPropertyValueException(
                    PROPERTY,
                    jdbc.dataSource(),
                    "This DataSource gives no connection at the start: " + refused.getMessage()
                            + ". If it chooses a database by tenant or user, name a DataSource with one database here: all instances"
                            + " share its locks.");
        }
    }
}
