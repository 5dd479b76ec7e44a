package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.runtime.internal.WarningLimit;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Connections that bypass the application's pool, which may be exhausted. They are opened with that pool's settings, which are read again each time.
 *
 * <ul>
 * <li>They lead where the data source leads on a thread without a tenant. Each new connection is verified.
 * <li>If the data source leads to another database from some point on, they follow it, and a listener is notified.
 * <li>If they cannot be opened or lead elsewhere, the application's pool is used, and they are tried again a minute later.
 * </ul>
 */
public final class OwnConnections implements Connections, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(25);
    private static final long CHECK_INTERVAL = TimeUnit.MINUTES.toNanos(1);
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The result of a check.
     *
     * @param pool null while the application's pool is used
     * @param isVerified whether own connections have been seen to lead to the destination
     */
    private record Route(
            Origin origin,
            Destination destination,
            @Nullable ConnectionPool pool,
            boolean isVerified,
            int mismatches,
            long checkedAt) {
        boolean isCurrent(Origin present, int presentMismatches) {
            return origin.equals(present)
                    && mismatches == presentMismatches
                    && (pool != null || System.nanoTime() - checkedAt < CHECK_INTERVAL);
        }
    }

    private static final class OtherDestinationException extends SQLTransientConnectionException {
        private static final long serialVersionUID = 1L;

        OtherDestinationException() {
            super("The DataSource leads to another database than before. The next call follows it.");
        }
    }

    private final DataSource dataSource;
    private final BorrowedConnections borrowed;
    private final String table;
    private final Function<Dialect, @Nullable String> setupSql;
    private final Consumer<String> onFallback;
    private final WithoutTenant worker = new WithoutTenant();
    private final ReentrantLock checkLock = new ReentrantLock();
    private final WarningLimit warning = new WarningLimit();

    /** The connections that {@link #open} has returned. */
    private final Set<Connection> keptConnections =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private volatile Runnable precondition = () -> {};
    private volatile Runnable onSwitch = () -> {};
    private volatile BooleanSupplier isSuspended = () -> false;
    private final AtomicReference<@Nullable Route> route = new AtomicReference<>();

    /** How often a connection has led elsewhere. A route is checked again if this has risen since its check began. */
    private final AtomicInteger mismatches = new AtomicInteger();

    private volatile @Nullable ReplacedPoolCheck replacedPoolCheck;
    private volatile boolean isSwitching;
    private volatile boolean isClosed;

    /**
     * Opens no connection yet.
     *
     * @param table a table that own connections must be able to read if the application's can
     * @param setupSql returns a statement to run on each new connection, or null
     * @param onFallback receives the reason when the application's pool is used for the first time
     */
    public OwnConnections(
            DataSource dataSource,
            String table,
            Function<Dialect, @Nullable String> setupSql,
            Consumer<String> onFallback) {
        this.dataSource = KnownDataSources.unwrapTransactionAwareProxy(dataSource);
        this.borrowed = BorrowedConnections.ofStore(dataSource);
        this.table = table;
        this.setupSql = setupSql;
        this.onFallback = onFallback;
    }

    /** Sets the condition under which each call closes its connection. */
    void suspendIf(BooleanSupplier condition) {
        isSuspended = condition;
    }

    /** See {@link ConnectionPool#drain}. */
    void drain(long deadline) {
        Route known = route.get();
        ConnectionPool pool = known == null ? null : known.pool();
        if (pool != null) {
            pool.drain(deadline);
        }
    }

    /** Sets a check that runs before each use, and throws an exception while the database must not be used. */
    public void requireFirst(Runnable check) {
        precondition = check;
    }

    /** Sets a listener that runs when the data source leads to another database, before that database is used. */
    public void onSwitch(Runnable listener) {
        onSwitch = listener;
    }

    @Override
    public <T> T execute(Purpose purpose, Duration timeout, ConnectionWork<T> work) throws SQLException {
        precondition.run();
        try {
            return executeOnCurrentRoute(purpose, timeout, work);
        } catch (OtherDestinationException beforeTheWork) {
            return executeOnCurrentRoute(purpose, timeout, work);
        }
    }

    private <T> T executeOnCurrentRoute(Purpose purpose, Duration timeout, ConnectionWork<T> work) throws SQLException {
        Route used = currentRoute();
        ConnectionPool pool = used.pool();
        if (pool != null) {
            try {
                return requireNoSwitchSince(used, pool.execute(purpose, timeout, work));
            } catch (SQLException failure) {
                if (!SqlErrors.isLoginRefused(failure)) {
                    throw failure;
                }
                fallBack(used, "the database refused an additional connection: " + failure.getMessage());
            }
        }
        return requireNoSwitchSince(used, borrowed.execute(purpose, timeout, connection -> {
            if (!used.destination().isDatabaseOf(connection)) {
                throw recordMismatch();
            }
            return work.execute(connection);
        }));
    }

    /** An answer of the former database must not be taken for one of the new database. */
    private <T> T requireNoSwitchSince(Route used, T result) throws SQLException {
        if (!used.destination().equals(Objects.requireNonNull(route.get()).destination())) {
            throw new SQLTransientConnectionException(
                    "The DataSource has switched to another database during this call.");
        }
        return result;
    }

    private SQLException recordMismatch() {
        mismatches.incrementAndGet();
        return new OtherDestinationException();
    }

    /** The connection is aborted if the data source later leads to another database. */
    @Override
    public Connection open() throws SQLException {
        Route used = currentRoute();
        Connection connection = used.pool() == null ? borrowed.open() : openVerified(used.destination());
        keptConnections.add(connection);
        return connection;
    }

    @Override
    public Connections confirmedSince(Origin former) {
        Route known = route.get();
        ReplacedPoolCheck check = replacedPoolCheck;
        return known != null && known.origin().isCurrent(dataSource) && (check == null || check.isConfirmed())
                ? this
                : borrowed.confirmedSince(former);
    }

    @Override
    public DataSource dataSource() {
        return dataSource;
    }

    @Override
    public @Nullable String describeBottleneck() {
        return borrowed.describeBottleneck();
    }

    /** Whether the last check has found that calls can bypass the application's pool. */
    public boolean bypassesPool() {
        Route known = route.get();
        return known != null && known.pool() != null;
    }

    private Route currentRoute() throws SQLException {
        Route known = route.get();
        return known != null && !isSwitching && known.isCurrent(Origin.of(dataSource), mismatches.get())
                ? known
                : worker.call(this::checkIfDue);
    }

    /** Throws if the application's pool cannot provide a connection. The next call then checks again. */
    private Route checkIfDue() throws SQLException {
        checkLock.lock();
        try {
            Origin origin = Origin.of(dataSource);
            Route known = route.get();
            int seenMismatches = mismatches.get();
            if (known != null && known.isCurrent(origin, seenMismatches)) {
                return known;
            }
            boolean wasVerified = known != null && known.isVerified() && known.mismatches() == seenMismatches;
            if (known != null
                    && wasVerified
                    && known.origin().equals(origin)
                    && tryUse(origin, seenMismatches, known.destination(), true) == null) {
                // The pool may be exhausted, and is not needed while it is the same
                return Objects.requireNonNull(route.get());
            }
            record Pooled(Destination destination, boolean hasTable) {}

            replacedPoolCheck = null;
            Connections lookup = known != null && wasVerified ? lookupAfter(known.origin()) : borrowed;
            Pooled pooled = lookup.execute(
                    Purpose.OTHER,
                    CHECK_TIMEOUT,
                    connection -> new Pooled(Destination.of(connection), hasTable(connection)));
            String problem = tryUse(origin, seenMismatches, pooled.destination(), pooled.hasTable());
            if (problem != null) {
                install(new Route(origin, pooled.destination(), null, false, seenMismatches, System.nanoTime()));
                warnOnce(problem);
            }
            return Objects.requireNonNull(route.get());
        } finally {
            checkLock.unlock();
        }
    }

    /** Returns connections for a check that does not depend on a free connection in the new pool. */
    private Connections lookupAfter(Origin former) {
        if (KnownDataSources.isPlainHikariPool(dataSource)) {
            return borrowed.confirmedSince(former);
        }
        ReplacedPoolCheck check = new ReplacedPoolCheck(borrowed, mismatches::incrementAndGet);
        replacedPoolCheck = check;
        return new BorrowedConnections(dataSource, check);
    }

    /**
     * Like the first check, with a connection that the caller has borrowed already, so it works while the pool is exhausted. A difference proves nothing, because the caller may have chosen a tenant.
     *
     * @return whether calls bypass the pool
     */
    public boolean verifyAgainst(Session caller) {
        // A check that holds the lock may be waiting for the pool
        if (route.get() == null) {
            Destination expected = caller.destination();
            worker.get(() ->
                    route.get() == null && tryUse(Origin.of(dataSource), mismatches.get(), expected, true) == null);
        }
        return bypassesPool();
    }

    /** Switches to own connections if one leads to the destination. Otherwise, returns the reason why not. */
    private @Nullable String tryUse(Origin origin, int seenMismatches, Destination expected, boolean needsTable) {
        Connection connection = null;
        try {
            connection = openWithSettings();
            if (!Destination.of(connection).equals(expected) || needsTable && !hasTable(connection)) {
                return "a connection opened with the pool's settings points to a different database or"
                        + " schema, or has different privileges";
            }
            ConnectionPool pool =
                    new ConnectionPool(() -> openVerified(expected), IDLE_TIMEOUT, () -> isSuspended.getAsBoolean());
            pool.add(connection);
            connection = null;
            install(new Route(origin, expected, pool, true, seenMismatches, System.nanoTime()));
            return null;
        } catch (SQLException failure) {
            return String.valueOf(failure.getMessage());
        } finally {
            JdbcUtils.closeConnection(connection);
        }
    }

    private void install(Route next) {
        Route previous = route.get();
        boolean isSwitch = previous != null && !previous.destination().equals(next.destination());
        // Until the listener has returned, other callers wait for the check
        isSwitching = isSwitch;
        closePool(route.getAndSet(next));
        if (isClosed) {
            closePool(next);
        } else if (isSuspended.getAsBoolean()) {
            drain(System.nanoTime());
        }
        if (isSwitch) {
            log.info(
                    "The DataSource of the table {} leads to another database or schema now. The starter follows it.",
                    table);
            abortKeptConnections();
            try {
                onSwitch.run();
            } finally {
                isSwitching = false;
            }
        }
    }

    private void fallBack(Route refused, String reason) {
        checkLock.lock();
        try {
            if (refused.equals(route.get())) {
                install(new Route(
                        refused.origin(), refused.destination(), null, true, refused.mismatches(), System.nanoTime()));
            }
        } finally {
            checkLock.unlock();
        }
        warnOnce(reason);
    }

    private void warnOnce(String reason) {
        if (warning.once()) {
            onFallback.accept(reason);
        }
    }

    private Connection openVerified(Destination expected) throws SQLException {
        Connection connection = worker.call(this::openWithSettings);
        try {
            if (!Destination.of(connection).equals(expected)) {
                throw recordMismatch();
            }
            return connection;
        } catch (SQLException | RuntimeException failure) {
            JdbcUtils.closeConnection(connection);
            throw failure;
        }
    }

    private Connection openWithSettings() throws SQLException {
        return KnownDataSources.openWithSettings(dataSource, setupSql);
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

    private void abortKeptConnections() {
        for (Connection connection : keptConnections.toArray(new Connection[0])) {
            try {
                keptConnections.remove(connection);
                connection.abort(Runnable::run);
            } catch (SQLException alreadyClosed) {
                log.debug("A connection to the former database is already closed", alreadyClosed);
            }
        }
    }

    private static void closePool(@Nullable Route closed) {
        ConnectionPool pool = closed == null ? null : closed.pool();
        if (pool != null) {
            pool.close();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        closePool(route.get());
    }
}
