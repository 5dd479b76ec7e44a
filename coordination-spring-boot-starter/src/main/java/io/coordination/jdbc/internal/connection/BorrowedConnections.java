package io.coordination.jdbc.internal.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.support.JdbcUtils;

/** Connections from a data source of the application. Each is returned with the settings that it had. */
public final class BorrowedConnections implements Connections {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** A wait for a pooled connection is reported as a bottleneck only above this threshold. */
    private static final long SLOW_WAIT_THRESHOLD = TimeUnit.MILLISECONDS.toNanos(100);

    private final DataSource dataSource;
    private final SqlCall<Connection> source;

    /** The time at which each thread started waiting for a connection. */
    private final Map<Thread, Long> waitingSince = new ConcurrentHashMap<>();

    private BorrowedConnections(DataSource dataSource, SqlCall<Connection> source) {
        this.dataSource = dataSource;
        this.source = source;
    }

    /** Returns connections that lead where those of the calling thread lead, which may be the database of a tenant. */
    public static BorrowedConnections ofCaller(DataSource dataSource) {
        DataSource target = KnownDataSources.unwrapTransactionAwareProxy(dataSource);
        return new BorrowedConnections(target, target::getConnection);
    }

    /** Returns connections that lead to the same database on every thread. */
    public static BorrowedConnections ofStore(DataSource dataSource) {
        DataSource target = KnownDataSources.unwrapTransactionAwareProxy(dataSource);
        if (KnownDataSources.isKnown(target)) {
            return ofCaller(target);
        }
        return new BorrowedConnections(target, () -> WithoutTenant.call(() -> connectNow(target)));
    }

    /** A lazy proxy would otherwise choose its database with the first statement. */
    private static Connection connectNow(DataSource dataSource) throws SQLException {
        Connection connection = dataSource.getConnection();
        try {
            connection.getMetaData();
            return connection;
        } catch (SQLException | RuntimeException failure) {
            JdbcUtils.closeConnection(connection);
            throw failure;
        }
    }

    @Override
    public <T> T execute(Purpose purpose, Duration timeout, ConnectionWork<T> work) throws SQLException {
        try (Connection connection = open()) {
            boolean wasAutoCommit = connection.getAutoCommit();
            int originalTimeout = Timeouts.setTimeout(connection, Math.toIntExact(timeout.toMillis()));
            try {
                if (!wasAutoCommit) {
                    connection.setAutoCommit(true);
                }
                return work.execute(connection);
            } finally {
                if (!wasAutoCommit) {
                    restoreManualCommit(connection);
                }
                Timeouts.restore(connection, originalTimeout);
            }
        }
    }

    Connection open() throws SQLException {
        waitingSince.put(Thread.currentThread(), System.nanoTime());
        try {
            return source.run();
        } finally {
            waitingSince.remove(Thread.currentThread());
        }
    }

    /** Returns a connection in auto-commit mode that the caller may keep, and must close. */
    public Connection open(Duration timeout) throws SQLException {
        Connection connection = open();
        try {
            Timeouts.setTimeout(connection, Math.toIntExact(timeout.toMillis()));
            connection.setAutoCommit(true);
            return connection;
        } catch (SQLException | RuntimeException failure) {
            JdbcUtils.closeConnection(connection);
            throw failure;
        }
    }

    @Override
    public @Nullable String describeBottleneck() {
        long now = System.nanoTime();
        long longestWait = waitingSince.values().stream()
                .mapToLong(since -> now - since)
                .max()
                .orElse(0);
        String pool = longestWait < SLOW_WAIT_THRESHOLD ? null : PoolState.getNameIfExhausted(dataSource);
        return pool == null
                ? null
                : "The connection pool " + pool + " has not provided a connection for locks for "
                        + TimeUnit.NANOSECONDS.toMillis(longestWait)
                        + " ms: it is exhausted or cannot connect. Configure a separate DataSource for the"
                        + " locks, and set coordination.jdbc.data-source to its name.";
    }

    /** Disables auto-commit again, because not all pools reset it. */
    private static void restoreManualCommit(Connection connection) {
        try {
            connection.setAutoCommit(false);
        } catch (SQLException ex) {
            log.debug("Could not restore the auto-commit mode of a broken connection; leaving it to the pool", ex);
        }
    }
}
