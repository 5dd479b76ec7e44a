package io.coordination.spring.autoconfigure.internal.store;

import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.InboxTable;
import io.coordination.jdbc.JdbcDurableStore;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.JobTable;
import io.coordination.jdbc.JournalTable;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.MailboxTable;
import io.coordination.jdbc.NetworkTimeout;
import io.coordination.jdbc.OutboxTable;
import io.coordination.jdbc.StateTable;
import io.coordination.jdbc.TableScript;
import io.coordination.jdbc.internal.schema.TableChange;
import io.coordination.jdbc.internal.schema.TableUpgrade;
import io.coordination.runtime.Workers;
import io.coordination.spring.autoconfigure.CoordinationProperties.Jdbc;
import io.coordination.spring.autoconfigure.CoordinationProperties.SchemaInitialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.sql.init.AbstractScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.datasource.init.UncategorizedScriptException;

/**
 * Creates a coordination table, and makes the changes of later releases to it. If the database is unavailable, the
 * application starts without the table, and the table is created as soon as the database responds.
 */
public final class TableInitializer extends AbstractScriptDatabaseInitializer implements DisposableBean {

    private static final Logger log = LoggerFactory.getLogger(TableInitializer.class);

    /**
     * If several instances create the table concurrently, only one succeeds. The others find the table on their next
     * attempt.
     */
    private static final int MAX_ATTEMPTS = 5;

    private static final long RETRY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Table table;
    private final String name;
    private final DataSource dataSource;
    private final Runnable precondition;
    private final List<TableChange> changes;
    private final boolean isRequired;
    private volatile boolean isDeferred;
    private volatile boolean isPending;
    private volatile boolean isClosed;

    /** A coordination table, with the class path script that creates it and its name in that script. */
    public enum Table {
        LOCK(LockTable.SCRIPT, LockTable.DEFAULT_NAME, Jdbc::lockTable),
        FENCE(FenceTable.SCRIPT, FenceTable.DEFAULT_NAME, Jdbc::fenceTable),
        INBOX(InboxTable.SCRIPT, InboxTable.DEFAULT_NAME, Jdbc::inboxTable),
        STATE(StateTable.SCRIPT, StateTable.DEFAULT_NAME, Jdbc::stateTable),
        MAILBOX(MailboxTable.SCRIPT, MailboxTable.DEFAULT_NAME, Jdbc::mailboxTable),
        OUTBOX(OutboxTable.SCRIPT, OutboxTable.DEFAULT_NAME, Jdbc::outboxTable),
        /** Several optional tables whose names start with the name of the outbox table. */
        DURABLE(JdbcDurableStore.SCRIPT, OutboxTable.DEFAULT_NAME, Jdbc::outboxTable),
        /** Several tables, which are created when the first durable operation is registered. */
        OPERATION(JournalTable.SCRIPT, JournalTable.DEFAULT_NAME, jdbc -> JournalTable.DEFAULT_NAME),

        /** An optional table that is created for the first scheduled job. */
        JOB(JobTable.SCRIPT, JobTable.DEFAULT_NAME, Jdbc::jobTable);

        private final String script;
        private final String nameInScript;
        private final Function<Jdbc, String> nameProperty;

        Table(String script, String nameInScript, Function<Jdbc, String> nameProperty) {
            this.script = script;
            this.nameInScript = nameInScript;
            this.nameProperty = nameProperty;
        }

        /** Returns the configured table name. */
        String name(Jdbc jdbc) {
            return nameProperty.apply(jdbc);
        }
    }

    /**
     * @param precondition runs before the table is created, and throws an exception if the table must not be created
     */
    public TableInitializer(Table table, Jdbc jdbc, DataSource dataSource, Runnable precondition) {
        this(table, table.name(jdbc), jdbc, dataSource, precondition, TableChange.ALL);
    }

    /** @param changes the changes to all tables */
    public TableInitializer(
            Table table,
            String name,
            Jdbc jdbc,
            DataSource dataSource,
            Runnable precondition,
            List<TableChange> changes) {
        super(settings(table.script, jdbc.initializeSchema()));
        this.dataSource = dataSource;
        this.precondition = precondition;
        this.changes = changes;
        this.isRequired = jdbc.initializeSchema() == SchemaInitialization.ALWAYS;
        this.table = table;
        this.name = name;
    }

    public DataSource dataSource() {
        return dataSource;
    }

    /** {@return whether the table may still be missing because the database was unavailable} */
    public boolean isDeferred() {
        return isDeferred;
    }

    /** {@return whether the creation of the table is still waiting for the database to respond} */
    public boolean isPending() {
        return isPending;
    }

    /** Checks the URL if possible, which avoids opening a connection for each table. */
    @Override
    public boolean isEmbeddedDatabase() {
        SimpleDriverDataSource settings = PoolAddress.readConnectionSettings(dataSource);
        return settings == null || settings.getDriver() == null
                ? PoolAddress.isEmbeddedByConnection(dataSource)
                : PoolAddress.isEmbedded(settings);
    }

    @Override
    protected void runScripts(Scripts scripts) {
        ResourceDatabasePopulator populator = new ResourceDatabasePopulator();
        scripts.forEach(script -> populator.addScript(new ByteArrayResource(
                applyTableName(read(script)).getBytes(StandardCharsets.UTF_8), script.getDescription())));
        populator.setSqlScriptEncoding(StandardCharsets.UTF_8.name());
        // Preserve block comments, which Spring would strip, because MySQL and MariaDB read settings from them
        populator.setBlockCommentStartDelimiter("/*-");
        try {
            create(populator);
        } catch (DataAccessException failure) {
            if (!isConnectionFailure(failure)) {
                handleCreationFailure(failure);
                return;
            }
            isDeferred = true;
            isPending = true;
            log.info("The database is not responding. The table {} will be created as soon as it does.", name);
            Workers.onDemand("coordination-tables").execute(() -> {
                createWhenAvailable(populator);
                isPending = false;
            });
        }
    }

    /**
     * Fails the startup or continues without the table. An application that only has the starter on its class path must
     * be able to start on any embedded database.
     */
    private void handleCreationFailure(DataAccessException failure) {
        if (table == Table.DURABLE || table == Table.JOB) {
            log.debug("The optional tables of {} could not be created", table.script, failure);
            return;
        }
        String advice = describeHowToCreate();
        try (Connection connection = dataSource.getConnection()) {
            JdbcLeaseStore.checkDatabase(connection);
        } catch (IllegalStateException unsupported) {
            String reason = "The script for the table " + name
                    + " supports PostgreSQL, MariaDB, MySQL and H2, and fails on this database."
                    + " The table is required only by the features that use it." + advice;
            if (isRequired) {
                throw new InvalidConfigurationPropertyValueException(
                        "coordination.jdbc.initialize-schema", "always", reason);
            }
            log.info(reason);
            return;
        } catch (SQLException connectionFailure) {
            failure.addSuppressed(connectionFailure);
        }
        throw new UncategorizedScriptException(
                "The table " + name + " could not be created." + advice
                        + " Then set coordination.jdbc.initialize-schema=never.",
                failure);
    }

    private String describeHowToCreate() {
        try (Connection connection = dataSource.getConnection()) {
            return " " + new TableScript(connection, name, table.nameInScript).creationInstructions();
        } catch (SQLException connectionFailure) {
            log.debug("Could not determine which script the database needs", connectionFailure);
            return "";
        }
    }

    private void create(ResourceDatabasePopulator scripts) {
        precondition.run();
        for (int attempt = 1; ; attempt++) {
            try {
                executeScripts(scripts);
                return;
            } catch (DataAccessException failure) {
                if (attempt == MAX_ATTEMPTS || isConnectionFailure(failure)) {
                    throw failure;
                }
            }
        }
    }

    private void executeScripts(ResourceDatabasePopulator scripts) {
        try (Connection connection = dataSource.getConnection()) {
            Object unused = NetworkTimeout.runWithTimeout(connection, () -> {
                scripts.execute(new SingleConnectionDataSource(connection, true));
                new TableUpgrade(ownChanges(), this::applyTableName).run(connection);
                return scripts;
            });
        } catch (SQLException connectionFailure) {
            throw new CannotGetJdbcConnectionException(
                    "Could not obtain a connection to create the table " + name, connectionFailure);
        }
    }

    private void createWhenAvailable(ResourceDatabasePopulator scripts) {
        while (!isClosed) {
            LockSupport.parkNanos(RETRY_DELAY_NANOS);
            try {
                create(scripts);
                return;
            } catch (DataAccessException | InvalidConfigurationPropertyValueException failure) {
                if (!isClosed && !isConnectionFailure(failure)) {
                    log.error("The table {} could not be created.{}", name, describeHowToCreate(), failure);
                    return;
                }
            }
        }
    }

    /** Whether a connection could not be obtained or was lost. */
    public static boolean isConnectionFailure(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql
                    && (sql instanceof SQLTransientConnectionException
                            || sql instanceof SQLNonTransientConnectionException
                            || sql.getSQLState() != null && sql.getSQLState().startsWith("08"))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void destroy() {
        isClosed = true;
    }

    /** Returns the changes to the tables that the script creates. */
    private List<TableChange> ownChanges() {
        String script = read(new ClassPathResource(table.script, TableInitializer.class.getClassLoader()));
        return changes.stream()
                .filter(change -> script.contains("create table if not exists " + change.table() + " ("))
                .toList();
    }

    private String applyTableName(String text) {
        return text.replace(table.nameInScript, name);
    }

    private static String read(Resource script) {
        try {
            return script.getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("The script " + script + " could not be read.", e);
        }
    }

    private static DatabaseInitializationSettings settings(String script, SchemaInitialization mode) {
        DatabaseInitializationSettings settings = new DatabaseInitializationSettings();
        settings.setSchemaLocations(List.of("classpath:" + script));
        settings.setMode(DatabaseInitializationMode.valueOf(mode.name()));
        return settings;
    }
}
