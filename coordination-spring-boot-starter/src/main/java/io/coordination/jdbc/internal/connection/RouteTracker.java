package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.connection.ConnectionPool.Request;
import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.runtime.internal.Delays;
import io.coordination.runtime.internal.Mutex;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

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
    private static final Duration MAX_WAIT_OF_CALLER = Duration.ofSeconds(2);

    /** How often own connections are tried again while the application's pool is used. */
    private static final long RETRY_INTERVAL = Duration.ofMinutes(1).toNanos();

    /** One lost connection does not show that the settings are useless. */
    private static final int MAX_ATTEMPTS = 3;

    /** @param isConfirmed false while the settings are only trusted */
    record State(Route route, Origin origin, boolean isConfirmed, long checkedAt, AtomicBoolean isOutdated) {}

    private final class Check {
        final Origin origin;
        final long startedAt = System.nanoTime();
        final CompletableFuture<Optional<Route>> bySettings = new CompletableFuture<>();
        final CompletableFuture<State> result;
        volatile long askedPoolAt = startedAt;

        Check(Origin origin) {
            this.origin = origin;
            this.result = WithoutTenant.start(() -> install(find(this), origin, true, startedAt));
        }

        boolean endsWithin(Duration wait) {
            bySettings.join();
            Duration remaining = wait.minusNanos(System.nanoTime() - askedPoolAt);
            return Delays.completeOnTimeout(result.handle((state, failure) -> true), false, remaining)
                    .join();
        }
    }

    final Set<String> tables = ConcurrentHashMap.newKeySet();
    final List<Runnable> switchListeners = new CopyOnWriteArrayList<>();
    private final DataSource dataSource;
    private final ConnectionPool pool;
    private final Connections borrowed;
    private final Mutex lock = new Mutex();
    private @Nullable Check check;
    private volatile @Nullable State state;

    /** Changes before the listeners are told of a switch, whereas the state changes after them. */
    private volatile @Nullable Destination destination;

    RouteTracker(DataSource dataSource, ConnectionPool pool, Connections borrowed) {
        this.dataSource = dataSource;
        this.pool = pool;
        this.borrowed = borrowed;
    }

    /** Returns null if a check is due. Takes no connection. */
    @Nullable
    State getIfCurrent() {
        State known = state;
        return known != null && !known.isOutdated().get() && known.origin().isCurrent(dataSource) ? known : null;
    }

    /** Returns the result of the last check, even if another one is due. */
    @Nullable
    State last() {
        return state;
    }

    boolean leadsTo(Destination expected) {
        return expected.equals(destination);
    }

    /** May wait for the application's pool. If that fails, the next call checks again. */
    State get() throws SQLException {
        State known = getIfCurrent();
        if (known == null) {
            Check started = startCheck();
            return trustSettingsIfSlow(started, null)
                    ? Objects.requireNonNull(state)
                    : WithoutTenant.await(started.result);
        }
        if (!known.isConfirmed()
                || known.route().problem() != null && System.nanoTime() - known.checkedAt() > RETRY_INTERVAL) {
            startCheck();
        }
        return known;
    }

    /**
     * For a caller that holds a connection, which may be the one that the check is waiting for. Returns null if it must
     * return that connection, because it may have a tenant or may show a switch.
     *
     * @param isNew whether this connection is seen for the first time
     */
    @Nullable
    State getFor(Session caller, boolean isNew) throws SQLException {
        State known = getIfCurrent();
        // Behind a data source of an unknown kind, only a connection that leads elsewhere hints at a switch
        if (known != null
                && known.isConfirmed()
                && (known.origin().isKnown() || !isNew || isFrom(known.route(), caller))) {
            return known;
        }
        Destination ofCaller = caller.destination();
        Check started = startCheck();
        boolean isTrusted = trustSettingsIfSlow(started, ofCaller) && leadsTo(ofCaller);
        if (!isTrusted && started.endsWithin(MAX_WAIT_OF_CALLER)) {
            return WithoutTenant.await(started.result);
        }
        known = state;
        // Another schema under the same URL of an unknown pool is usually that of a tenant
        boolean mayGoOn = known != null
                && (leadsTo(ofCaller)
                        || !known.origin().isKnown() && known.route().urlHash() == caller.urlHash());
        return mayGoOn ? known : null;
    }

    private static boolean isFrom(Route route, Session caller) {
        return route.urlHash() == caller.urlHash() && route.destination().equals(caller.destination());
    }

    /** Waits for a check that is in progress, whatever its result. */
    void awaitCheck() {
        Optional.ofNullable(lock.<@Nullable Check>call(() -> check))
                .ifPresent(started ->
                        started.result.handle((found, failure) -> true).join());
    }

    private Check startCheck() {
        return lock.call(() -> {
            if (check == null || check.result.isDone() || !check.origin.isCurrent(dataSource)) {
                if (state != null && getIfCurrent() == null) {
                    pool.closeIdle();
                }
                check = new Check(Origin.withoutTenant(dataSource));
            }
            return check;
        });
    }

    private boolean trustSettingsIfSlow(Check started, @Nullable Destination ofCaller) {
        State former = state;
        boolean wereRight = former != null && former.route().problem() == null;
        Optional<Route> trusted = started.endsWithin(TRUST_SETTINGS_AFTER)
                ? Optional.empty()
                : started.bySettings
                        .join()
                        .filter(route -> wereRight || route.destination().equals(ofCaller));
        trusted.ifPresent(route -> install(route.comparedWith(route), started.origin, false, started.startedAt));
        return trusted.isPresent();
    }

    private Route find(Check running) throws SQLException {
        boolean isPlain = KnownDataSources.isPlainHikariPool(dataSource);
        List<String> compared = isPlain || !running.origin.isKnown() ? List.of() : List.copyOf(tables);
        ConnectionWork<Route> inspect = connection -> Route.of(connection, compared);
        Request request = new Request(running.origin, Priority.RENEWAL, Purpose.OTHER, TIMEOUT);
        Route pooled = null;
        for (int attempt = 1; ; attempt++) {
            Route own = null;
            Exception failure = null;
            try {
                own = pool.execute(request, inspect);
            } catch (SQLException | DataAccessException unusable) {
                failure = unusable;
            } finally {
                running.askedPoolAt = attempt == 1 ? System.nanoTime() : running.askedPoolAt;
                running.bySettings.complete(Optional.ofNullable(own));
            }
            if (own != null && isPlain) {
                return own;
            }
            pooled = pooled == null ? borrowed.execute(Purpose.OTHER, TIMEOUT, inspect) : pooled;
            if (own != null) {
                return own.comparedWith(pooled);
            }
            if (attempt == MAX_ATTEMPTS || !SqlErrors.isConnectionFailure(Objects.requireNonNull(failure))) {
                return pooled.withProblem(
                        String.valueOf(Objects.requireNonNull(failure).getMessage()));
            }
        }
    }

    /** Uses the application's pool until the next check. */
    void fallBack(State refused, String reason) {
        lock.run(() -> {
            if (refused.equals(state) && !refused.isOutdated().get()) {
                install(refused.route().withProblem(reason), refused.origin(), true, System.nanoTime());
            }
        });
    }

    /** Returns the state that applies from now on, which is that of a later check if there has been one. */
    private State install(Route route, Origin origin, boolean isConfirmed, long checkedAt) {
        return lock.call(() -> {
            State former = state;
            if (former != null
                    && (checkedAt - former.checkedAt() < 0 || checkedAt == former.checkedAt() && !isConfirmed)) {
                return former;
            }
            destination = route.destination();
            if (former != null && !former.route().destination().equals(destination)) {
                log.info("A DataSource leads to another database or schema now. The starter follows it.");
                // Until the listeners have returned, other callers wait for the check
                former.isOutdated().set(true);
                switchListeners.forEach(Runnable::run);
            }
            State next = new State(route, origin, isConfirmed, checkedAt, new AtomicBoolean());
            state = next;
            return next;
        });
    }
}
