package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.transaction.HeldConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Provides a connection to a thread that already holds one of the pool. If such threads waited for a second one, they
 * could wait for each other. Thread-safe.
 */
public final class PoolBypass {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** Where the settings of each pool lead. */
    private static final Map<DataSource, Destination> DESTINATIONS = Collections.synchronizedMap(new WeakHashMap<>());

    private final DataSource dataSource;
    private final Predicate<Session> reachesTables;

    /** @param reachesTables accepts a connection even if it leads elsewhere than a new one would */
    PoolBypass(DataSource dataSource, Predicate<Session> reachesTables) {
        this.dataSource = dataSource;
        this.reachesTables = reachesTables;
    }

    /** Runs the work with a writable connection in auto-commit mode, or with null if the work must ask the pool. */
    <T> T call(Function<@Nullable Connection, T> work) {
        HeldConnection held = HeldConnection.find(dataSource);
        if (held == null) {
            return work.apply(null);
        }
        Runnable restore = held.isIdle() ? tryPrepare(held.connection()) : null;
        if (restore != null) {
            try {
                return work.apply(held.connection());
            } finally {
                restore.run();
            }
        }
        Connection unpooled = openIfPoolIsFull(dataSource);
        try {
            return work.apply(unpooled);
        } finally {
            JdbcUtils.closeConnection(unpooled);
        }
    }

    /** Returns an action that restores the settings, or null if the connection is broken or leads elsewhere. */
    private @Nullable Runnable tryPrepare(Connection connection) {
        Runnable restore = () -> {};
        try {
            if (connection.isValid((int) Timeouts.DEFAULT_TIMEOUT.toSeconds())) {
                boolean wasAutoCommit = connection.getAutoCommit();
                boolean wasReadOnly = connection.isReadOnly();
                restore = () -> restore(connection, wasAutoCommit, wasReadOnly);
                if (!wasAutoCommit) {
                    connection.setAutoCommit(true);
                }
                if (wasReadOnly) {
                    connection.setReadOnly(false);
                }
                if (Database.callOnCallers(connection, reachesTables::test) || leadsWherePoolLeads(connection)) {
                    return restore;
                }
            }
        } catch (SQLException | RuntimeException failure) {
            log.debug("Could not use the connection that this thread holds", failure);
        }
        restore.run();
        return null;
    }

    private static void restore(Connection connection, boolean autoCommit, boolean readOnly) {
        try {
            if (readOnly) {
                connection.setReadOnly(true);
            }
            if (!autoCommit) {
                connection.setAutoCommit(false);
            }
        } catch (SQLException failure) {
            log.debug("Could not restore the settings of a broken connection; leaving it to the pool", failure);
        }
    }

    /** The connection may have the schema of a tenant, or a router may choose another pool by now. */
    private boolean leadsWherePoolLeads(Connection connection) throws SQLException {
        DataSource pool = KnownDataSources.findPool(dataSource);
        if (pool == null) {
            return false;
        }
        Destination expected = DESTINATIONS.get(pool);
        if (expected == null) {
            try (Connection unpooled = KnownDataSources.openWithSettings(pool, dialect -> null)) {
                expected = Destination.of(unpooled);
            }
            DESTINATIONS.put(pool, expected);
        }
        return expected.equals(Destination.of(connection));
    }

    /** Like {@link BorrowedConnections#ofStore}, for rare work on a caller's thread, such as creating a table on first use. */
    public static Connections ofStore(DataSource dataSource) {
        Connections pooled = BorrowedConnections.ofStore(dataSource);
        DataSource target = pooled.dataSource();
        return new BorrowedConnections(target, () -> {
            Connection unpooled = HeldConnection.find(target) == null ? null : openIfPoolIsFull(target);
            return unpooled == null ? pooled.open() : unpooled;
        });
    }

    private static @Nullable Connection openIfPoolIsFull(DataSource dataSource) {
        try {
            return KnownDataSources.isPlainHikariPool(dataSource) && !PoolState.hasSpareConnection(dataSource)
                    ? KnownDataSources.openWithSettings(dataSource, dialect -> null)
                    : null;
        } catch (SQLException failure) {
            log.debug("Could not bypass the application's pool", failure);
            return null;
        }
    }
}
