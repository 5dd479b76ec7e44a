package io.coordination.jdbc.internal.topic;

import io.coordination.jdbc.internal.connection.CachedRead;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.jdbc.internal.sql.Sql;
import io.coordination.work.internal.Headers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The column {@code headers}, which tables lack until the scripts of release 0.4 have run. Thread-safe. */
public final class HeadersColumn {

    private static final long RECHECK_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final List<String> tables;

    private final CachedRead<Boolean> exists;

    private volatile long checkedAt;

    public HeadersColumn(Database database, List<String> tables) {
        this.tables = tables;
        this.exists = new CachedRead<>(() -> {
            boolean isFound = database.call(
                    jdbc -> tables.stream().allMatch(table -> TableFormat.hasColumn(jdbc, table, "headers")));
            checkedAt = System.nanoTime();
            return isFound;
        });
    }

    /**
     * Whether all the tables have the column. Only the first call blocks, so it must not hold a connection of theirs.
     */
    public boolean exists() {
        return exists.get();
    }

    /** Looks for a missing column again, at most once a minute. */
    public void refresh() {
        if (!exists() && System.nanoTime() - checkedAt > RECHECK_INTERVAL_NANOS) {
            exists.refresh();
        }
    }

    /** Returns the expression that selects the column. */
    public String select() {
        return exists() ? "headers" : "''";
    }

    /** Returns an insert of one row, with the headers if there is a column for them. */
    public Sql insert(String table, String columns, Sql values, Map<String, String> headers) {
        Headers all = Headers.of(headers);
        if (all.isRequired() && !exists()) {
            throw new IllegalStateException("A durable message with headers cannot be stored. " + describeMissing());
        }
        return all.isEmpty() || !exists()
                ? new Sql("insert into " + table + " (" + columns + ") values (")
                        .add(values)
                        .add(")")
                : new Sql("insert into " + table + " (" + columns + ", headers) values (")
                        .add(values)
                        .add(", ?)", all.toBase64());
    }

    public String describeMissing() {
        return "The column \"headers\" is missing in " + String.join(" or ", tables)
                + ". Run the starter's scripts for release 0.4.";
    }
}
