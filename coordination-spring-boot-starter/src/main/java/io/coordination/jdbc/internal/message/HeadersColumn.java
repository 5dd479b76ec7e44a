package io.coordination.jdbc.internal.message;

import io.coordination.jdbc.internal.connection.CachedRead;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.work.internal.Headers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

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

    /** Like {@link #exists}, but does not trust an earlier result that the column is missing. */
    public boolean existsNow() {
        return Boolean.TRUE.equals(exists.getIfKnown()) || exists.refresh();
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

    /** Throws an exception if the application has set headers, and there is no column for them. */
    void requireStorable(Map<String, String> headers) {
        if (!exists() && Headers.of(headers).isRequired()) {
            throw new IllegalStateException("A durable message with headers cannot be stored. " + describeMissing());
        }
    }

    /** Returns what follows the other columns of an insert. */
    String columnSuffix() {
        return exists() ? ", headers" : "";
    }

    /** Returns the values of a row, followed by the headers if there is a column for them. */
    List<Object> appendTo(List<Object> values, Map<String, String> headers) {
        return exists()
                ? Stream.concat(values.stream(), Stream.of(Headers.of(headers).toBase64()))
                        .toList()
                : values;
    }

    /** Returns an insert of one row, with the headers if there is a column for them. */
    Sql insert(String table, String columns, Sql values, Map<String, String> headers) {
        requireStorable(headers);
        Headers all = Headers.of(headers);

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
