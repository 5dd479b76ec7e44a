package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Catalog;
import io.coordination.jdbc.internal.transaction.HeldConnection;
import io.coordination.runtime.internal.WarningLimit;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Provides a connection to a thread that already holds one of the pool. If such threads waited for a second one, they
 * could wait for each other. It prefers the held connection, then a free one of the pool, then one beside the pool.
 * Thread-safe.
 */
public final class PoolBypass {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** Asked of the server, because a driver does not notice a statement that changes the schema or the role. */
    private record Login(
            String url, @Nullable String schema, @Nullable String user) {

        static Login of(Connection connection) {
            return Database.callOnCallers(connection, jdbc -> {
                String query = "select " + jdbc.catalog().orElseThrow().currentSchemaSql() + ", current_user";
                return jdbc.query(query, (row, index) -> new Login(jdbc.url(), row.getString(1), row.getString(2)))
                        .get(0);
            });
        }
    }

    private final DataSource dataSource;
    private final Substitute substitute;
    private final Map<DataSource, Login> loginsOfPools = Collections.synchronizedMap(new WeakHashMap<>());
    private final WarningLimit warning = new WarningLimit();

    PoolBypass(DataSource dataSource, Substitute substitute) {
        this.dataSource = dataSource;
        this.substitute = substitute;
    }

    /** Runs the work with a writable connection in auto-commit mode, or with null if the work must ask the pool. */
    <T> T call(Function<@Nullable Connection, T> work) {
        HeldConnection held = HeldConnection.find(dataSource);
        if (held == null) {
            return work.apply(null);
        }
        boolean isPlain = KnownDataSources.selectsPlainHikariPool(dataSource);
        if (!isPlain && substitute.isLastResort() && PoolState.hasSpareConnection(dataSource)) {
            return work.apply(null);
        }
        Runnable restore = held.tryEnterAutoCommit();
        if (restore != null) {
            try {
                if (accepts(held.connection(), isPlain)) {
                    return work.apply(held.connection());
                }
            } finally {
                restore.run();
            }
        }
        if (PoolState.hasSpareConnection(dataSource)) {
            return work.apply(null);
        }
        Connection unpooled = isPlain ? tryOpen(dataSource) : restore == null ? tryOpenLike(held.connection()) : null;
        if (unpooled == null && warning.once()) {
            log.warn("A thread that holds a connection must wait for a second one of a full pool, because no other"
                    + " connection is known to lead to the same table. Such threads can block each other. Make this"
                    + " call inside a transaction. If all tenants share one table of states, name its schema in"
                    + " coordination.jdbc.state-table. This is logged once.");
        }
        try {
            return work.apply(unpooled);
        } finally {
            JdbcUtils.closeConnection(unpooled);
        }
    }

    /** The thread may have chosen another tenant since it got its connection, and the server may have closed that. */
    private boolean accepts(Connection connection, boolean isPlain) {
        try {
            Login login = Login.of(connection);
            if (isPlain && substitute.isLastResort()) {
                return login.equals(loginOfPool());
            }
            return (!substitute.isLastResort()
                            || login.url().equals(loginOfPool().url()))
                    && Database.callOnCallers(connection, substitute.test()::test);
        } catch (SQLException | RuntimeException failure) {
            log.debug("Could not find out where a connection leads", failure);
            return false;
        }
    }

    private Login loginOfPool() throws SQLException {
        DataSource pool = Objects.requireNonNull(KnownDataSources.findPool(dataSource));
        Login login = loginsOfPools.get(pool);
        if (login == null) {
            try (Connection unpooled = KnownDataSources.openWithSettings(pool, dialect -> null)) {
                login = Login.of(unpooled);
            }
            loginsOfPools.put(pool, login);
        }
        return login;
    }

    /** Replaces a held connection that is busy. The pool's settings lack the schema that its wrapper has chosen. */
    private @Nullable Connection tryOpenLike(Connection held) {
        Connection unpooled = tryOpen(dataSource);
        try {
            if (unpooled != null && substitute.isLastResort()) {
                String schema = Login.of(held).schema();
                if (Database.callOnCallers(unpooled, Session::catalog).orElseThrow() == Catalog.MYSQL) {
                    unpooled.setCatalog(schema);
                } else {
                    unpooled.setSchema(schema);
                }
            }
            if (unpooled != null && accepts(unpooled, false)) {
                return unpooled;
            }
        } catch (SQLException | RuntimeException failure) {
            log.debug("Could not select the schema of the connection that this thread holds", failure);
        }
        JdbcUtils.closeConnection(unpooled);
        return null;
    }

    /** Like {@link BorrowedConnections#ofStore}, for rare work on a caller's thread, such as creating a table on first use. */
    public static Connections ofStore(DataSource dataSource, ConnectionGroup own) {
        Connections pooled = BorrowedConnections.ofStore(dataSource);
        DataSource target = pooled.dataSource();
        return new BorrowedConnections(target, () -> {
            if (HeldConnection.find(target) == null || PoolState.hasSpareConnection(target)) {
                return pooled.open();
            }
            Connection unpooled =
                    KnownDataSources.isPlainHikariPool(target) ? tryOpen(target) : own.openIfVerified(target);
            return unpooled == null ? pooled.open() : unpooled;
        });
    }

    private static @Nullable Connection tryOpen(DataSource dataSource) {
        try {
            return KnownDataSources.openWithSettings(dataSource, dialect -> null);
        } catch (SQLException failure) {
            log.debug("Could not bypass the application's pool", failure);
            return null;
        }
    }
}
