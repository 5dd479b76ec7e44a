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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * The few connections of {@link OwnConnections}. They are opened on demand and closed when idle. If the database refuses
 * a further connection, the open ones are shared. HikariCP is not suitable here: it is an optional dependency and cannot
 * reserve a connection for a {@link Priority}.
 */
final class ConnectionPool {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** PostgreSQL's notifications take a sixth. */
    private static final int SIZE = 5;

    /** Leaves one connection to the statements for which a transaction with a locked row may be waiting. */
    private static final int MAX_LENT = 2;

    static final Duration IDLE_TIMEOUT = Duration.ofSeconds(25);

    /** A connection that has been idle for longer than this is validated before use. */
    static final long VALIDATION_INTERVAL = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Duration VALIDATION_TIMEOUT = Duration.ofSeconds(2);

    /** Connections are replaced at this age, so that changes to the credentials or the server address take effect. */
    private static final long MAXIMUM_AGE = TimeUnit.MINUTES.toNanos(10);

    /** How long the pool stays smaller after the database has refused a connection. */
    private static final long REFUSAL_DELAY = TimeUnit.MINUTES.toNanos(1);

    /** @param timeout how long to wait for a free connection, and for each response */
    record Request(Origin origin, Priority priority, Purpose purpose, Duration timeout) {}

    private record Entry(Connection connection, Origin origin, long openedAt, long usedAt) {

        void close() {
            JdbcUtils.closeConnection(connection);
        }

        boolean needsValidation() {
            return System.nanoTime() - usedAt >= VALIDATION_INTERVAL;
        }
    }

    private final Duration idleTimeout;
    private final BooleanSupplier isSuspended;
    private final SerialTask cleanup =
            SerialTask.standalone("Closing idle connections", "coordination-connections", this::closeUnused);

    /** Ordered with the most recently used connection first, so that surplus connections reach the idle timeout. */
    private final Deque<Entry> idleConnections = new ConcurrentLinkedDeque<>();

    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition slotFreed = lock.newCondition();

    // Guarded by the lock. A caller needs a slot to use or to open a connection.
    private final Map<Thread, Priority> slotOwners = new ConcurrentHashMap<>();
    private int waitingRenewals;
    private int reducedSize;
    private long reducedUntil = System.nanoTime();

    /** Without a user, each call closes its connection. */
    private final Set<Object> users = ConcurrentHashMap.newKeySet();

    /**
     * @param idleTimeout the time after which an unused connection is closed
     * @param isSuspended whether each call must close its connection
     */
    ConnectionPool(Duration idleTimeout, BooleanSupplier isSuspended) {
        this.idleTimeout = idleTimeout;
        this.isSuspended = isSuspended;
    }

    /** Closes the idle connections, and waits for the calls in progress until a deadline of {@link System#nanoTime}. */
    void drain(long deadline) {
        closeIdle();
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

    /** Keeps idle connections open until the user is released. */
    void retain(Object user) {
        users.add(user);
        cleanup.resume();
    }

    void release(Object user) {
        if (users.remove(user) && users.isEmpty()) {
            cleanup.cancel();
            closeIdle();
        }
    }

    <T> T execute(Request request, ConnectionWork<T> work) throws SQLException {
        Duration timeout = request.timeout();
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            boolean isUnvalidated = false;
            acquireSlot(request.priority(), deadline, timeout);
            try {
                Entry entry = borrow(request);
                isUnvalidated = entry != null && request.purpose() == Purpose.READ && entry.needsValidation();
                if (entry != null) {
                    Duration limit = isUnvalidated ? Collections.min(List.of(timeout, VALIDATION_TIMEOUT)) : timeout;
                    return execute(entry, limit, work);
                }
            } catch (SQLException | RuntimeException failure) {
                if (!isUnvalidated || SqlErrors.isStatementError(failure)) {
                    throw failure;
                }
                log.debug("A read on an idle connection has failed, and is repeated on a new one", failure);
                closeIdle();
            } finally {
                releaseSlot();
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
                entry.close();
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
            entry.close();
        }
        closeIdle();
        Entry replacement = open(entry.origin());
        try {
            if (!Objects.equals(
                    formerUser, replacement.connection().getMetaData().getUserName())) {
                throw new SQLTransientConnectionException("The former database user " + formerUser
                        + " has lost its rights. The next call uses the new user of the DataSource.");
            }
        } finally {
            returnToPool(replacement);
        }
    }

    private void acquireSlot(Priority priority, long deadline, Duration timeout) throws SQLException {
        int renewals = priority == Priority.RENEWAL ? 1 : 0;
        lock.lock();
        try {
            waitingRenewals += renewals;
            if (slotOwners.containsKey(Thread.currentThread())) {
                throw new IllegalStateException(
                        "A thread must not wait for a second dedicated connection, as that could deadlock. Use the session that it already has.");
            }
            if (priority == Priority.LENT && size() < SIZE) {
                throw new SQLTransientConnectionException("The database has too few connections to lend one.");
            }
            while (!hasSlot(priority)) {
                if (slotFreed.awaitNanos(deadline - System.nanoTime()) <= 0 && !hasSlot(priority)) {
                    throw new SQLTransientConnectionException("Timed out after " + timeout.toMillis()
                            + " ms: all dedicated connections are waiting for the database.");
                }
            }
            slotOwners.put(Thread.currentThread(), priority);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLTransientConnectionException(
                    "Interrupted while waiting for a dedicated connection.", interrupted);
        } finally {
            waitingRenewals -= renewals;
            if (renewals > 0) {
                slotFreed.signalAll();
            }
            lock.unlock();
        }
    }

    private int size() {
        return System.nanoTime() - reducedUntil < 0 ? reducedSize : SIZE;
    }

    private boolean hasSlot(Priority asked) {
        for (int reserved = 0; reserved <= asked.reserved; reserved++) {
            int used = 0;
            for (Priority owner : slotOwners.values()) {
                used += owner.reserved >= reserved ? 1 : 0;
            }
            if (used >= Math.max(1, size() - reserved)) {
                return false;
            }
        }
        return (asked == Priority.RENEWAL || waitingRenewals == 0)
                && (asked != Priority.LENT || Collections.frequency(slotOwners.values(), asked) < MAX_LENT);
    }

    private void releaseSlot() {
        lock.lock();
        try {
            slotOwners.remove(Thread.currentThread());
            slotFreed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns null if the caller must wait for one of the open connections. */
    private @Nullable Entry borrow(Request request) throws SQLException {
        Entry entry = takeIdle(request.origin());
        if (entry != null) {
            if (System.nanoTime() - entry.openedAt() > MAXIMUM_AGE) {
                entry.close();
            } else if (request.purpose() == Purpose.READ
                    || !entry.needsValidation()
                    || entry.connection().isValid((int) VALIDATION_TIMEOUT.toSeconds())) {
                return entry;
            } else {
                // The other idle connections are most likely broken too
                entry.close();
                closeIdle();
            }
        }
        try {
            return open(request.origin());
        } catch (SQLException failure) {
            if (request.priority() != Priority.LENT && SqlErrors.isLoginRefused(failure) && shrink()) {
                log.debug("The database refused a further connection, so the open ones are shared", failure);
                return null;
            }
            throw failure;
        }
    }

    private @Nullable Entry takeIdle(Origin origin) {
        for (Entry entry : List.copyOf(idleConnections)) {
            if (entry.origin().equals(origin) && idleConnections.remove(entry)) {
                return entry;
            }
        }
        return null;
    }

    /** A connection of another origin, such as the pool of a tenant, makes room. */
    private Entry open(Origin origin) throws SQLException {
        closeIdle(entry -> !entry.origin().equals(origin) && countConnections() > SIZE);
        return new Entry(origin.open(), origin, System.nanoTime(), System.nanoTime());
    }

    /** Limits the pool to the connections other than the caller's. Returns false if there are none. */
    private boolean shrink() {
        lock.lock();
        try {
            int others = Math.min(countConnections() - 1, SIZE - 1);
            if (others > 0) {
                reducedSize = others;
                reducedUntil = System.nanoTime() + REFUSAL_DELAY;
            }
            return others > 0;
        } finally {
            lock.unlock();
        }
    }

    /** Includes those that are being opened. */
    private int countConnections() {
        return slotOwners.size() + idleConnections.size();
    }

    private void returnToPool(Entry entry) {
        idleConnections.addFirst(new Entry(entry.connection(), entry.origin(), entry.openedAt(), System.nanoTime()));
        if (users.isEmpty() || isSuspended.getAsBoolean()) {
            closeIdle();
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

    void closeIdle() {
        closeIdle(entry -> true);
    }

    private void closeIdle(Predicate<Entry> filter) {
        for (Entry entry : List.copyOf(idleConnections)) {
            if (filter.test(entry) && idleConnections.remove(entry)) {
                entry.close();
            }
        }
    }
}
