package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.jdbc.internal.connection.ConnectionPool;
import io.coordination.jdbc.internal.connection.ConnectionPool.Purpose;
import io.coordination.jdbc.internal.connection.ConnectionPool.Work;
import io.coordination.jdbc.internal.connection.ConnectionSettings;
import io.coordination.jdbc.internal.connection.KnownDataSources;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.SqlErrors;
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
 * Connections for locks that bypass the application's pool, which may be exhausted. They are opened with that pool's
 * settings, which are re-read each time. {@link JdbcLeaseStore}, {@link JdbcRegistry}, {@link TableMailbox} and
 * {@link PostgresWakeUps} share three connections. {@link #getConnection()} opens an additional connection for
 * listening.
 *
 * <p>Before first use, this class verifies that a dedicated connection reaches the same table as a pooled one. If it
 * does not, or cannot be opened, the application's pool is used and a warning is logged once. The check is repeated
 * every minute.
 *
 * <p>This class is thread-safe.
 *
 * @hidden
 */
@Internal
public final class DedicatedConnections extends AbstractDataSource implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);
    private static final long CHECK_INTERVAL = TimeUnit.MINUTES.toNanos(1);
    private static final int CHECK_TIMEOUT_MILLIS = 10_000;

    /** The database and schema that a connection points to. */
    private record Destination(
            String url, @Nullable String catalog, @Nullable String schema, boolean hasTable) {}

    private final DataSource applicationDataSource;
    private final String table;
    private final Function<Dialect, @Nullable String> setupSqlProvider;
    private final Consumer<String> onFallback;
    private final ConnectionPool pool = new ConnectionPool(this::open, IDLE_TIMEOUT);
    private final ReentrantLock checkLock = new ReentrantLock();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile boolean isUsable;
    private volatile long nextCheckAt = System.nanoTime();

    /** Creates an instance without opening any connections. */
    public DedicatedConnections(DataSource applicationDataSource, LockTable table) {
        this(
                applicationDataSource,
                table.name(),
                dialect -> null,
                reason -> log.warn(
                        "Locks cannot open dedicated connections and use the application's pool"
                                + " instead: {}. While that pool is exhausted, no lock is granted or renewed."
                                + " Define a separate DataSource for locks and set its name in"
                                + " coordination.jdbc.data-source.",
                        reason));
    }

    private DedicatedConnections(
            DataSource applicationDataSource,
            String table,
            Function<Dialect, @Nullable String> setupSqlProvider,
            Consumer<String> onFallback) {
        this.applicationDataSource = KnownDataSources.unwrapTransactionAwareProxy(applicationDataSource);
        this.table = table;
        this.setupSqlProvider = setupSqlProvider;
        this.onFallback = onFallback;
    }

    /**
     * Creates dedicated connections for durable topics. A fallback is logged only at info level, because an exhausted
     * pool merely delays messages.
     */
    static DedicatedConnections forMessages(DataSource applicationDataSource, OutboxTable table) {
        return new DedicatedConnections(
                applicationDataSource,
                table.name(),
                Dialect::idleTransactionTimeout,
                reason -> log.info(
                        "Durable topics cannot open dedicated connections and use the application's"
                                + " pool instead: {}.",
                        reason));
    }

    /** Creates connections for the journal of durable operations. */
    static DedicatedConnections forOperations(DataSource applicationDataSource, JournalTable table) {
        return new DedicatedConnections(
                applicationDataSource,
                table.name(),
                Dialect::idleTransactionTimeout,
                reason -> log.warn(
                        "Durable operations cannot open dedicated connections and use the"
                                + " application's pool instead: {}. While that pool is exhausted, no durable"
                                + " operation can start. Make the pool larger than the number of concurrent"
                                + " transactions.",
                        reason));
    }

    /** Creates connections for fenced locks, which work without them at the cost of a round trip. */
    public static DedicatedConnections forFences(DataSource applicationDataSource, FenceTable table) {
        return new DedicatedConnections(
                applicationDataSource,
                table.name(),
                dialect -> null,
                reason -> log.debug("Fenced locks cannot open a dedicated connection: {}.", reason));
    }

    /**
     * Opens a connection that the caller may keep. Falls back to the application's pool if no dedicated connection can
     * be opened.
     */
    @Override
    public Connection getConnection() throws SQLException {
        return isUsable() ? open() : applicationDataSource.getConnection();
    }

    @Override
    public Connection getConnection(String username, String password) throws SQLException {
        return applicationDataSource.getConnection(username, password);
    }

    /** Closes the shared connections. */
    @Override
    public void close() {
        pool.close();
    }

    public DataSource applicationDataSource() {
        return applicationDataSource;
    }

    /**
     * Runs work on one of the shared connections. Returns empty if the database refuses the connection, in which case
     * the application's pool must be used.
     */
    public <T> Optional<T> execute(Purpose purpose, Duration timeout, Work<T> work) throws SQLException {
        try {
            return Optional.of(pool.execute(purpose, timeout, work));
        } catch (SQLException failure) {
            if (!SqlErrors.isLoginRefused(failure)) {
                throw failure;
            }
            fallBack("the database refused an additional connection: " + failure.getMessage());
            return Optional.empty();
        }
    }

    private Connection open() throws SQLException {
        try {
            ConnectionSettings settings = KnownDataSources.readSettings(applicationDataSource);
            if (settings == null) {
                throw new SQLException(
                        "the settings of a " + applicationDataSource.getClass().getName() + " are unknown");
            }
            return settings.open(setupSqlProvider);
        } catch (SQLException failure) {
            throw failure;
        } catch (Exception | LinkageError failure) {
            throw new SQLException("the pool's settings cannot be used: " + failure, failure);
        }
    }

    /** Whether {@link #execute} may be called. Blocks on the application's pool when a check is due. */
    public boolean isUsable() throws SQLException {
        if (!isUsable && System.nanoTime() - nextCheckAt >= 0) {
            checkLock.lock();
            try {
                if (!isUsable && System.nanoTime() - nextCheckAt >= 0) {
                    verifyDestination();
                }
            } finally {
                checkLock.unlock();
            }
        }
        return isUsable;
    }

    /**
     * Verifies that a dedicated connection reaches the same table as a pooled one. Throws if the application's pool
     * cannot provide a connection. In that case the database is down, and the next call checks again.
     */
    private void verifyDestination() throws SQLException {
        Destination expected;
        try (Connection pooled = applicationDataSource.getConnection()) {
            expected = readDestination(pooled);
        }
        try (Connection dedicated = open()) {
            isUsable = readDestination(dedicated).equals(expected);
        } catch (SQLException failure) {
            fallBack(String.valueOf(failure.getMessage()));
            return;
        }
        if (!isUsable) {
            fallBack("a connection opened with the pool's settings points to a different database or"
                    + " schema, or has different privileges");
        }
    }

    /**
     * Like the check in {@link #isUsable}, with a connection that the caller has borrowed already, so it works while
     * the pool is exhausted. A difference proves nothing, because the caller may have chosen a tenant.
     */
    public void verifyAgainst(Connection borrowed) {
        try (Connection dedicated = open()) {
            Destination expected = new Destination(urlOf(borrowed), borrowed.getCatalog(), borrowed.getSchema(), true);
            if (readDestination(dedicated).equals(expected)) {
                isUsable = true;
            }
        } catch (SQLException failure) {
            log.debug("Could not compare a dedicated connection with one of the pool", failure);
        }
    }

    /** Strips the parameters, which may include the starter's timeouts. */
    public static String urlOf(Connection connection) throws SQLException {
        String url = String.valueOf(connection.getMetaData().getURL());
        return url.contains("?") ? url.substring(0, url.indexOf('?')) : url;
    }

    private void fallBack(String reason) {
        nextCheckAt = System.nanoTime() + CHECK_INTERVAL;
        isUsable = false;
        if (hasWarned.compareAndSet(false, true)) {
            onFallback.accept(reason);
        }
    }

    private Destination readDestination(Connection connection) throws SQLException {
        int previousTimeout = NetworkTimeout.setTimeout(connection, CHECK_TIMEOUT_MILLIS);
        try {
            return new Destination(
                    urlOf(connection), connection.getCatalog(), connection.getSchema(), hasTable(connection));
        } finally {
            if (!connection.isClosed() && !connection.getAutoCommit()) {
                connection.rollback();
            }
            NetworkTimeout.restore(connection, previousTimeout);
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
