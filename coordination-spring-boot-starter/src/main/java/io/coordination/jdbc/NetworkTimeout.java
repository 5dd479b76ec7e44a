package io.coordination.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Without a network timeout, a connection that was cut silently blocks its thread for ever. Not every driver has one. */
final class NetworkTimeout {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private NetworkTimeout() {}

    /** Returns the timeout before. */
    static int set(Connection connection, int millis) throws SQLException {
        try {
            int before = connection.getNetworkTimeout();
            if (before != millis) {
                connection.setNetworkTimeout(Runnable::run, millis);
            }
            return before;
        } catch (SQLException notThere) {
            // Not every driver says so with a SQLFeatureNotSupportedException
            if (connection.isClosed()) {
                throw notThere;
            }
            return millis;
        }
    }

    /** As {@link #set}, but a timeout that the application has chosen stays. */
    static int setIfAbsent(Connection connection, int millis) throws SQLException {
        int before = set(connection, millis);
        if (before != 0) {
            set(connection, before);
        }
        return before;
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
