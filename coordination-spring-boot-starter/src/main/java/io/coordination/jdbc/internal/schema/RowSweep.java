package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Deletes unused rows from a table that has only an index on its ids. It walks through the ids in pages, so each row is read once, and no statement takes longer as the table grows.
 *
 * @param isUnused returns the condition for the rows to delete
 */
public record RowSweep(Database database, String table, Function<Dialect, Sql> isUnused) {

    /** Small enough for a statement's timeout even if each row must be read from the disk. */
    private static final int PAGE_SIZE = 1_000;

    private static final int DELETE_BATCH_SIZE = 512;

    private record Page(int rows, String lastId) {
        static final Page BEFORE_FIRST = new Page(PAGE_SIZE, "");

        boolean isLast() {
            return rows < PAGE_SIZE;
        }
    }

    /** Returns the number of deleted rows. Locks only those rows, and only for one short statement. */
    public int run() {
        int deleted = 0;
        Page page = Page.BEFORE_FIRST;
        while (!page.isLast()) {
            String after = page.lastId();
            page = readPage(database, table, after);
            for (List<String> ids : Sql.split(findUnused(after, page.lastId()), DELETE_BATCH_SIZE)) {
                deleted += delete(ids);
            }
        }
        return deleted;
    }

    /** Whether the table has at least this number of rows. Stops reading when it has found them. */
    public static boolean hasRows(Database database, String table, int rows) {
        int found = 0;
        Page page = Page.BEFORE_FIRST;
        while (found < rows && !page.isLast()) {
            page = readPage(database, table, page.lastId());
            found += page.rows();
        }
        return found >= rows;
    }

    private static Page readPage(Database database, String table, String after) {
        return database.query(
                        Purpose.OTHER,
                        dialect -> new Sql(
                                "select count(*), max(id) from (select id from " + table + " where id > ? order by id"
                                        + dialect.limit(PAGE_SIZE) + ") page",
                                after),
                        (row, index) -> new Page(row.getInt(1), Objects.requireNonNullElse(row.getString(2), after)))
                .get(0);
    }

    private List<String> findUnused(String after, String lastId) {
        return database.query(
                Purpose.OTHER,
                dialect -> new Sql(
                                "select id from " + dialect.tableReferenceById(table)
                                        + " where id > ? and id <= ? and ",
                                after,
                                lastId)
                        .add(isUnused.apply(dialect)),
                (row, index) -> row.getString(1));
    }

    private int delete(List<String> ids) {
        return database.call(jdbc -> {
            Dialect dialect = jdbc.dialect();
            Sql delete = dialect.deleteByIds(table, ids).add(" and ").add(isUnused.apply(dialect));
            return dialect.update(jdbc, delete, Commit.MAY_BE_LOST);
        });
    }
}
