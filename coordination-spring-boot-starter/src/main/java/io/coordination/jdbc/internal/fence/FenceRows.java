package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.schema.RowSweep;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.jdbc.internal.sql.HighWaterMarkUpdate;
import io.coordination.jdbc.internal.sql.Sql;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;

/**
 * The rows of fenced locks in the table of the {@link JdbcFencingGuard}. A row has the highest token of its resource.
 * Its column {@code used_at} rises with each use, which shows a transaction that its snapshot is too old, and when the
 * row can be deleted. That value comes from the instance's clock, on which no safety depends.
 *
 * @param table qualified with its schema, so that it is found if a tenant changes the connection's schema
 * @param url the URL of a connection to its database, which may have other URLs too
 * @param catalog the catalog of that connection
 * @param hasUsedAt false if the table has not been updated since release 0.3
 */
public record FenceRows(String table, String url, String catalog, TableFormat format, boolean hasUsedAt) {

    private static final Duration RETENTION = Duration.ofDays(1);
    public static final List<String> KEY_COLUMNS = List.of("lock_name", "lock_key");

    private record Version(long token, long usedAt) {}

    static FenceRows read(Session jdbc, FenceTable table) {
        boolean hasUsedAt = TableFormat.hasColumn(jdbc, table.name(), HighWaterMarkUpdate.USED_AT);
        TableFormat format = TableFormat.of(jdbc, table.name(), table.application());
        String qualified =
                table.name().contains(".") ? table.name() : format.dialect().qualify(jdbc, table.name());
        return new FenceRows(qualified, jdbc.url(), jdbc.catalogName(), format, hasUsedAt);
    }

    public static List<String> key(Resource resource) {
        return List.of(resource.name(), resource.key());
    }

    String id(Lease lease) {
        return format.id(key(lease.resource()));
    }

    HighWaterMarkUpdate toUpdate(Lease lease) {
        HighWaterMarkUpdate update = format.toUpdate(
                table,
                KEY_COLUMNS,
                key(lease.resource()),
                "token",
                lease.token().value(),
                "<=");
        return hasUsedAt ? update.withUsedAt(System.currentTimeMillis()) : update;
    }

    /** Stores the tokens outside any transaction, and returns the leases for which that succeeded. */
    Set<Lease> raise(Session jdbc, List<Lease> leases) {
        // One row for each id, in the same order on all instances
        Map<String, Lease> latest = new TreeMap<>();
        List<String> ids = leases.stream().map(this::id).toList();
        IntStream.range(0, ids.size())
                .forEach(i -> latest.merge(
                        ids.get(i),
                        leases.get(i),
                        (one, other) -> one.token().compareTo(other.token()) > 0 ? one : other));
        Set<String> stored = new HashSet<>(format.dialect()
                .raiseHighWaterMarks(
                        jdbc, latest.values().stream().map(this::toUpdate).toList()));
        Set<Lease> raised = new HashSet<>();
        for (int i = 0; i < ids.size(); i++) {
            Lease winner = latest.get(ids.get(i));
            if (stored.contains(ids.get(i))
                    && winner != null
                    && winner.token().equals(leases.get(i).token())) {
                raised.add(leases.get(i));
            }
        }
        return raised;
    }

    /**
     * Returns a statement that changes one row for each lease whose token is still stored. A missing or lower token
     * fails too, so neither a sweep nor a crash of the database can let a commit pass.
     */
    Sql confirmation(List<Lease> leases) {
        return new Sql("update " + table + " set token = token where ")
                .addEach(
                        leases,
                        " or ",
                        lease -> new Sql(
                                "id = ? and token = ?", id(lease), lease.token().value()));
    }

    /** Stores the token in the caller's transaction, and so locks the row. */
    void lock(Session jdbc, Lease lease, HighWaterMarkUpdate update) {
        try {
            if (!format.dialect().raiseHighWaterMark(jdbc, update)) {
                throw new StaleTokenException(lease.resource(), lease.token());
            }
        } catch (DataAccessException failure) {
            throw SqlErrors.isSnapshotConflict(failure) ? staleSnapshot(lease, failure) : failure;
        }
    }

    /**
     * Like {@link #lock}, but only if the row is still as the transaction's snapshot shows it. MariaDB and MySQL would
     * otherwise update the latest version without an error.
     */
    void lockIfUnchanged(Session jdbc, Lease lease, HighWaterMarkUpdate update) {
        try {
            Version seen = readVersion(jdbc, update, "");
            if (seen != null && seen.token() > lease.token().value()) {
                throw new StaleTokenException(lease.resource(), lease.token());
            }
            boolean isUnchanged = seen == null
                    ? jdbc.update(update.insertSql("", "?"), update.values().toArray()) == 1
                    : replace(jdbc, update, seen)
                            || seen.equals(
                                    readVersion(jdbc, update, jdbc.dialect().forUpdate()));
            if (!isUnchanged) {
                throw staleSnapshot(lease, null);
            }
        } catch (DataAccessException failure) {
            throw failure instanceof DuplicateKeyException || SqlErrors.isSnapshotConflict(failure)
                    ? staleSnapshot(lease, failure)
                    : failure;
        }
    }

    private @Nullable Version readVersion(Session jdbc, HighWaterMarkUpdate update, String lockClause) {
        List<Version> rows = jdbc.query(
                "select token, " + usedAt() + " from " + table + " where id = ?" + lockClause,
                (row, index) -> new Version(row.getLong(1), row.getLong(2)),
                update.id());
        return rows.isEmpty() ? null : rows.get(0);
    }

    private boolean replace(Session jdbc, HighWaterMarkUpdate update, Version seen) {
        Sql sql = new Sql("update " + table + " set token = ?", update.number());
        if (hasUsedAt) {
            sql.add(", used_at = ?", Math.max(seen.usedAt() + 1, System.currentTimeMillis()));
        }
        sql.add(" where id = ? and token = ? and " + usedAt() + " = ?", update.id(), seen.token(), seen.usedAt());
        return jdbc.update(sql.text(), sql.values()) == 1;
    }

    private String usedAt() {
        return hasUsedAt ? "coalesce(used_at, 0)" : "0";
    }

    private static ConcurrencyFailureException staleSnapshot(Lease lease, @Nullable Throwable cause) {
        return new ConcurrencyFailureException(
                "Another holder of the lock " + lease.resource()
                        + " has used it since this transaction took its snapshot,"
                        + " so the transaction would work with old data. Repeat the transaction. To avoid this, acquire"
                        + " the lock before the transaction begins, or use READ_COMMITTED.",
                cause);
    }

    /** Deletes the unused rows. Rows that only the guard uses stay. */
    void sweep(Database database) {
        if (hasUsedAt) {
            long limit = System.currentTimeMillis() - RETENTION.toMillis();
            new RowSweep(database, table, dialect -> new Sql("used_at < ?", limit)).run();
        }
    }
}
