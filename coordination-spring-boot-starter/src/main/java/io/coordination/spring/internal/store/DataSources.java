package io.coordination.spring.internal.store;

import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.internal.connection.ConnectionGroup;
import io.coordination.jdbc.internal.connection.Connections;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.KnownDataSources;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.DatabaseProduct;
import io.coordination.jdbc.internal.dialect.SetupException;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableChange;
import io.coordination.jdbc.internal.schema.TableInitializer;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.transaction.PoolBypass;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.CoordinationProperties.Jdbc;
import io.coordination.spring.autoconfigure.CoordinationProperties.SchemaInitialization;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.properties.Setting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.util.function.SingletonSupplier;

/**
 * Selects the databases that hold the coordination tables. {@code coordination.jdbc.data-source} may name a separate data source for locks. The application's data and transactions then remain in its own data source.
 */
public final class DataSources implements FeatureRuntime, AutoCloseable {

    /** The maximum time to wait for a response from the database. */
    public static final Duration DATABASE_TIMEOUT = Duration.ofSeconds(5);

    public static final String LOCK_TABLE_BEAN = "coordinationLockTableInitializer";

    private static final String PROPERTY = "coordination.jdbc.data-source";
    private static final Logger log = LoggerFactory.getLogger(DataSources.class);

    public final Jdbc jdbc;

    /** The application that owns the rows in tables shared by several applications. */
    public final String application;

    public final ConnectionGroup ownConnections;

    private final Consumer<DataSource> requireName;
    private final String journalTable;
    private final boolean isStoreAutomatic;
    private final Map<DataSource, String> urls = new ConcurrentHashMap<>();
    private final ListableBeanFactory beans;
    private final SingletonSupplier<DataSource> r2dbcFallback;
    private final Map<DataSource, TableInitializer> initializers = new ConcurrentHashMap<>();
    private final Map<DataSource, Boolean> embedded = new ConcurrentHashMap<>();
    private volatile boolean lockSupportVerified;

    public DataSources(CoordinationProperties properties, Environment environment, ListableBeanFactory beans) {
        this.jdbc = properties.jdbc();
        this.requireName = dataSource -> MissingNameException.requireName(
                "its database", () -> !isPrivate(dataSource), properties.jdbc().application(), properties, environment);
        this.journalTable = properties.operations().durable().table();
        this.application = Objects.requireNonNullElseGet(
                jdbc.application(), () -> environment.getProperty("spring.application.name", ""));
        this.beans = beans;
        this.ownConnections = new ConnectionGroup(List.of(
                jdbc.lockTable(),
                jdbc.fenceTable(),
                jdbc.inboxTable(),
                jdbc.stateTable(),
                jdbc.outboxTable(),
                journalTable));
        this.isStoreAutomatic = new Setting("coordination.store", true, List.of("auto")).matches(environment);
        this.r2dbcFallback = SingletonSupplier.of(() -> R2dbcDatabase.createDataSource(beans, environment));
    }

    // ---- data sources

    /**
     * Returns the data source for locks: the bean named by {@code coordination.jdbc.data-source}, or else the unique data source. For an application that uses only R2DBC, returns a fallback that is not a bean.
     */
    public DataSource lockDataSource() {
        if (jdbc.dataSource() == null
                && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class).length == 0) {
            return r2dbcFallback.obtain();
        }
        return NamedBean.find(DataSource.class, PROPERTY, jdbc.dataSource(), beans);
    }

    /** Returns the data source on which the application's transactions run. */
    public DataSource forApplication() {
        return Objects.requireNonNullElseGet(applicationDataSource(), this::lockDataSource);
    }

    /** Returns the application's data source if it differs from the lock data source, otherwise null. */
    public @Nullable DataSource applicationDataSource() {
        DataSource dataSource = uniqueDataSource();
        return dataSource == lockDataSource() ? null : dataSource;
    }

    public @Nullable DataSource uniqueDataSource() {
        return beans.getBeanProvider(DataSource.class).getIfUnique();
    }

    /** Returns the data source for the constructor of a store, which then shares the connections beside its pool. */
    public DataSource shared(DataSource dataSource) {
        return ownConnections.of(dataSource).asDataSource();
    }

    /** Returns all data sources whose transactions may need the table, and creates the table where it is missing. */
    public List<DataSource> forTransactions(Feature feature) {
        DataSource applicationDataSource = applicationDataSource();
        if (applicationDataSource == null) {
            return List.of(shared(lockDataSource()));
        }
        tryCreateTables(feature, applicationDataSource);
        return List.of(shared(lockDataSource()), shared(applicationDataSource));
    }

    /**
     * {@return whether the lock database may have notifications, judging by its URL or else by a connection; true if it does not respond}
     *
     * @throws InvalidConfigurationPropertyValueException if the data source cannot provide a connection, for example because it routes by tenant or user and has no default
     */
    public boolean mayHaveNotifications() {
        DataSource dataSource = lockDataSource();
        Optional<DatabaseProduct> product = PoolAddress.readUrl(dataSource).flatMap(DatabaseProduct::ofUrl);
        if (product.isPresent() || initializer(dataSource).outage() != null) {
            return product.map(DatabaseProduct::hasNotifications).orElse(true);
        }
        try {
            return Database.of(dataSource, DATABASE_TIMEOUT, Database.Explainer.NONE)
                    .call(Session::product)
                    .filter(DatabaseProduct::hasNotifications)
                    .isPresent();
        } catch (DataAccessException unavailable) {
            initializer(dataSource).onFailure(unavailable);
            return true;
        } catch (RuntimeException failure) {
            throw new SetupException(
                    PROPERTY,
                    jdbc.dataSource(),
                    "This DataSource provides no connection at startup: " + failure.getMessage()
                            + ". If it selects a database by tenant or user, name a DataSource for a single"
                            + " database here, so that all instances share its locks.");
        }
    }

    /** Whether {@code auto} selects the store {@code local}, because the database is unsupported and in memory. */
    public boolean selectsLocalStore() {
        return isStoreAutomatic && DatabaseProduct.isUnsupportedInMemory(urlOf(lockDataSource()));
    }

    /** Warns if {@code auto} has chosen a database that other instances cannot see. */
    public void warnIfStoreIsPrivate() {
        String remedy =
                "If there are several instances, use a shared database, or Redis with coordination.store=redis. If there is only one, suppress this warning with coordination.store=";
        if (selectsLocalStore()) {
            log.warn(
                    "Coordination uses the store local and is limited to this JVM, because the application's database is in memory and is not {}. {}local.",
                    DatabaseProduct.NAMES,
                    remedy);
        } else if (isStoreAutomatic && DatabaseProduct.isPrivate(urlOf(lockDataSource()))) {
            log.warn(
                    "Coordination is limited to this JVM, because the application's H2 database is in memory or in a file. {}jdbc.",
                    remedy);
        }
    }

    private boolean isPrivate(DataSource dataSource) {
        String url = urlOf(dataSource);
        return DatabaseProduct.isPrivate(url)
                || DatabaseProduct.isUnsupportedInMemory(url)
                || (url.isEmpty() && isEmbedded(dataSource));
    }

    /** Returns an empty string if the URL is unknown. */
    private String urlOf(DataSource dataSource) {
        return urls.computeIfAbsent(
                dataSource, pool -> PoolAddress.readUrl(pool).orElse(""));
    }

    // ---- tables

    public LockTable lockTable() {
        return new LockTable(jdbc.lockTable(), application);
    }

    public TableSet tables(Feature feature) {
        return new TableSet(
                feature,
                switch (feature) {
                    case LOCK -> jdbc.lockTable();
                    case FENCE -> jdbc.fenceTable();
                    case INBOX -> jdbc.inboxTable();
                    case STATE -> jdbc.stateTable();
                    case MAILBOX -> jdbc.mailboxTable();
                    case OUTBOX, TOPICS, TIMER -> jdbc.outboxTable();
                    case OPERATION -> journalTable;
                    case JOB -> jdbc.jobTable();
                });
    }

    /** Its initializer creates no table if the application stores locks with JDBC, and their database does not support them. */
    public TableInitializer initializer(DataSource dataSource) {
        return initializers.computeIfAbsent(
                dataSource,
                key -> new TableInitializer(
                        connectionsForSetup(dataSource), this::requireLockSupport, TableChange.ALL));
    }

    /**
     * A feature that starts on demand may do so on the thread of any tenant, which must not decide where its tables are
     * created.
     */
    private Connections connectionsForSetup(DataSource dataSource) {
        return PoolBypass.ofStore(ownConnections.of(dataSource), jdbc.lockTable());
    }

    /** See {@link TableInitializer#requireCreated}. */
    public void requireCreated(Feature feature) {
        initializers.values().forEach(initializer -> initializer.requireCreated(tables(feature)));
    }

    public boolean mayCreateTables(DataSource dataSource) {
        SchemaInitialization mode = jdbc.initializeSchema();
        return mode == SchemaInitialization.ALWAYS || (mode == SchemaInitialization.EMBEDDED && isEmbedded(dataSource));
    }

    /** Prepares a feature for its use. Creates its tables if {@code initialize-schema} asks for that, and returns whether it does. */
    public boolean createTables(Feature feature, DataSource dataSource) {
        // Every application with a database has the table of fences, whether it uses it or not
        if (feature != Feature.FENCE) {
            requireName.accept(dataSource);
        }
        SchemaInitialization mode = jdbc.initializeSchema();
        if (!mayCreateTables(dataSource)) {
            return false;
        }
        try {
            initializer(dataSource).create(tables(feature));
        } catch (InvalidConfigurationPropertyValueException unsupported) {
            boolean isRequired =
                    mode == SchemaInitialization.ALWAYS && !DatabaseProduct.isUnsupportedInMemory(urlOf(dataSource));
            if (isRequired || !unsupported.getName().equals(TableInitializer.PROPERTY)) {
                throw unsupported;
            }
            // An application that only has the starter on its class path must start on any embedded database
            log.info(unsupported.getReason());
        }
        return true;
    }

    /** Whether the tables are created only when their feature is used, although the feature is always available. */
    boolean isCreatedOnUse(Feature feature) {
        return feature == Feature.STATE || feature == Feature.INBOX;
    }

    /**
     * Checks the tables. A database that does not respond passes, and so does a router, whose tenants may have the tables.
     *
     * @throws InvalidConfigurationPropertyValueException if they cannot be used
     */
    public void requireTables(Feature feature, DataSource dataSource) {
        if (!KnownDataSources.isRouted(dataSource)) {
            TableSet tables = tables(feature);
            Database database = new Database(
                    PoolBypass.ofStore(ownConnections.of(dataSource), tables.name()), DATABASE_TIMEOUT, tables);
            initializer(dataSource).require(tables, () -> tables.require(database, ""));
        }
    }

    /**
     * Creates tables, and only logs a failure: the application may be allowed to create tables only in the lock database, and may not need them in the given data source. */
    public void tryCreateTables(Feature feature, DataSource dataSource) {
        try {
            createTables(feature, dataSource);
        } catch (InvalidConfigurationPropertyValueException unsupported) {
            throw unsupported;
        } catch (RuntimeException e) {
            log.warn(
                    "A table could not be created in the application's DataSource, which differs from"
                            + " the one named by coordination.jdbc.data-source."
                            + " The exception names the schema script. Run that script if transactions on this"
                            + " DataSource use the fencing guard, exactly-once messages or shared states.",
                    e);
        }
    }

    public boolean isEmbedded(DataSource dataSource) {
        Boolean known = embedded.get(dataSource);
        if (known == null) {
            known = PoolAddress.isEmbedded(dataSource);
            embedded.put(dataSource, known);
        }
        return known;
    }

    private void requireLockSupport() {
        if (lockSupportVerified || !beans.containsBeanDefinition("coordinationJdbcLeaseStore") || selectsLocalStore()) {
            return;
        }
        try {
            initializer(lockDataSource())
                    .database()
                    .run(session -> session.dialect().requireLockSupport(session));
            lockSupportVerified = true;
        } catch (IllegalStateException unsupported) {
            throw new SetupException("coordination.store", "jdbc", String.valueOf(unsupported.getMessage()));
        }
    }

    /** Closes the connections of all features when the context stops, as a checkpoint requires. */
    @Override
    public void register(Lifecycles lifecycles) {
        lifecycles
                .add("OwnConnections", Phases.DATABASE)
                .ignoreTestPauses()
                .onEveryStart(() -> {
                    ownConnections.resume();
                    initializers.values().forEach(TableInitializer::resume);
                })
                .onPause(Lifecycles.immediately(() -> {
                    initializers.values().forEach(TableInitializer::close);
                    ownConnections.suspend();
                }));
    }

    @Override
    public void close() {
        initializers.values().forEach(TableInitializer::close);
        ownConnections.close();
    }
}
