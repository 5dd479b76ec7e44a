package io.coordination.jdbc;

import io.coordination.jdbc.ConnectionPool.Purpose;
import io.coordination.jdbc.ConnectionPool.Work;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.AbstractDataSource;

/**
 * Connections for locks that do not come from the pool of the application, which may be full. They are opened with that pool's settings, read anew each time. {@link JdbcLeaseStore},
 * {@link JdbcRegistry}, {@link TableMailbox} and {@link PostgresWakeUps} share three of them. {@link #getConnection()} opens a further one, to listen on.
 *
 * <p>Before the first use, it checks that such a connection leads to the same table as one of the pool. If it does not, or cannot be opened, the pool is used, and the log warns once.
 * That is tried again each minute.
 *
 * <p>Threads: any.
 */
public final class DedicatedConnections extends AbstractDataSource implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);
    private static final long RETRY_AFTER = TimeUnit.MINUTES.toNanos(1);
    private static final int CHECK_TIMEOUT_MILLIS = 10_000;

    /** Where the statements of a connection go. */
    private record Destination(
            String url, @Nullable String catalog, @Nullable String schema, boolean hasTable) {}

    private final DataSource application;
    private final String table;
    private final Function<Dialect, @Nullable String> setUp;
    private final Consumer<String> usesPool;
    private final ConnectionPool pool = new ConnectionPool(this::open, IDLE_TIMEOUT);
    private final ReentrantLock checking = new ReentrantLock();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile boolean isUsable;
    private volatile long checkAt = System.nanoTime();

    /** Opens nothing yet. */
    public DedicatedConnections(DataSource application, LockTable table) {
        this(
                application,
                table.name(),
                dialect -> null,
                reason -> log.warn(
                        "Locks cannot open connections of their own, and use the pool of the application: {}. While that pool is exhausted, no lock is granted"
                                + " or renewed. Give the locks a DataSource of their own, and name it in coordination.jdbc.data-source.",
                        reason));
    }

    private DedicatedConnections(
            DataSource application,
            String table,
            Function<Dialect, @Nullable String> setUp,
            Consumer<String> usesPool) {
        this.application = KnownDataSources.outsideOfTransactions(application);
        this.table = table;
        this.setUp = setUp;
        this.usesPool = usesPool;
    }

    /** Connections for durable topics, whose work a full pool only delays. */
    static DedicatedConnections forMessages(DataSource application, OutboxTable table) {
        return new DedicatedConnections(
                application,
                table.name(),
                Dialect::idleTransactionTimeout,
                reason -> log.info(
                        "Durable topics cannot open connections of their own, and use the pool of the application: {}.",
                        reason));
    }

    /** Connections for the journal of durable operations. */
    static DedicatedConnections forOperations(DataSource application, JournalTable table) {
        return new DedicatedConnections(
                application,
                table.name(),
                Dialect::idleTransactionTimeout,
                reason -> log.warn(
                        "Durable operations cannot open connections of their own, and use the pool of the application: {}. While that pool is"
                                + " exhausted, none begins. Make the pool larger than the number of concurrent transactions.",
                        reason));
    }

    /** Opens a connection that the caller may keep. If that is impossible, it comes from the application's pool. */
    @Override
    public Connection getConnection() throws SQLException {
        return isUsable() ? open() : application.getConnection();
    }

    @Override
    public Connection getConnection(String username, String password) throws SQLException {
        return application.getConnection(username, password);
    }

    /** Closes the shared connections. */
    @Override
    public void close() {
        pool.close();
    }

    DataSource application() {
        return application;
    }

    /** Runs work on one of the shared connections; returns empty if the database refuses it, and the application's pool has to be used. */
    <T> Optional<T> use(Purpose purpose, Duration timeout, Work<T> work) throws SQLException {
        try {
            return Optional.of(pool.use(purpose, timeout, work));
        } catch (SQLException failure) {
            if (!SqlErrors.isRefusedLogin(failure)) {
                throw failure;
            }
            fallBack("the database refuses a further connection: " + failure.getMessage());
            return Optional.empty();
        }
    }

    private Connection open() throws SQLException {
        try {
            ConnectionRecipe recipe = KnownDataSources.recipe(application);
            if (recipe == null) {
                throw new SQLException(
                        "the settings of a " + application.getClass().getName() + " are unknown");
            }
            return recipe.open(setUp);
        } catch (SQLException failure) {
            throw failure;
        } catch (Exception | LinkageError unreadable) {
            throw new SQLException("its settings cannot be used: " + unreadable, unreadable);
        }
    }

    /** Whether {@link #use} may be called. It waits for the application's pool when a check is due. */
    boolean isUsable() throws SQLException {
        if (!isUsable && System.nanoTime() - checkAt >= 0) {
            checking.lock();
            try {
                if (!isUsable && System.nanoTime() - checkAt >= 0) {
                    check();
                }
            } finally {
                checking.unlock();
            }
        }
        return isUsable;
    }

    /** Throws if the pool has no connection either: then the database is down, and the next call checks again. */
    private void check() throws SQLException {
        Destination expected;
        try (Connection pooled = application.getConnection()) {
            expected = destination(pooled);
        }
        try (Connection own = open()) {
            isUsable = destination(own).equals(expected);
        } catch (SQLException failure) {
            fallBack(String.valueOf(failure.getMessage()));
            return;
        }
        if (!isUsable) {
            fallBack(
                    "a connection with the settings of the pool leads to another database or schema, or has other rights");
        }
    }

    private void fallBack(String reason) {
        checkAt = System.nanoTime() + RETRY_AFTER;
        isUsable = false;
        if (hasWarned.compareAndSet(false, true)) {
            usesPool.accept(reason);
        }
    }

    private Destination destination(Connection connection) throws SQLException {
        int usualTimeout = NetworkTimeout.set(connection, CHECK_TIMEOUT_MILLIS);
        try {
            // The parameters of a URL may show our timeouts
            String url = String.valueOf(connection.getMetaData().getURL()).replaceFirst("\\?.*", "");
            return new Destination(url, connection.getCatalog(), connection.getSchema(), hasTable(connection));
        } finally {
            if (!connection.isClosed() && !connection.getAutoCommit()) {
                connection.rollback();
            }
            NetworkTimeout.restore(connection, usualTimeout);
        }
    }

    private boolean hasTable(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute("select id from " + table + " where id = ''");
        } catch (SQLException failure) {
            if (connection.isClosed()) {
                throw failure;
            }
            return false;
        }
    }
}
