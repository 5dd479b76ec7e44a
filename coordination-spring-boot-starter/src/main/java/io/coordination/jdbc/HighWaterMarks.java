package io.coordination.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** A table with one number for each key, which only rises. It is raised in the transaction of the calling thread. Safe for any thread. */
final class HighWaterMarks {

    /**
     * The layout of the table, and the words for its errors.
     *
     * @param script that creates the table
     * @param application owner of the rows; empty to share them
     * @param keys the columns of the key
     * @param number the column of the number
     * @param allows {@code <} or {@code <=}: how a stored number compares with one that may replace it
     * @param advice what to do where there is no transaction
     */
    record Layout(
            String table,
            String script,
            String application,
            List<String> keys,
            String number,
            String allows,
            String user,
            String advice) {}

    private final CallersTransaction transaction;
    private final Layout layout;
    private volatile @Nullable TableFormat format;

    private HighWaterMarks(DataSource dataSource, Layout layout) {
        this.transaction = new CallersTransaction(dataSource);
        this.layout = layout;
    }

    static List<HighWaterMarks> in(Collection<DataSource> dataSources, Layout layout) {
        return dataSources.stream()
                .map(dataSource -> new HighWaterMarks(dataSource, layout))
                .toList();
    }

    /** The first one in whose data source the calling thread has a transaction; any if it has none. */
    static HighWaterMarks ofTransaction(Collection<HighWaterMarks> all) {
        return all.stream()
                .filter(HighWaterMarks::isInTransaction)
                .findFirst()
                .orElseGet(() -> all.iterator().next());
    }

    boolean isInTransaction() {
        return transaction.isActive();
    }

    /** Runs statements in the transaction of the calling thread. */
    JdbcTemplate jdbc() {
        return transaction.jdbc();
    }

    /**
     * Stores a number, unless the stored one does not allow it.
     *
     * @param failure begins the message of an exception
     * @return whether it was stored
     * @throws IllegalStateException if the calling thread is in no transaction on this data source, or the table is missing
     */
    boolean raise(List<String> key, long number, String failure) {
        if (!isInTransaction()) {
            String reason = transaction.isAnyActive()
                    ? "the active transaction is not one of the " + layout.user() + "'s data source"
                    : "no transaction is active";
            throw new IllegalStateException(failure + ": " + reason + ". " + layout.advice());
        }
        try {
            return raise(key, number);
        } catch (DataAccessException e) {
            throw SqlErrors.explained(e, failure + ": ", layout.table(), layout.script());
        }
    }

    private boolean raise(List<String> key, long number) {
        TableFormat known = format();
        String mark = layout.number();
        String columns = "id, " + String.join(", ", known.afterApplication("application", layout.keys())) + ", " + mark;
        List<Object> row = new ArrayList<>(List.of(known.id(key)));
        known.afterApplication(known.application(), key).forEach(text -> row.add(known.fit(text)));
        row.add(number);
        Object[] values = row.toArray();
        String parameters = "?, ".repeat(values.length - 1);

        if (known.database().isPostgres()) {
            // A statement that fails would end the transaction
            String upsert = "insert into " + layout.table() + " as mark (" + columns + ") values (" + parameters
                    + "?) on conflict (id) do update set " + mark + " = excluded." + mark + " where mark." + mark + " "
                    + layout.allows() + " excluded." + mark;
            return jdbc().update(upsert, values) == 1;
        }
        String insert = "insert into " + layout.table() + " (" + columns + ") values (" + parameters;
        if (known.database().isMariaDbOrMySql()) {
            // An update of a missing row would lock the gap, and two transactions that then insert there would block
            // each other
            String upsert = insert + "last_insert_id(?)) on duplicate key update " + mark + " = if(" + mark + " "
                    + layout.allows() + " values(" + mark + "), last_insert_id(values(" + mark + ")), " + mark
                    + " + last_insert_id(0))";
            return Database.lastInsertId(jdbc(), upsert, values) != 0
                    // With useAffectedRows the driver returns nothing if the row had this number already
                    || layout.allows().equals("<=") && isStored(key, number, " for update");
        }
        if (update(key, number)) {
            return true;
        }
        try {
            return jdbc().update(insert + "?)", values) == 1;
        } catch (DuplicateKeyException alreadyThere) {
            // With a larger number, or inserted meanwhile by another transaction
            if (update(key, number)) {
                return true;
            }
            String look = "select id from " + layout.table() + " where id = ?";
            if (jdbc().queryForList(look, String.class, known.id(key)).isEmpty()) {
                // Committed after the snapshot that this transaction reads: whether the number is larger is unknown
                throw alreadyThere;
            }
            return false;
        }
    }

    private boolean update(List<String> key, long number) {
        String sql = "update " + layout.table() + " set " + layout.number() + " = ? where id = ? and " + layout.number()
                + " " + layout.allows() + " ?";
        return jdbc().update(sql, number, format().id(key), number) == 1;
    }

    /** As {@link #raise}, in a transaction of its own that waits so long for others. */
    void raiseOutside(List<String> key, long number, String failure, Duration patience) {
        TransactionTemplate own = new TransactionTemplate(new DataSourceTransactionManager(transaction.dataSource()));
        own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        own.setTimeout((int) patience.toSeconds());
        own.executeWithoutResult(status -> {
            boolean unused = raise(key, number, failure);
        });
    }

    /** Whether a number that was stored is still there. The database may have rolled it back after an error that the caller has caught. */
    boolean isKept(List<String> key, long number) {
        return isStored(key, number, "");
    }

    private boolean isStored(List<String> key, long number, String lock) {
        String sql = "select " + layout.number() + " from " + layout.table() + " where id = ?" + lock;
        return jdbc().queryForList(sql, Long.class, format().id(key)).contains(number);
    }

    private TableFormat format() {
        TableFormat known = format;
        if (known == null) {
            known = TableFormat.of(jdbc(), layout.table(), layout.application());
            format = known;
        }
        return known;
    }
}
