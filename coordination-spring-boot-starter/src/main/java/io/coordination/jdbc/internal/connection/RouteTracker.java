package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.connection.ConnectionPool.Request;
import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.runtime.internal.Futures;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;

/**
 * Finds out where a data source leads, and notices when the application switches it to another database.
 *
 * <p>A check compares a connection of the pool with one that has the pool's settings. It runs when the pool or its URL
 * has been replaced, and when a connection leads elsewhere. Callers that wait for the starter may hold all connections
 * of the pool. So if the pool does not answer in time, its settings are trusted until it does, provided that they have
 * been right before or that a caller's connection leads to the same place. Thread-safe.
 */
final class RouteTracker {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TRUST_SETTINGS_AFTER = Duration.ofSeconds(1);

    /** How often own connections are tried again while the application's pool is used. */
    private static final long RETRY_INTERVAL = Duration.ofMinutes(1).toNanos();

    /** One lost connection does not show that the settings are useless. */
    private static final int MAX_ATTEMPTS = 3;

    final Set<String> tables = ConcurrentHashMap.newKeySet();
    final List<Runnable> switchListeners = new CopyOnWriteArrayList<>();
    final CachedRead<Route> route = new CachedRead<>(this::checkIfDue);

    /** Changes before the listeners are told of a switch, whereas the route changes after them. */
    volatile @Nullable Destination destination;

    private final DataSource dataSource;
    private final ConnectionPool pool;
    private final Connections borrowed;
    private volatile @Nullable Destination ofLastCaller;

    RouteTracker(DataSource dataSource, ConnectionPool pool, Connections borrowed) {
        this.dataSource = dataSource;
        this.pool = pool;
        this.borrowed = borrowed;
    }

    /** Returns null if the data source may lead elsewhere by now. Takes no connection. */
    @Nullable
    Route getIfCurrent() {
        Route known = route.getIfKnown();
        return known != null && !known.isOutdated && known.origin.isCurrent(dataSource) ? known : null;
    }

    private @Nullable Route getUnlessDue() {
        Route known = getIfCurrent();
        return known == null || known.problem != null && System.nanoTime() - known.checkedAt > RETRY_INTERVAL
                ? null
                : known;
    }

    /** May wait for the application's pool. If that fails, the next call checks again. */
    Route get() throws SQLException {
        try {
            return Objects.requireNonNullElseGet(getUnlessDue(), route::refresh);
        } catch (DataAccessException failure) {
            throw Objects.requireNonNullElseGet(SqlErrors.sqlCause(failure), () -> new SQLException(failure));
        }
    }

    /**
     * Checks for a caller that holds a connection, which may be the one that the check is waiting for. Returns false if
     * it must return that connection, which may belong to a tenant or may show a switch.
     */
    boolean tryFollow(Session caller) {
        Route known = getIfCurrent();
        if (known != null && !known.isAssumed) {
            return true;
        }
        Destination ofCaller = caller.destination();
        ofLastCaller = ofCaller;
        Route checked = known == null ? route.tryRefresh() : known;
        Route last = route.getIfKnown();
        // Another schema under the same URL of an unknown pool is usually that of a tenant
        return checked != null && !checked.isAssumed
                || last != null
                        && (last.destination.equals(ofCaller)
                                || !last.origin.isKnown() && last.urlHash == caller.urlHash());
    }

    private Route checkIfDue() {
        Route former = route.getIfKnown();
        if (former != null && getUnlessDue() != null) {
            return former;
        }
        pool.closeIdle();
        Route next = check(Origin.of(dataSource), former);
        destination = next.destination;
        if (former != null && !former.destination.equals(next.destination)) {
            log.info("A DataSource leads to another database or schema now. The starter follows it.");
            // Until the listeners have returned, other callers wait for the check
            former.isOutdated = true;
            switchListeners.forEach(Runnable::run);
        }
        return next;
    }

    private Route check(Origin origin, @Nullable Route former) {
        boolean isPlain = KnownDataSources.isPlainHikariPool(dataSource);
        Route pooled = null;
        for (int attempt = 1; ; attempt++) {
            Route own;
            Set<String> unreadable = new HashSet<>();
            try {
                own = pool.execute(
                        new Request(origin, Priority.RENEWAL, Purpose.OTHER, TIMEOUT),
                        connection -> Session.on(connection, jdbc -> {
                            tables.stream()
                                    .filter(table -> !isPlain && !canRead(jdbc, table))
                                    .forEach(unreadable::add);
                            return new Route(origin, jdbc);
                        }));
            } catch (SQLException | DataAccessException failure) {
                pooled = pooled == null ? inspectPooled(origin, Set.of()) : pooled;
                if (attempt < MAX_ATTEMPTS && SqlErrors.isConnectionFailure(failure)) {
                    continue;
                }
                pooled.problem = String.valueOf(failure.getMessage());
                return pooled;
            }
            // The first check also starts the pool, which the application may rely on
            return isPlain && former != null
                    ? own
                    : compareWithPool(
                            own, unreadable, isPlain || former != null && former.problem == null && !former.isOutdated);
        }
    }

    private Route compareWithPool(Route own, Set<String> unreadable, boolean areSettingsTrusted) {
        CompletableFuture<Route> compared = WithoutTenant.start(() -> {
            Route pooled = inspectPooled(own.origin, unreadable);
            pooled.problem = Route.DIFFERENCE;
            own.deniedTables.addAll(pooled.deniedTables);
            return pooled.destination.equals(own.destination) ? own : pooled;
        });
        do {
            if (Futures.await(compared, TRUST_SETTINGS_AFTER) || compared.isDone()) {
                return Futures.join(compared);
            }
        } while (!areSettingsTrusted && !own.destination.equals(ofLastCaller));
        own.isAssumed = !KnownDataSources.isPlainHikariPool(dataSource);
        Object unused = compared.whenComplete((confirmed, failure) -> {
            if (own.equals(confirmed)) {
                own.isAssumed = false;
            } else {
                ofLastCaller = failure == null ? null : ofLastCaller;
                own.isOutdated = true;
            }
        });
        return own;
    }

    /** @param unreadable the tables that an own connection cannot read */
    private Route inspectPooled(Origin origin, Set<String> unreadable) {
        try {
            return borrowed.execute(
                    Purpose.OTHER,
                    TIMEOUT,
                    connection -> Session.on(connection, jdbc -> {
                        Route pooled = new Route(origin, jdbc);
                        unreadable.stream()
                                .filter(table -> canRead(jdbc, table))
                                .forEach(pooled.deniedTables::add);
                        return pooled;
                    }));
        } catch (SQLException failure) {
            throw new CannotGetJdbcConnectionException("Failed to find out where the DataSource leads", failure);
        }
    }

    /** Asks the catalog first, so that the table of an unused feature causes no error. */
    private static boolean canRead(Session jdbc, String table) {
        try {
            return jdbc.catalog().map(catalog -> catalog.hasTable(jdbc, table)).orElse(true)
                    && jdbc.queryForList("select id from " + table + " where id = ''")
                            .isEmpty();
        } catch (DataAccessException failure) {
            if (SqlErrors.isConnectionFailure(failure)) {
                throw failure;
            }
            return false;
        }
    }
}
