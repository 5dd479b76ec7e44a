package io.coordination.jdbc;

import java.sql.SQLException;

/** A database call that returns a result. */
@FunctionalInterface
interface SqlCall<T> {

    T run() throws SQLException;
}
