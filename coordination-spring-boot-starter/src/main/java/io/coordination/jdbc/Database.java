package io.coordination.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Objects;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcOperations;

/** The database behind a data source, by the name that its driver gives it. */
record Database(String product) {

    static Database of(JdbcOperations jdbc) {
        return new Database(Objects.requireNonNull(
                jdbc.execute((Connection connection) -> connection.getMetaData().getDatabaseProductName())));
    }

    boolean isPostgres() {
        return product.equals("PostgreSQL");
    }

    boolean isH2() {
        return product.equals("H2");
    }

    boolean isMariaDbOrMySql() {
        return product.equals("MariaDB") || product.equals("MySQL");
    }

    /**
     * SQL for the microseconds since 1970 when the statement began, whatever the time zone and the transaction.
     *
     * @throws IllegalStateException if locks and states do not work on this database
     */
    String now() {
        return switch (product) {
            case "PostgreSQL" -> "cast(extract(epoch from clock_timestamp()) * 1000000 as bigint)";
            // H2 extracts an epoch by a slow division of decimals
            case "H2" -> "datediff(microsecond, timestamp '1970-01-01 00:00:00', current_timestamp at time zone 'UTC')";
            case "MariaDB", "MySQL" -> "timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))";
            default ->
                throw new IllegalStateException(
                        "Locks and shared states work on PostgreSQL, MariaDB, MySQL and H2, and not on " + product
                                + ". Name the DataSource of such a database in coordination.jdbc.data-source, or let the instances"
                                + " arbitrate: coordination.store=peers.");
        };
    }

    /** {@return what an update gave to {@code last_insert_id}; 0 if nothing} MariaDB and MySQL return no other number. */
    static long lastInsertId(JdbcOperations jdbc, String update, Object... values) {
        return Objects.requireNonNull(jdbc.execute(
                connection -> connection.prepareStatement(update, Statement.RETURN_GENERATED_KEYS),
                (PreparedStatement statement) -> {
                    new ArgumentPreparedStatementSetter(values).setValues(statement);
                    statement.executeUpdate();
                    try (ResultSet number = statement.getGeneratedKeys()) {
                        return number.next() ? number.getLong(1) : 0L;
                    }
                }));
    }
}
