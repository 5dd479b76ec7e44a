package io.coordination.jdbc.internal.dialect;

import java.sql.Connection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.util.StringUtils;

/** Queries for the columns of a table. All names must be plain identifiers, as they are embedded in SQL. */
public enum Catalog {
    POSTGRESQL,
    /** Also MariaDB, because each of the two drivers is used with both servers. */
    MYSQL,
    H2;

    public static Catalog of(DatabaseProduct product) {
        return switch (product) {
            case POSTGRESQL -> POSTGRESQL;
            case MYSQL, MARIADB -> MYSQL;
            case H2 -> H2;
        };
    }

    /** Returns whether the connection finds a table with the column {@code id}. Causes no SQL error if it does not. */
    public boolean hasTable(JdbcOperations jdbc, String table) {
        String query = this == POSTGRESQL ? "select count(to_regclass('" + table + "'))" : countColumns(table, "id");
        return Objects.requireNonNull(jdbc.queryForObject(query, Long.class)) > 0;
    }

    /** Returns a few of the schemas that have a table with this unqualified name. */
    public List<String> findSchemas(JdbcOperations jdbc, String table) {
        String query = this == POSTGRESQL
                ? "select schemaname from pg_tables where tablename = lower(?)"
                : "select TABLE_SCHEMA from INFORMATION_SCHEMA.TABLES where upper(TABLE_NAME) = upper(?)";
        return jdbc.query(query + " order by 1 limit 3", (row, index) -> row.getString(1), table);
    }

    /**
     * Returns a query whose count is zero while the table lacks the column. It must not wait for locks on the table.
     */
    public String countColumns(String table, String column) {
        if (this == POSTGRESQL) {
            return "select count(*) from pg_attribute where attrelid = '%s'::regclass and attname = '%s'"
                    .formatted(table, column);
        }
        int dot = table.indexOf('.');
        String schema = dot < 0 ? "schema()" : "'" + table.substring(0, dot) + "'";
        // H2 stores names in the case that its URL selects. MySQL compares them as it does in statements
        String equality = this == H2 ? "upper(%s) = upper(%s)" : "%s = %s";
        return "select count(*) from INFORMATION_SCHEMA.COLUMNS"
                + " where " + equality.formatted("TABLE_SCHEMA", schema)
                + " and " + equality.formatted("TABLE_NAME", "'" + StringUtils.unqualify(table) + "'")
                + " and " + equality.formatted("COLUMN_NAME", "'" + column + "'");
    }

    /** Returns SQL for the schema that the connection has selected, in the collation of the starter's columns. */
    public String currentSchemaSql() {
        return this == MYSQL ? "convert(database() using utf8mb4) collate utf8mb4_bin" : "current_schema";
    }

    /** Selects a schema while the statements run. */
    public <T> T callInSchema(JdbcOperations jdbc, String schema, Supplier<T> statements) {
        String query = this == POSTGRESQL ? "show search_path" : "select " + currentSchemaSql();
        String former = String.valueOf(jdbc.queryForObject(query, String.class));
        select(jdbc, this == POSTGRESQL ? '"' + schema.replace("\"", "\"\"") + '"' : schema);
        try {
            return statements.get();
        } finally {
            select(jdbc, former);
        }
    }

    private void select(JdbcOperations jdbc, String path) {
        jdbc.execute((Connection connection) -> {
            switch (this) {
                case POSTGRESQL -> new Sql("select set_config('search_path', ?, false)", path).executeOn(connection);
                case MYSQL -> connection.setCatalog(path);
                case H2 -> connection.setSchema(path);
            }
            return path;
        });
    }
}
