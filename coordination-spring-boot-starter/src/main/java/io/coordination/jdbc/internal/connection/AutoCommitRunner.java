package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.DedicatedConnections;
import io.coordination.jdbc.NetworkTimeout;
import io.coordination.jdbc.internal.connection.ConnectionPool.Purpose;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.schema.FeatureTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs statements outside the caller's transaction, in auto-commit mode. */
public final class AutoCommitRunner {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private static final int MAX_ATTEMPTS = 5;
    private static final long MIN_BACKOFF = TimeUnit.MILLISECONDS.toNanos(2);

    /** A wait for a pooled connection is reported as a bottleneck only above this threshold. */
    private static final long SLOW_WAIT_THRESHOLD = TimeUnit.MILLISECONDS.toNanos(100);

    /** Null if all connections come from {@link #dataSource}. */
    private final @Nullable DedicatedConnections dedicatedConnections;

    /**
     * A private wrapper. Spring looks up a thread's connection by data source, and the caller's transaction is never
     * bound to this object.
     */
    private final DelegatingDataSource dataSource;

    private final Duration timeout;

    /** The time at which each thread started waiting for a connection from the data source. */
    private final Map<Thread, Long> waitingSince = new ConcurrentHashMap<>();

    /** Null if the statements use no table or the caller translates their failures itself. */
    private final @Nullable FeatureTables tables;

    public AutoCommitRunner(DataSource dataSource, Duration timeout) {
        this(dataSource, timeout, null);
    }

    public AutoCommitRunner(DataSource dataSource, Duration timeout, @Nullable FeatureTables tables) {
        this.tables = tables;
        this.dedicatedConnections = dataSource instanceof DedicatedConnections connections ? connections : null;
        this.dataSource = new DelegatingDataSource(
                dedicatedConnections == null
                        ? KnownDataSources.unwrapTransactionAwareProxy(dataSource)
                        : dedicatedConnections.applicationDataSource());
        this.timeout = timeout;
    }

    /** Retries the statements after transient failures such as deadlocks, so they must be idempotent. */
    public <T> T run(Function<JdbcTemplate, T> statements) {
        return run(Purpose.OTHER, statements);
    }

    public <T> T run(Purpose purpose, Function<JdbcTemplate, T> statements) {
        for (int attempt = 1; ; attempt++) {
            try {
                return runOnce(purpose, statements);
            } catch (DataAccessException failure) {
                if (attempt == MAX_ATTEMPTS || !SqlErrors.isRetryable(failure)) {
                    throw failure;
                }
                LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(MIN_BACKOFF << attempt) + 1);
            }
        }
    }

    /** Like {@link #run}, but commits all statements together. */
    public <T> T runInTransaction(Function<JdbcTemplate, T> statements) {
        TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(dataSource));
        return run(jdbc -> Objects.requireNonNull(transaction.execute(status -> statements.apply(jdbc))));
    }

    /** See {@link io.coordination.lock.LeaseStore#bottleneck}. */
    public @Nullable String describeBottleneck() {
        long now = System.nanoTime();
        long longestWait = waitingSince.values().stream()
                .mapToLong(since -> now - since)
                .max()
                .orElse(0);
        if (longestWait < SLOW_WAIT_THRESHOLD) {
            return null;
        }
        String pool = KnownDataSources.getPoolNameIfExhausted(Objects.requireNonNull(dataSource.getTargetDataSource()));
        return pool == null
                ? null
                : "The connection pool " + pool + " has not provided a connection for locks for "
                        + TimeUnit.NANOSECONDS.toMillis(longestWait)
                        + " ms: it is exhausted or cannot connect. Configure a separate DataSource for the"
                        + " locks, and set coordination.jdbc.data-source to its name.";
    }

    private <T> T runOnce(Purpose purpose, Function<JdbcTemplate, T> statements) {
        try {
            Optional<T> result = dedicatedConnections == null || !trackPoolWait(dedicatedConnections::isUsable)
                    ? Optional.empty()
                    : dedicatedConnections.execute(purpose, timeout, connection -> {
                        NetworkTimeout.setTimeout(connection, Math.toIntExact(timeout.toMillis()));
                        return runOn(connection, statements);
                    });
            return result.isPresent() ? result.get() : runInPool(statements);
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException(
                    "Failed to obtain a connection outside the caller's transaction", e);
        }
    }

    private <T> T runInPool(Function<JdbcTemplate, T> statements) throws SQLException {
        try (Connection connection = trackPoolWait(dataSource::getConnection)) {
            boolean wasAutoCommit = connection.getAutoCommit();
            int originalTimeout = NetworkTimeout.setTimeout(connection, Math.toIntExact(timeout.toMillis()));
            try {
                if (!wasAutoCommit) {
                    connection.setAutoCommit(true);
                }
                return runOn(connection, statements);
            } finally {
                if (!wasAutoCommit) {
                    restoreManualCommit(connection);
                }
                NetworkTimeout.restore(connection, originalTimeout);
            }
        }
    }

    private <T> T trackPoolWait(SqlCall<T> call) throws SQLException {
        waitingSince.put(Thread.currentThread(), System.nanoTime());
        try {
            return call.run();
        } finally {
            waitingSince.remove(Thread.currentThread());
        }
    }

    private <T> T runOn(Connection connection, Function<JdbcTemplate, T> statements) {
        TransactionSynchronizationManager.bindResource(dataSource, new ConnectionHolder(connection));
        try {
            JdbcTemplate jdbc = new JdbcTemplate(dataSource, true);
            return tables == null
                    ? statements.apply(jdbc)
                    : tables.withErrorExplanation(connection, () -> statements.apply(jdbc));
        } finally {
            TransactionSynchronizationManager.unbindResource(dataSource);
        }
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
