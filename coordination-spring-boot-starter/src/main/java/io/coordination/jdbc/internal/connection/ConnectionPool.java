package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.DedicatedConnections;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.runtime.Workers;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small connection pool for {@link DedicatedConnections}. Connections are opened on demand and closed when idle, and
 * one is reserved for renewals. HikariCP is not suitable here: it is an optional dependency and cannot reserve a
 * connection.
 */
public final class ConnectionPool implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private static final int SIZE = 3;

    /** A connection that has been idle for longer than this is validated before use. */
    private static final long VALIDATION_INTERVAL = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int VALIDATION_TIMEOUT_SECONDS = 2;

    /** Connections are replaced at this age, so that changes to the credentials or the server address take effect. */
    private static final long MAXIMUM_AGE = TimeUnit.MINUTES.toNanos(10);

    public enum Purpose {
        RENEWAL,
        OTHER
    }

    public interface Work<T> {
        T execute(Connection connection) throws SQLException;
    }

    private record Entry(Connection connection, long openedAt, long usedAt) {}

    private final SqlCall<Connection> opener;
    private final long idleTimeout;
    private final Executor cleanupExecutor;
    private final Semaphore allPermits = new Semaphore(SIZE, true);
    private final Semaphore nonRenewalPermits = new Semaphore(SIZE - 1, true);

    /** Ordered with the most recently used connection first, so that surplus connections reach the idle timeout. */
    private final Deque<Entry> idleConnections = new ConcurrentLinkedDeque<>();

    private final AtomicBoolean isCleanupScheduled = new AtomicBoolean();
    private volatile boolean isClosed;

    /**
     * @param idleTimeout an unused connection is closed after it has been idle for between this duration and twice this
     *     duration
     */
    public ConnectionPool(SqlCall<Connection> opener, Duration idleTimeout) {
        this.opener = opener;
        this.idleTimeout = idleTimeout.toNanos();
        this.cleanupExecutor = CompletableFuture.delayedExecutor(
                this.idleTimeout, TimeUnit.NANOSECONDS, Workers.onDemand("coordination-connections"));
    }

    /** @param timeout how long to wait for a free connection */
    public <T> T execute(Purpose purpose, Duration timeout, Work<T> work) throws SQLException {
        if (purpose == Purpose.RENEWAL) {
            return executeOnAnyConnection(timeout, work);
        }
        acquire(nonRenewalPermits, timeout);
        try {
            return executeOnAnyConnection(timeout, work);
        } finally {
            nonRenewalPermits.release();
        }
    }

    private <T> T executeOnAnyConnection(Duration timeout, Work<T> work) throws SQLException {
        acquire(allPermits, timeout);
        try {
            Entry entry = borrow();
            T result;
            try {
                result = work.execute(entry.connection());
            } catch (SQLException | RuntimeException | Error failure) {
                if (failure instanceof Exception exception && SqlErrors.isStatementError(exception)) {
                    returnToPool(entry);
                } else {
                    // After a failover, a connection can be alive but point to a read-only server
                    close(entry);
                }
                throw failure;
            }
            returnToPool(entry);
            return result;
        } finally {
            allPermits.release();
        }
    }

    private static void acquire(Semaphore permits, Duration timeout) throws SQLException {
        try {
            if (!permits.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new SQLTransientConnectionException("Timed out after " + timeout.toMillis()
                        + " ms: all dedicated connections are waiting for the database.");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLTransientConnectionException(
                    "Interrupted while waiting for a dedicated connection.", interrupted);
        }
    }

    private Entry borrow() throws SQLException {
        Entry entry = idleConnections.pollFirst();
        if (entry != null) {
            long now = System.nanoTime();
            if (now - entry.openedAt() > MAXIMUM_AGE) {
                close(entry);
            } else if (now - entry.usedAt() < VALIDATION_INTERVAL
                    || entry.connection().isValid(VALIDATION_TIMEOUT_SECONDS)) {
                return entry;
            } else {
                // The other idle connections are most likely broken too
                close(entry);
                closeIdle(idleEntry -> true);
            }
        }
        return new Entry(opener.run(), System.nanoTime(), System.nanoTime());
    }

    private void returnToPool(Entry entry) {
        idleConnections.addFirst(new Entry(entry.connection(), entry.openedAt(), System.nanoTime()));
        if (isClosed) {
            close();
        } else {
            scheduleCleanup();
        }
    }

    private void scheduleCleanup() {
        if (!isCleanupScheduled.get() && !idleConnections.isEmpty() && isCleanupScheduled.compareAndSet(false, true)) {
            cleanupExecutor.execute(() -> {
                isCleanupScheduled.set(false);
                closeIdle(entry -> System.nanoTime() - entry.usedAt() >= idleTimeout);
                scheduleCleanup();
            });
        }
    }

    /** Closes the idle connections. After this, each call opens its own connection. */
    @Override
    public void close() {
        isClosed = true;
        closeIdle(entry -> true);
    }

    private void closeIdle(Predicate<Entry> filter) {
        for (Entry entry : List.copyOf(idleConnections)) {
            if (filter.test(entry) && idleConnections.remove(entry)) {
                close(entry);
            }
        }
    }

    private static void close(Entry entry) {
        try {
            entry.connection().close();
        } catch (SQLException ex) {
            log.debug("Failed to close a dedicated connection", ex);
        }
    }
}
