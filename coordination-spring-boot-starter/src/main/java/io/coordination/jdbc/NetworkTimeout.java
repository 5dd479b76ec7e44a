package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.jdbc.internal.connection.Timeouts;
import io.coordination.jdbc.internal.dialect.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Applies network timeouts to connections. Without one, a silently dropped connection blocks its thread forever. Not
 * all drivers support them.
 *
 * @hidden
 */
@Internal
public final class NetworkTimeout {

    private NetworkTimeout() {}

    /** Runs statements on an application connection with a temporary 60 s timeout, unless the connection already has a timeout. */
    public static <T> T runWithTimeout(Connection connection, Supplier<T> statements) throws SQLException {
        return Timeouts.runWithTimeout(connection, statements);
    }

    /** {@return the driver properties that set a login timeout for the given URL} */
    public static Map<String, String> loginTimeoutProperties(String url) {
        return Dialect.ofUrl(url).loginTimeouts();
    }
}
