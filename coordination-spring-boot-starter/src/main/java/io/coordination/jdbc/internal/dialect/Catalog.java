package io.coordination.jdbc.internal.dialect;

import java.sql.Connection;
import java.util.Locale;
import java.util.Optional;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.util.StringUtils;

/** Queries for the columns and indexes of a table. All names must be plain identifiers, as they are embedded in SQL. */
public enum Catalog {
    POSTGRESQL,
    /** Also MariaDB, because each of the two drivers is used with both servers. */
    MYSQL,
    H2;

    /** Returns the catalog for the name of a supported database, in any case. */
    public static Optional<Catalog> of(String product) {
        return switch (product.toLowerCase(Locale.ROOT)) {
            case "postgresql" -> Optional.of(POSTGRESQL);
            case "mysql", "mariadb" -> Optional.of(MYSQL);
            case "h2" -> Optional.of(H2);
            default -> Optional.empty();
        };
    }

    /**
     * Returns whether a supported database has a table with the column {@code id}. Causes no SQL error if it has not.
     */
    public static boolean hasTable(JdbcOperations jdbc, String table) {
        return of(String.valueOf(jdbc.execute(
                        (Connection connection) -> connection.getMetaData().getDatabaseProductName())))
                .map(catalog -> catalog == POSTGRESQL
                        ? "select count(to_regclass('" + table + "'))"
                        : catalog.countColumns(table, "id"))
                .map(query -> jdbc.queryForObject(query, Long.class))
                .filter(count -> count > 0)
                .isPresent();
    }

    public String countColumns(String table, String column) {
        return switch (this) {
            case POSTGRESQL ->
                "select count(*) from pg_attribute where attrelid = '%s'::regclass and attname = '%s'"
                        .formatted(table, column);
            case MYSQL, H2 -> countInInformationSchema("COLUMNS", table, "COLUMN_NAME", column);
        };
    }

    public String countIndexes(String table, String index) {
        return switch (this) {
            case POSTGRESQL ->
                ("select count(*) from pg_index join pg_class on pg_class.oid = indexrelid"
                                + " where indrelid = '%s'::regclass and relname = lower('%s')")
                        .formatted(table, index);
            case MYSQL -> countInInformationSchema("STATISTICS", table, "INDEX_NAME", index);
            case H2 -> countInInformationSchema("INDEXES", table, "INDEX_NAME", index);
        };
    }

    /** H2 stores names in the case that its URL selects. MySQL compares them as it does in statements. */
    private String countInInformationSchema(String view, String table, String nameColumn, String name) {
        int dot = table.indexOf('.');
        String schema = dot < 0 ? "schema()" : "'" + table.substring(0, dot) + "'";
        String equality = this == H2 ? "upper(%s) = upper(%s)" : "%s = %s";
        return "select count(*) from INFORMATION_SCHEMA." + view
                + " where " + equality.formatted("TABLE_SCHEMA", schema)
                + " and " + equality.formatted("TABLE_NAME", "'" + StringUtils.unqualify(table) + "'")
                + " and " + equality.formatted(nameColumn, "'" + name + "'");
    }
}
