package io.coordination.jdbc.internal.sql;

import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * A number to store in a {@code HighWaterMarks} row.
 *
 * @param columns the columns to insert, with the id first and the number last
 * @param values the values of those columns
 * @param operator {@code <} or {@code <=}: the comparison that must hold between the stored number and its replacement
 */
public record HighWaterMarkUpdate(String table, List<String> columns, List<Object> values, String operator) {

    /** An optional column that rises with each update; see {@code FenceRows}. */
    public static final String USED_AT = "used_at";

    public HighWaterMarkUpdate withUsedAt(long millis) {
        List<String> allColumns = new ArrayList<>(columns);
        List<Object> allValues = new ArrayList<>(values);
        allColumns.add(1, USED_AT);
        allValues.add(1, millis);
        return new HighWaterMarkUpdate(table, allColumns, allValues, operator);
    }

    public String id() {
        return (String) values.get(0);
    }

    public String column() {
        return columns.get(columns.size() - 1);
    }

    public Object number() {
        return values.get(values.size() - 1);
    }

    /**
     * Builds the insert statement.
     *
     * @param number the SQL expression for the last parameter
     */
    public String insertSql(String alias, String number) {
        return "insert into " + table + alias + " (" + String.join(", ", columns) + ") values ("
                + "?, ".repeat(values.size() - 1) + number + ")";
    }

    /**
     * Returns the further assignment that raises {@link #USED_AT}, or an empty string.
     *
     * @param stored the qualifier for columns of the stored row
     * @param inserted the SQL expression for the new value
     */
    public String usedAtAssignment(String stored, String inserted) {
        return columns.contains(USED_AT)
                ? ", used_at = greatest(coalesce(" + stored + "used_at, 0) + 1, " + inserted + ")"
                : "";
    }

    public boolean update(JdbcOperations jdbc) {
        Sql sql = new Sql("update " + table + " set " + column() + " = ?", number());
        if (columns.contains(USED_AT)) {
            sql.add(usedAtAssignment("", "cast(? as bigint)"), values.get(1));
        }
        sql.add(" where id = ? and " + column() + " " + operator + " ?", id(), number());
        return jdbc.update(sql.text(), sql.values()) == 1;
    }

    /** Returns the stored number, or an empty list if the row does not exist. */
    public List<Long> readStoredNumber(JdbcOperations jdbc, String lockClause) {
        return jdbc.query(
                "select " + column() + " from " + table + " where id = ?" + lockClause,
                (row, index) -> row.getLong(1),
                id());
    }
}
