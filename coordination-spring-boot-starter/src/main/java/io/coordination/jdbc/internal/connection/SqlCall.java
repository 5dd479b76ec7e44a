package io.coordination.jdbc.internal.connection;

import java.sql.SQLException;

/** A database call that returns a result. */
@FunctionalInterface
public interface SqlCall<T> {

    T run() throws SQLException;
}
