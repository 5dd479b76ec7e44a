package io.coordination.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Without a network timeout, a connection that was cut silently blocks its thread for ever. Not every driver has one. */
public final class NetworkTimeout {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** Longer than the wait for a locked row in MariaDB, so that it mostly ends connections that were cut silently. */
    static final Duration LONG = Duration.ofSeconds(60);

    private NetworkTimeout() {}

    /** Runs statements on a connection of the application. It has a timeout of 60 s meanwhile, unless it has one of its own. */
    public static <T> T during(Connection connection, Supplier<T> statements) throws SQLException {
        int usual = set(connection, Math.toIntExact(LONG.toMillis()));
        if (usual != 0) {
            set(connection, usual);
        }
        try {
            return statements.get();
        } finally {
            restore(connection, usual);
        }
    }

    /** {@return the properties that make the driver of a URL give up a login which gets no answer} */
    public static Map<String, String> ofLogin(String url) {
        return Dialect.ofUrl(url).loginTimeouts();
    }

    /** Returns the timeout before. */
    static int set(Connection connection, int millis) throws SQLException {
        if (!Dialect.of(connection).hasNetworkTimeout()) {
            return millis;
        }
        try {
            int before = connection.getNetworkTimeout();
            if (before != millis) {
                connection.setNetworkTimeout(Runnable::run, millis);
            }
            return before;
        } catch (SQLFeatureNotSupportedException notThere) {
            return millis;
        }
    }

    /** Not every pool does this. */
    static void restore(Connection connection, int millis) {
        try {
            set(connection, millis);
        } catch (SQLException broken) {
            log.debug("A connection is broken, which its pool will find out", broken);
        }
    }
}
