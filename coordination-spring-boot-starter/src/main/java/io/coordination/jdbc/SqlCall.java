package io.coordination.jdbc;

import java.sql.SQLException;

/** Work with a database that has a result. */
@FunctionalInterface
interface SqlCall<T> {

    T run() throws SQLException;
}
