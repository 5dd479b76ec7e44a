package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.runtime.SerialTask;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small pool for {@link OwnConnections}. Connections are opened on demand and closed when idle, and one is reserved for renewals. If the database refuses a further connection, the open ones are shared. HikariCP is not suitable here: it is an optional dependency and cannot reserve a connection.
 */
final class ConnectionPool implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private static final int SIZE = 3;

    /** A connection that has been idle for longer than this is validated before use. */
    static final long VALIDATION_INTERVAL = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Duration VALIDATION_TIMEOUT = Duration.ofSeconds(2);

    /** Connections are replaced at this age, so that changes to the credentials or the server address take effect. */
    private static final long MAXIMUM_AGE = TimeUnit.MINUTES.toNanos(10);

    /** How long the pool stays smaller after the database has refused a connection. */
    private static final long REFUSAL_DELAY = TimeUnit.MINUTES.toNanos(1);

    private record Entry(Connection connection, long openedAt, long usedAt) {

        boolean needsValidation() {
            return System.nanoTime() - usedAt >= VALIDATION_INTERVAL;
        }
    }

    private final SqlCall<Connection> opener;
    private final Duration idleTimeout;
    private final BooleanSupplier isSuspended;
    private final SerialTask cleanup =
            SerialTask.standalone("Closing idle connections", "coordination-connections", this::closeUnused);

    /** Ordered with the most recently used connection first, so that surplus connections reach the idle timeout. */
    private final Deque<Entry> idleConnections = new ConcurrentLinkedDeque<>();

    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition slotFreed = lock.newCondition();

    // Guarded by the lock. A caller needs a slot to use or to open a connection.
    private final Set<Thread> slotOwners = new HashSet<>();
    private int nonRenewalSlotsInUse;
    private int waitingRenewals;
    private int reducedSize;
    private long reducedUntil = System.nanoTime();

    private volatile boolean isClosed;

    /**
     * @param idleTimeout the time after which an unused connection is closed
     * @param isSuspended whether each call must close its connection
     */
    ConnectionPool(SqlCall<Connection> opener, Duration idleTimeout, BooleanSupplier isSuspended) {
        this.opener = opener;
        this.idleTimeout = idleTimeout;
        this.isSuspended = isSuspended;
    }

    /** Closes the idle connections, and waits for the calls in progress until a deadline of {@link System#nanoTime}. */
    void drain(long deadline) {
        closeIdle(entry -> true);
        lock.lock();
        try {
            long remaining = deadline - System.nanoTime();
            while (!slotOwners.isEmpty() && remaining > 0) {
                remaining = slotFreed.awaitNanos(remaining);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    void add(Connection connection) {
        returnToPool(new Entry(connection, System.nanoTime(), System.nanoTime()));
    }

    /** @param timeout how long to wait for a free connection, and for each response */
    <T> T execute(Purpose purpose, Duration timeout, ConnectionWork<T> work) throws SQLException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            boolean isUnvalidated = false;
            acquireSlot(purpose, deadline, timeout);
            try {
                Entry entry = borrow(purpose);
                isUnvalidated = entry != null && purpose == Purpose.READ && entry.needsValidation();
                if (entry != null) {
                    Duration limit = isUnvalidated ? Collections.min(List.of(timeout, VALIDATION_TIMEOUT)) : timeout;
                    return execute(entry, limit, work);
                }
            } catch (SQLException | RuntimeException failure) {
                if (!isUnvalidated || SqlErrors.isStatementError(failure)) {
                    throw failure;
                }
                log.debug("A read on an idle connection has failed, and is repeated on a new one", failure);
                closeIdle(idleEntry -> true);
            } finally {
                releaseSlot(purpose);
            }
        }
    }

    private <T> T execute(Entry entry, Duration timeout, ConnectionWork<T> work) throws SQLException {
        T result;
        try {
            Timeouts.setTimeout(entry.connection(), Math.toIntExact(timeout.toMillis()));
            result = work.execute(entry.connection());
        } catch (SQLException | RuntimeException | Error failure) {
            if (failure instanceof Exception exception && SqlErrors.isStatementError(exception)) {
                returnToPool(entry);
            } else if (failure instanceof Exception exception && SqlErrors.isAccessDenied(exception)) {
                replaceDeniedConnection(entry);
            } else {
                // After a failover, a connection can be alive but point to a read-only server
                close(entry);
            }
            throw failure;
        }
        returnToPool(entry);
        return result;
    }

    /** A user who has been rotated out loses its rights. That must not be reported as a lasting lack of them. */
    private void replaceDeniedConnection(Entry entry) throws SQLException {
        String formerUser;
        try {
            formerUser = entry.connection().getMetaData().getUserName();
        } finally {
            close(entry);
        }
        closeIdle(idleEntry -> true);
        Connection replacement = opener.run();
        try {
            if (!Objects.equals(formerUser, replacement.getMetaData().getUserName())) {
                throw new SQLTransientConnectionException("The former database user " + formerUser
                        + " has lost its rights. The next call uses the new user of the DataSource.");
            }
        } finally {
            add(replacement);
        }
    }

    private void acquireSlot(Purpose purpose, long deadline, Duration timeout) throws SQLException {
        int renewals = purpose == Purpose.RENEWAL ? 1 : 0;
        lock.lock();
        try {
            waitingRenewals += renewals;
            if (slotOwners.contains(Thread.currentThread())) {
                throw new IllegalStateException(
                        "A thread must not wait for a second dedicated connection, as that could deadlock. Use the session that it already has.");
            }
            while (!hasSlot(purpose)) {
                if (slotFreed.awaitNanos(deadline - System.nanoTime()) <= 0 && !hasSlot(purpose)) {
                    throw new SQLTransientConnectionException("Timed out after " + timeout.toMillis()
                            + " ms: all dedicated connections are waiting for the database.");
                }
            }
            slotOwners.add(Thread.currentThread());
            nonRenewalSlotsInUse += 1 - renewals;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLTransientConnectionException(
                    "Interrupted while waiting for a dedicated connection.", interrupted);
        } finally {
            waitingRenewals -= renewals;
            slotFreed.signalAll();
            lock.unlock();
        }
    }

    private boolean hasSlot(Purpose purpose) {
        int size = System.nanoTime() - reducedUntil < 0 ? reducedSize : SIZE;
        return slotOwners.size() < size
                && (purpose == Purpose.RENEWAL || waitingRenewals == 0 && nonRenewalSlotsInUse < Math.max(1, size - 1));
    }

    private void releaseSlot(Purpose purpose) {
        lock.lock();
        try {
            slotOwners.remove(Thread.currentThread());
            nonRenewalSlotsInUse -= purpose == Purpose.RENEWAL ? 0 : 1;
            slotFreed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns null if the caller must wait for one of the open connections. */
    private @Nullable Entry borrow(Purpose purpose) throws SQLException {
        Entry entry = idleConnections.pollFirst();
        if (entry != null) {
            if (System.nanoTime() - entry.openedAt() > MAXIMUM_AGE) {
                close(entry);
            } else if (purpose == Purpose.READ
                    || !entry.needsValidation()
                    || entry.connection().isValid((int) VALIDATION_TIMEOUT.toSeconds())) {
                return entry;
            } else {
                // The other idle connections are most likely broken too
                close(entry);
                closeIdle(idleEntry -> true);
            }
        }
        try {
            return new Entry(opener.run(), System.nanoTime(), System.nanoTime());
        } catch (SQLException failure) {
            if (SqlErrors.isLoginRefused(failure) && shrink()) {
                log.debug("The database refused a further connection, so the open ones are shared", failure);
                return null;
            }
            throw failure;
        }
    }

    /** Limits the pool to the connections other than the caller's. Returns false if there are none. */
    private boolean shrink() {
        lock.lock();
        try {
            int others = Math.min(slotOwners.size() - 1 + idleConnections.size(), SIZE - 1);
            if (others > 0) {
                reducedSize = others;
                reducedUntil = System.nanoTime() + REFUSAL_DELAY;
            }
            return others > 0;
        } finally {
            lock.unlock();
        }
    }

    private void returnToPool(Entry entry) {
        idleConnections.addFirst(new Entry(entry.connection(), entry.openedAt(), System.nanoTime()));
        if (isClosed) {
            close();
        } else if (isSuspended.getAsBoolean()) {
            closeIdle(idleEntry -> true);
        } else {
            cleanup.requestAfter(idleTimeout);
        }
    }

    private void closeUnused() {
        closeIdle(entry -> System.nanoTime() - entry.usedAt() >= idleTimeout.toNanos());
        Entry oldest = idleConnections.peekLast();
        if (oldest != null) {
            cleanup.requestAfter(idleTimeout.minusNanos(System.nanoTime() - oldest.usedAt()));
        }
    }

    /** Closes the idle connections. After this, each call opens its own connection. */
    @Override
    public void close() {
        isClosed = true;
        cleanup.cancel();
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
