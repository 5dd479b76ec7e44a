package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies network timeouts to connections. Without one, a silently dropped connection blocks its thread forever. */
public final class Timeouts {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** Longer than MariaDB's row lock wait timeout, so that it mainly affects silently dropped connections. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

    private Timeouts() {}

    /**
     * Runs statements on an application connection with a temporary 60 s timeout, unless the connection already has a
     * timeout.
     */
    public static <T> T runWithTimeout(Connection connection, Supplier<T> statements) throws SQLException {
        int original = setTimeout(connection, Math.toIntExact(DEFAULT_TIMEOUT.toMillis()));
        if (original != 0) {
            setTimeout(connection, original);
        }
        try {
            return statements.get();
        } finally {
            restore(connection, original);
        }
    }

    /** Sets the timeout and returns the previous value. */
    public static int setTimeout(Connection connection, int millis) throws SQLException {
        if (!Dialect.of(connection).hasNetworkTimeout()) {
            return millis;
        }
        try {
            int previous = connection.getNetworkTimeout();
            if (previous != millis) {
                connection.setNetworkTimeout(Runnable::run, millis);
            }
            return previous;
        } catch (SQLFeatureNotSupportedException unsupported) {
            return millis;
        }
    }

    /** Closes a connection on which another thread may be waiting, as an interrupt does not end a socket's read. */
    public static void abort(@Nullable Connection connection) {
        try {
            if (connection != null) {
                connection.abort(Runnable::run);
            }
        } catch (SQLException alreadyClosed) {
            log.debug("A connection could not be aborted", alreadyClosed);
        }
    }

    /** Restores the timeout, because not all pools reset it. */
    public static void restore(Connection connection, int millis) {
        try {
            setTimeout(connection, millis);
        } catch (SQLException ex) {
            log.debug("Could not restore the network timeout of a broken connection; leaving it to the pool", ex);
        }
    }
}
