package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.connection.BorrowedConnections;
import io.coordination.jdbc.internal.connection.ConnectionWork;
import io.coordination.jdbc.internal.connection.Connections;
import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.jdbc.internal.connection.KnownDataSources;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.PoolState;
import io.coordination.jdbc.internal.connection.Priority;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Timeouts;
import io.coordination.runtime.internal.WarningLimit;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the connection for statements outside a transaction. That is one of the pool, unless the thread still holds
 * one: if such threads waited for a second connection, they could wait for each other. They get the one they hold if it
 * is idle, or else a free one of the pool, or else one of the starter's own. Thread-safe.
 */
public final class PoolBypass implements Connections {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** Asked of the server, because a driver does not notice a statement that changes the schema or the role. */
    private record Login(
            String url, @Nullable String schema, @Nullable String user) {
        static Login of(Connection connection) {
            return Session.onCallers(connection, jdbc -> {
                String query = "select " + jdbc.catalog().orElseThrow().currentSchemaSql() + ", current_user";
                return jdbc.query(query, (row, index) -> new Login(jdbc.url(), row.getString(1), row.getString(2)))
                        .get(0);
            });
        }
    }

    private final OwnConnections own;
    private final DataSource dataSource;
    private final Connections pooled;
    private final Substitute substitute;
    private final Map<DataSource, Login> loginsOfPools = Collections.synchronizedMap(new WeakHashMap<>());
    private final WarningLimit warning = new WarningLimit();

    public PoolBypass(OwnConnections own, Substitute substitute) {
        this.own = own;
        this.dataSource = own.dataSource();
        this.pooled = BorrowedConnections.ofCaller(dataSource);
        this.substitute = substitute;
    }

    /** For rare work that must not depend on the tenant, such as creating a table on first use. */
    public static Connections ofStore(OwnConnections own, String table) {
        DataSource source = own.dataSource();
        return new Connections() {
            @Override
            public <T> T execute(Purpose purpose, Duration timeout, ConnectionWork<T> work) throws SQLException {
                boolean mayWait = HeldConnection.find(source) == null || PoolState.hasSpareConnection(source);
                return (mayWait ? BorrowedConnections.ofStore(source) : own.share(Priority.CALLER, table))
                        .execute(purpose, timeout, work);
            }
        };
    }

    @Override
    public <T> T execute(Purpose purpose, Duration timeout, ConnectionWork<T> work) throws SQLException {
        HeldConnection held = HeldConnection.find(dataSource);
        boolean isPlain = held != null && KnownDataSources.selectsPlainHikariPool(dataSource);
        // Behind a wrapper, only a new connection shows which tenant the thread has now
        if (held == null || !isPlain && substitute.dependsOnTenant() && PoolState.hasSpareConnection(dataSource)) {
            return pooled.execute(purpose, timeout, work);
        }
        Runnable restore = held.tryEnterAutoCommit();
        if (restore != null) {
            try {
                if (accepts(held.connection(), isPlain)) {
                    return Session.onCallers(held.connection(), jdbc -> jdbc.ask(work));
                }
            } finally {
                restore.run();
            }
        }
        Optional<T> result =
                PoolState.hasSpareConnection(dataSource) ? Optional.empty() : tryOwn(held, isPlain, timeout, work);
        return result.isPresent() ? result.get() : pooled.execute(purpose, timeout, work);
    }

    /** The thread may have chosen another tenant since it got its connection, and the server may have closed that. */
    private boolean accepts(Connection held, boolean isPlain) {
        try {
            Login login = Login.of(held);
            if (isPlain && substitute.dependsOnTenant()) {
                return login.equals(loginOfPool());
            }
            return (!substitute.dependsOnTenant()
                            || login.url().equals(loginOfPool().url()))
                    && Session.onCallers(held, substitute.test()::test);
        } catch (SQLException | RuntimeException failure) {
            log.debug("Could not find out where a connection leads", failure);
            return false;
        }
    }

    private Login loginOfPool() throws SQLException {
        DataSource pool = Objects.requireNonNull(KnownDataSources.findPool(dataSource));
        Login login = loginsOfPools.get(pool);
        if (login == null) {
            login = own.lend(Timeouts.DEFAULT_TIMEOUT, Login::of);
            loginsOfPools.put(pool, login);
        }
        return login;
    }

    /** Returns empty if the work has not begun. The pool's settings lack the schema that a wrapper has chosen. */
    private <T> Optional<T> tryOwn(HeldConnection held, boolean isPlain, Duration timeout, ConnectionWork<T> work)
            throws SQLException {
        AtomicBoolean hasBegun = new AtomicBoolean();
        try {
            String schema = isPlain || !substitute.dependsOnTenant()
                    ? null
                    : Login.of(held.connection()).schema();
            Function<Session, Optional<T>> run = jdbc -> {
                hasBegun.set(isPlain || substitute.test().test(jdbc));
                return hasBegun.get() ? Optional.of(jdbc.ask(work)) : Optional.empty();
            };
            Optional<T> result = own.lend(
                    timeout,
                    connection -> Session.on(
                            connection,
                            jdbc -> schema == null
                                    ? run.apply(jdbc)
                                    : jdbc.catalog().orElseThrow().callInSchema(jdbc, schema, () -> run.apply(jdbc))));
            if (result.isPresent()) {
                return result;
            }
        } catch (SQLException | RuntimeException failure) {
            if (hasBegun.get()) {
                throw failure;
            }
            log.debug("Could not bypass the application's pool", failure);
        }
        if (warning.once()) {
            log.warn("A thread that holds a connection must wait for a second one of a full pool, because no other"
                    + " connection is known to lead to the same table. Such threads can block each other. Enlarge the"
                    + " pool, or make this call inside a transaction. If all tenants share one table of states, name its schema in"
                    + " coordination.jdbc.state-table. This is logged once.");
        }
        return Optional.empty();
    }
}
