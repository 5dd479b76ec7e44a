package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.TableScript;
import io.coordination.jdbc.internal.connection.Connections;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Timeouts;
import io.coordination.jdbc.internal.dialect.DatabaseProduct;
import io.coordination.jdbc.internal.dialect.SetupException;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.runtime.SerialTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.datasource.init.UncategorizedScriptException;

/**
 * Creates and checks the tables of one data source at startup. If the database does not respond, the application starts without them. That is found out once for all tables, and they are created as soon as it responds. Thread-safe.
 */
public final class TableInitializer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(TableInitializer.class);

    /** If several instances create a table concurrently, only one succeeds. The others find it on their next attempt. */
    private static final int MAX_ATTEMPTS = 5;

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** The property that the error about an unsupported database names. */
    public static final String PROPERTY = "coordination.jdbc.initialize-schema";

    private final Database database;
    private final Runnable precondition;
    private final List<TableChange> changes;
    private final SerialTask retry =
            SerialTask.standalone("The creation of tables", "coordination-tables", this::retry);

    // Guarded by this object
    private final Set<TableSet> pending = new LinkedHashSet<>();
    private @Nullable Throwable outage;

    /** @param precondition runs before a table is created, and throws an exception if no table must be created */
    public TableInitializer(Connections connections, Runnable precondition, List<TableChange> changes) {
        this.database = new Database(connections, Timeouts.DEFAULT_TIMEOUT, Database.Explainer.NONE);
        this.precondition = precondition;
        this.changes = changes;
    }

    public Database database() {
        return database;
    }

    /**
     * Creates the tables that are missing, and makes the changes of later releases to them.
     *
     * @throws InvalidConfigurationPropertyValueException if the script fails on an unsupported database
     * @throws DataAccessException if it fails for another reason, except for the mailbox, without which direct links work
     */
    public void create(TableSet tables) {
        if (deferDuringOutage(tables)) {
            return;
        }
        try {
            runScript(tables);
        } catch (DataAccessException failure) {
            if (SqlErrors.isConnectionFailure(failure)) {
                onOutage(failure);
                create(tables);
            } else if (tables.feature() == Feature.MAILBOX) {
                log.debug("The table of the mailbox could not be created", failure);
            } else {
                throw explain(tables, failure);
            }
        }
    }

    private boolean deferDuringOutage(TableSet tables) {
        synchronized (this) {
            if (outage == null) {
                return false;
            }
            pending.add(tables);
        }
        log.info("The database is not responding. The table {} will be created as soon as it does.", tables.name());
        return true;
    }

    /**
     * Runs the check of a feature, unless the database is known not to respond.
     *
     * @param check throws an {@link IllegalStateException} if the tables cannot be used
     * @return the failure if the database does not respond
     * @throws InvalidConfigurationPropertyValueException if the tables cannot be used
     */
    public Optional<Throwable> require(TableSet tables, SqlCheck check) {
        Throwable failure = outage();
        try {
            if (failure == null) {
                check.run();
            }
        } catch (IllegalStateException unusable) {
            throw new SetupException(tables.feature().property, tables.name(), String.valueOf(unusable.getMessage()));
        } catch (SQLException | DataAccessException unavailable) {
            if (SqlErrors.isRejected(unavailable)) {
                throw new SetupException(
                        tables.feature().property,
                        tables.name(),
                        "The database rejects a statement on this table: " + SqlErrors.sqlCause(unavailable));
            }
            failure = unavailable;
            onFailure(unavailable);
        }
        return Optional.ofNullable(failure);
    }

    /** The check of a feature's tables. */
    @FunctionalInterface
    public interface SqlCheck {
        void run() throws SQLException;
    }

    /** Records a failure of another call at startup, so that further steps do not wait for the database again. */
    public void onFailure(Throwable failure) {
        if (SqlErrors.isConnectionFailure(failure)) {
            onOutage(failure);
        }
    }

    private void onOutage(Throwable failure) {
        synchronized (this) {
            outage = failure;
        }
        retry.requestAfter(RETRY_DELAY);
    }

    /** Returns the latest failure if the database has not responded since the startup began, and otherwise null. */
    public synchronized @Nullable Throwable outage() {
        return outage;
    }

    /** Whether the creation of these tables is waiting for the database. */
    private synchronized boolean isPending(TableSet tables) {
        return pending.contains(tables);
    }

    /** Fails like an unreachable database while these tables are pending, so that they are not taken for missing. */
    public void requireCreated(TableSet tables) {
        if (isPending(tables)) {
            throw new CannotGetJdbcConnectionException(
                    "The table " + tables.name() + " will be created as soon as the database responds.",
                    SqlErrors.sqlCause(outage()));
        }
    }

    private void retry() {
        try {
            database.run(jdbc -> {});
            for (TableSet tables = nextPending(); tables != null && !retry.isStopped(); tables = nextPending()) {
                createPending(tables);
                synchronized (this) {
                    pending.remove(tables);
                }
            }
        } catch (RuntimeException failure) {
            onOutage(failure);
        }
    }

    /** Ends the outage if no tables are left. */
    private synchronized @Nullable TableSet nextPending() {
        if (pending.isEmpty()) {
            outage = null;
            return null;
        }
        return pending.iterator().next();
    }

    private void createPending(TableSet tables) {
        try {
            runScript(tables);
        } catch (DataAccessException | InvalidConfigurationPropertyValueException failure) {
            if (SqlErrors.isConnectionFailure(failure) || retry.isStopped()) {
                throw failure;
            }
            log.error("The table {} could not be created. {}", tables.name(), describeHowToCreate(tables), failure);
        }
    }

    private void runScript(TableSet tables) {
        precondition.run();
        Feature feature = tables.feature();
        String script = read(feature.script);

        List<TableChange> ownChanges = changes.stream()
                .filter(change -> script.contains(change.creation()))
                .toList();
        TableUpgrade upgrade = new TableUpgrade(ownChanges, tables);

        for (int attempt = 1; ; attempt++) {
            try {
                database.run(jdbc -> {
                    String complete = jdbc.catalog().isPresent() ? TableChange.addAll(ownChanges, script) : script;
                    toPopulator(tables.rename(complete), feature.script).populate(jdbc.connection());
                    upgrade.run(jdbc.connection());
                });
                return;
            } catch (DataAccessException failure) {
                if (attempt == MAX_ATTEMPTS || SqlErrors.isConnectionFailure(failure)) {
                    throw failure;
                }
            }
        }
    }

    private static ResourceDatabasePopulator toPopulator(String script, String path) {
        ResourceDatabasePopulator populator = new ResourceDatabasePopulator(
                new ByteArrayResource(script.getBytes(StandardCharsets.UTF_8), "class path resource [" + path + "]"));
        populator.setSqlScriptEncoding(StandardCharsets.UTF_8.name());
        // Preserve block comments, which Spring would strip, because MySQL and MariaDB read settings from them
        populator.setBlockCommentStartDelimiter("/*-");
        return populator;
    }

    private RuntimeException explain(TableSet tables, DataAccessException failure) {
        try {
            database.run(jdbc -> jdbc.dialect().requireLockSupport(jdbc));
        } catch (IllegalStateException unsupported) {
            return new SetupException(
                    PROPERTY,
                    "always",
                    "The script for the table " + tables.name() + " needs " + DatabaseProduct.NAMES
                            + ", and fails on this database. The table is required only by the features that use it. "
                            + describeHowToCreate(tables));
        } catch (DataAccessException connectionFailure) {
            failure.addSuppressed(connectionFailure);
        }
        return new UncategorizedScriptException(
                "The table " + tables.name() + " could not be created. " + describeHowToCreate(tables)
                        + " Then set coordination.jdbc.initialize-schema=never.",
                failure);
    }

    private String describeHowToCreate(TableSet tables) {
        try {
            return database.call(jdbc -> new TableScript(jdbc.connection(), tables.name(), tables.feature().defaultName)
                    .creationInstructions());
        } catch (DataAccessException connectionFailure) {
            log.debug("Could not determine which script the database needs", connectionFailure);
            return "";
        }
    }

    private static String read(String script) {
        try {
            return new ClassPathResource(script, TableInitializer.class.getClassLoader())
                    .getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("The script " + script + " could not be read.", e);
        }
    }

    /** Continues the attempts that {@link #close} has ended. */
    public void resume() {
        if (retry.isStopped()) {
            retry.resume();
            if (outage() != null) {
                retry.request();
            }
        }
    }

    @Override
    public void close() {
        retry.cancel();
    }
}
