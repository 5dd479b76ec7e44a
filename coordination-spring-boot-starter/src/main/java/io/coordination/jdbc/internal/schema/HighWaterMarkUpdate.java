package io.coordination.jdbc.internal.schema;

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

    public String id() {
        return (String) values.get(0);
    }

    public String column() {
        return columns.getLast();
    }

    public Object number() {
        return values.getLast();
    }

    public String insertSql(String alias) {
        return "insert into " + table + alias + " (" + String.join(", ", columns) + ") values ("
                + "?, ".repeat(values.size() - 1) + "?)";
    }

    public boolean update(JdbcOperations jdbc) {
        String sql =
                "update " + table + " set " + column() + " = ? where id = ? and " + column() + " " + operator + " ?";
        return jdbc.update(sql, number(), id(), number()) == 1;
    }

    /** Returns the stored number, or an empty list if the row does not exist. */
    public List<Long> readStoredNumber(JdbcOperations jdbc, String lockClause) {
        return jdbc.query(
                "select " + column() + " from " + table + " where id = ?" + lockClause,
                (row, index) -> row.getLong(1),
                id());
    }
}
