package io.coordination.jdbc.internal.connection;

import java.sql.Connection;
import java.sql.SQLException;

/** Work on a connection that it must not close. */
@FunctionalInterface
public interface ConnectionWork<T> {
    T execute(Connection connection) throws SQLException;
}
