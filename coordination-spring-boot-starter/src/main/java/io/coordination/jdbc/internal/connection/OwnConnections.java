package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.connection.ConnectionPool.Request;
import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.runtime.internal.WarningLimit;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * What all features share for one data source. It opens every connection beside the application's pool, which may be
 * exhausted, notices a switched database, and answers whether a caller's connection reaches a table.
 *
 * <p>Own connections have the pool's settings, which are read again each time. They lead where the data source leads on
 * a thread without a tenant, and each is verified. If they cannot be opened or lead elsewhere, the application's pool is
 * used. Thread-safe.
 */
public final class OwnConnections {

    /** A connection that was rejected may have got its privileges since. */
    private static final long ASK_AGAIN_AFTER_NANOS = Duration.ofSeconds(10).toNanos();

    private record Answer(boolean isYes, long at) {}

    private static final class OtherDestinationException extends SQLTransientConnectionException {

        private static final long serialVersionUID = 1L;

        OtherDestinationException() {
            super("The DataSource leads to another database than before. The next call follows it.");
        }
    }

    /** Passes this object through the released constructors, which take a data source and unwrap such a proxy. */
    private static final class Carrier extends TransactionAwareDataSourceProxy {

        final OwnConnections owner;

        Carrier(OwnConnections owner) {
            super(owner.dataSource);
            this.owner = owner;
        }
    }

    private final DataSource dataSource;
    private final ConnectionPool pool;
    private final BorrowedConnections borrowed;
    private final RouteTracker routes;
    private final Map<Connection, Destination> destinations = Collections.synchronizedMap(new WeakHashMap<>());

    /** By physical connection, which never changes its server, but may share its URL with other tenants. */
    private final Map<Connection, Map<Object, Answer>> answers = Collections.synchronizedMap(new WeakHashMap<>());

    /** The connection that {@link Share#open} has returned last, which a switch aborts. */
    private volatile @Nullable Connection kept;

    /** @param tables the tables that own connections must be able to read if the application's can */
    OwnConnections(DataSource dataSource, ConnectionPool pool, Collection<String> tables) {
        this.dataSource = dataSource;
        this.pool = pool;
        this.borrowed = BorrowedConnections.ofStore(dataSource);
        this.routes = new RouteTracker(dataSource, pool, borrowed);
        routes.tables.addAll(tables);
        onSwitch(() -> Timeouts.abort(kept));
    }

    /** Returns the object behind {@link #asDataSource}, or a new one for any other data source. Opens no connection. */
    public static OwnConnections of(DataSource dataSource) {
        return dataSource instanceof Carrier carrier
                ? carrier.owner
                : new OwnConnections(
                        KnownDataSources.unwrapTransactionAwareProxy(dataSource),
                        new ConnectionPool(ConnectionPool.IDLE_TIMEOUT, () -> false),
                        List.of());
    }

    public DataSource asDataSource() {
        return new Carrier(this);
    }

    /** Returns the data source of the application. */
    public DataSource dataSource() {
        return dataSource;
    }

    /** Adds a listener that runs when the data source leads to another database, before that database is used. */
    public void onSwitch(Runnable listener) {
        routes.switchListeners.add(listener);
    }

    /** Returns the access for a feature that does not report whether it uses the application's pool. */
    public Share share(Priority priority, String table) {
        return share(priority, table, reason -> {});
    }

    /**
     * @param table the feature's main table
     * @param onFallback receives the reason when the feature uses the application's pool for the first time
     */
    public Share share(Priority priority, String table, Consumer<String> onFallback) {
        routes.tables.add(table);
        return new Share(priority, table, onFallback);
    }

    /** Runs work on a connection with the settings of the pool that the data source selects for the calling thread. */
    public <T> T lend(Duration timeout, ConnectionWork<T> work) throws SQLException {
        return pool.execute(new Request(Origin.of(dataSource), Priority.LENT, Purpose.OTHER, timeout), work);
    }

    /** Whether the data source would give the calling thread a connection of the pool that was last checked. */
    public boolean isSelectedBy(DataSource source) {
        Route known = routes.route.getIfKnown();
        return known != null && known.origin.isKnown() && known.origin.equals(Origin.of(source));
    }

    /** Whether the data source is known to lead where it did at the last check. Takes no connection. */
    public boolean isCurrent() {
        return routes.getIfCurrent() != null;
    }

    /** Returns where the data source has led at the last check, which must have happened. */
    public Destination destination() {
        return route().destination;
    }

    private Route route() {
        return Objects.requireNonNull(routes.route.getIfKnown());
    }

    /** Whether a caller's connection has the URL and the user of the starter's. Requires an earlier check. */
    public boolean hasSameLogin(Session caller) {
        String login = route().login;
        return ask(caller, login, () -> login.equals(caller.login()));
    }

    /** Whether {@link #hasSameLogin} has said yes to this connection. */
    public boolean hadSameLogin(Connection caller) {
        Answer answer = answers.getOrDefault(DriverTransactionStatus.unwrap(caller), Map.of())
                .get(route().login);
        return answer != null && answer.isYes();
    }

    /** Whether a caller's connection can read a table of this qualified name, which may be a copy on another server. */
    public boolean sees(Session caller, String table) {
        return ask(caller, List.of(destination(), table), () -> canRead(caller, table));
    }

    private boolean canRead(Session caller, String table) {
        Route route = route();
        return caller.dialect().equals(route.dialect)
                && (!route.dialect.isSupported()
                        || route.dialect.reachesTable(caller, table, String.valueOf(route.destination.catalog())));
    }

    /**
     * Whether a caller's connection reaches the same table as the starter's. One URL may lead to several servers of a
     * cluster, and one server may have several URLs.
     *
     * @param requireTable throws an exception if the table is missing, which must not be remembered as a refusal
     * @param ownServer reads {@link Session#server} on a connection of the starter
     */
    public boolean reaches(Session caller, String table, Runnable requireTable, Supplier<String> ownServer) {
        Destination own = destination();
        return ask(caller, List.of("reaches", own, table), () -> {
            if (!canRead(caller, table)) {
                requireTable.run();
                if (!canRead(caller, table)) {
                    return false;
                }
            }
            return own.url().equals(caller.url()) || caller.server().equals(ownServer.get());
        });
    }

    /** Asks each question once for each connection of the application. None of them changes its transaction. */
    private boolean ask(Session caller, Object question, BooleanSupplier query) {
        Map<Object, Answer> earlier = answers.computeIfAbsent(
                DriverTransactionStatus.unwrap(caller.connection()), unused -> new ConcurrentHashMap<>());
        Answer answer = earlier.get(question);
        if (answer == null || !answer.isYes() && System.nanoTime() - answer.at() > ASK_AGAIN_AFTER_NANOS) {
            answer = new Answer(query.getAsBoolean(), System.nanoTime());
            earlier.put(question, answer);
        }
        return answer.isYes();
    }

    private void requireDestination(Route used, Connection own) throws SQLException {
        Destination found = destinations.get(own);
        if (found == null) {
            found = Destination.of(own);
            destinations.put(own, found);
        }
        require(used, found.equals(used.destination));
    }

    private static void require(Route used, boolean leadsThere) throws SQLException {
        if (!leadsThere) {
            used.isOutdated = true;
            throw new OtherDestinationException();
        }
    }

    /** The access of one feature. */
    public final class Share implements Connections, AutoCloseable {

        private final Priority priority;
        private final String table;
        private final Consumer<String> onFallback;
        private final WarningLimit warning = new WarningLimit();
        private volatile Runnable precondition = () -> {};

        private Share(Priority priority, String table, Consumer<String> onFallback) {
            this.priority = priority;
            this.table = table;
            this.onFallback = onFallback;
        }

        /** Keeps idle connections open until {@link #close}, even outside an application context. */
        public Share retain() {
            pool.retain(this);
            return this;
        }

        /** Sets a check that runs before each use, and throws an exception while the database must not be used. */
        public void requireFirst(Runnable check) {
            precondition = check;
        }

        @Override
        public <T> T execute(Purpose purpose, Duration timeout, ConnectionWork<T> work) throws SQLException {
            precondition.run();
            try {
                return executeOn(routes.get(), purpose, timeout, work);
            } catch (OtherDestinationException beforeTheWork) {
                return executeOn(routes.get(), purpose, timeout, work);
            }
        }

        private <T> T executeOn(Route used, Purpose purpose, Duration timeout, ConnectionWork<T> work)
                throws SQLException {
            String problem = used.problemWith(table);
            if (problem == null) {
                Request request = new Request(
                        used.origin, purpose == Purpose.RENEWAL ? Priority.RENEWAL : priority, purpose, timeout);
                try {
                    return requireNoSwitchSince(used, pool.execute(request, connection -> {
                        requireDestination(used, connection);
                        return work.execute(connection);
                    }));
                } catch (SQLException failure) {
                    if (!SqlErrors.isLoginRefused(failure)) {
                        throw failure;
                    }
                    problem = "the database refused an additional connection: " + failure.getMessage();
                    used.problem = problem;
                }
            }
            if (warning.once()) {
                onFallback.accept(problem);
            }
            return requireNoSwitchSince(used, borrowed.execute(purpose, timeout, connection -> {
                require(used, used.destination.isDatabaseOf(connection));
                return work.execute(connection);
            }));
        }

        /** An answer of the former database must not be taken for one of the new database. */
        private <T> T requireNoSwitchSince(Route used, T result) throws SQLException {
            if (!used.destination.equals(routes.destination)) {
                throw new SQLTransientConnectionException(
                        "The DataSource has switched to another database during this call.");
            }
            return result;
        }

        /** Returns a connection that the caller may keep, and must close. */
        public Connection open() throws SQLException {
            Route used = routes.get();
            boolean isOwn = used.problemWith(table) == null;
            Connection connection = isOwn ? used.origin.open() : borrowed.open();
            try {
                require(used, !isOwn || Destination.of(connection).equals(used.destination));
            } catch (SQLException | RuntimeException failure) {
                JdbcUtils.closeConnection(connection);
                throw failure;
            }
            kept = connection;
            return connection;
        }

        @Override
        public @Nullable String describeBottleneck() {
            return borrowed.describeBottleneck();
        }

        /** Whether the last check has found that calls can bypass the application's pool. */
        public boolean bypassesPool() {
            Route known = routes.route.getIfKnown();
            return known != null && known.problemWith(table) == null;
        }

        /**
         * Notices a switch before a caller's connection is used.
         *
         * @throws PendingLookupException if the caller must return its connection first
         */
        public void follow(Session caller) {
            Route known = routes.route.getIfKnown();
            // Behind a data source of an unknown kind, only a connection that leads elsewhere hints at a switch
            if (known != null && !known.origin.isKnown()) {
                ask(caller, List.of(known.destination), () -> {
                    if (known.urlHash != caller.urlHash() || !known.destination.equals(caller.destination())) {
                        known.isOutdated = true;
                    }
                    return true;
                });
            }
            if (!routes.tryFollow(caller)) {
                throw new PendingLookupException(table);
            }
        }

        /** Repeats a read for a caller that holds a connection, which the read may be waiting for. */
        public <T> T refreshForCaller(CachedRead<T> read) {
            T value = isCurrent() && bypassesPool() ? read.refresh() : read.tryRefresh();
            if (value == null) {
                throw new PendingLookupException(table);
            }
            return value;
        }

        @Override
        public void close() {
            pool.release(this);
        }
    }
}
