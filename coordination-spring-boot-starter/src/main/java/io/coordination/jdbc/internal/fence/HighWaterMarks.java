package io.coordination.jdbc.internal.fence;

import io.coordination.TransactionAbortedException;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Timeouts;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.HighWaterMarkUpdate;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.jdbc.internal.schema.TableLocation;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.transaction.CallersTransaction;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A table that stores one number per key and never lowers it. Numbers are raised in the transaction of the calling
 * thread. Thread-safe.
 */
public final class HighWaterMarks {

    /**
     * The layout of the table, and the phrases used in its error messages.
     *
     * @param application the application that owns the rows; empty to share them
     * @param keys the key columns
     * @param number the column that holds the number
     * @param comparison {@code <} or {@code <=}: how a stored number must compare with a number that replaces it
     * @param advice the remedy to report if no transaction is active
     */
    public record Layout(
            TableSet table,
            String application,
            List<String> keys,
            String number,
            String comparison,
            String featureName,
            String advice) {}

    private final CallersTransaction transaction;
    private final Layout layout;
    private final Database database;
    private final TableLocation location;
    private volatile boolean hasTriedToLocate;
    private volatile @Nullable TableFormat format;

    private HighWaterMarks(DataSource dataSource, Layout layout) {
        OwnConnections own = OwnConnections.of(dataSource);
        this.transaction = new CallersTransaction(own, layout.table());
        this.layout = layout;
        this.database = layout.table().in(dataSource, Timeouts.DEFAULT_TIMEOUT);
        this.location = new TableLocation(own, layout.table(), table());
    }

    public static List<HighWaterMarks> forDataSources(Collection<DataSource> dataSources, Layout layout) {
        return dataSources.stream()
                .map(dataSource -> new HighWaterMarks(dataSource, layout))
                .toList();
    }

    /**
     * Returns the first candidate whose data source has a transaction on the calling thread, or any candidate if there
     * is no such transaction.
     */
    public static HighWaterMarks forCurrentTransaction(Collection<HighWaterMarks> candidates) {
        return candidates.stream()
                .filter(HighWaterMarks::isInTransaction)
                .findFirst()
                .orElseGet(() -> candidates.iterator().next());
    }

    public boolean isStoredIn(DataSource dataSource) {
        return transaction.uses(dataSource);
    }

    public boolean isInTransaction() {
        return transaction.isActive();
    }

    /** Runs statements in the transaction of the calling thread. */
    public <T> T run(Function<Session, T> statements) {
        return transaction.runInside(statements);
    }

    /** Runs statements in auto-commit mode. */
    public <T> T runOutsideTransaction(Function<Session, T> statements) {
        return transaction.runOutside(statements);
    }

    /** Returns false if the table is missing, or the database is not supported. Causes no SQL error. */
    public boolean hasTable() {
        return layout.table().exists(database);
    }

    public String table() {
        return layout.table().name();
    }

    /** Finds the table for {@link #raiseInSharedSchema} while the caller holds no connection yet. */
    public void locate() {
        if (!hasTriedToLocate) {
            try {
                location.prepare();
            } catch (DataAccessException | IllegalStateException failure) {
                // Raising a number tries again and reports the failure, if its transaction uses this data source
            }
            hasTriedToLocate = true;
        }
    }

    /**
     * Like {@link #raise}, but ignores a tenant's schema. Only a tenant with a database of its own has a table of its
     * own.
     */
    public @Nullable HighWaterMarkUpdate raiseInSharedSchema(List<String> key, long number, String errorPrefix) {
        return raise(jdbc -> location.findPrefix(jdbc).orElse("") + table(), key, number, errorPrefix);
    }

    /**
     * Stores a number if the comparison with the stored number allows it, and then watches the transaction.
     *
     * @param errorPrefix the start of any exception message
     * @return the stored update, or null if the number was refused
     * @throws IllegalStateException if the calling thread has no transaction on this data source, or the table is
     *     missing
     */
    public @Nullable HighWaterMarkUpdate raise(List<String> key, long number, String errorPrefix) {
        return raise(jdbc -> table(), key, number, errorPrefix);
    }

    private @Nullable HighWaterMarkUpdate raise(
            Function<Session, String> tableName, List<String> key, long number, String errorPrefix) {
        ThreadTransaction open = transaction.find();
        if (open == null) {
            String reason = ThreadTransaction.open() != null
                    ? "the active transaction does not use the " + layout.featureName() + "'s data source"
                    : "no transaction is active";
            throw new IllegalStateException(errorPrefix + ": " + reason + ". " + layout.advice());
        }
        try {
            open.refuseReplay();
            String table = run(tableName);
            HighWaterMarkUpdate update = run(jdbc -> format(jdbc, table)
                    .toUpdate(table, layout.keys(), key, layout.number(), number, layout.comparison()));
            if (!run(jdbc -> FenceDialect.of(format(jdbc).dialect()).raiseHighWaterMark(jdbc, update))) {
                return null;
            }
            open.watch();
            return update;
        } catch (DataAccessException e) {
            throw layout.table().translateFailure(e, errorPrefix + ": ");
        }
    }

    /**
     * Makes the commit fail unless the number is still stored, where that takes no round trip. This notices a rollback
     * that the application itself has sent, after which PostgreSQL reports an intact transaction.
     */
    public void confirmWithCommit(HighWaterMarkUpdate update) {
        Sql confirmation = new Sql(
                "update %1$s set %2$s = %2$s where id = ? and %2$s >= ?".formatted(update.table(), layout.number()),
                update.id(),
                update.number());
        ThreadTransaction open = transaction.require();
        open.beforeCommit(() -> run(jdbc -> CallersTransaction.changeWithCommit(
                open, jdbc, confirmation, 1, () -> new TransactionAbortedException(""), transaction::explain)));
    }

    /** Fails if the database has rolled back the number, unless the commit would notice that anyway. */
    public void requireStillStored(HighWaterMarkUpdate update) {
        if (!transaction.require().noticesRollbacks()
                && !run(jdbc -> update.readStoredNumber(jdbc, "")).contains(update.number())) {
            throw new TransactionAbortedException("");
        }
    }

    /** Like {@link #raise}, but in a new transaction that waits at most {@code timeout} for other transactions. */
    public void raiseInNewTransaction(List<String> key, long number, String errorPrefix, Duration timeout) {
        TransactionTemplate template =
                new TransactionTemplate(new DataSourceTransactionManager(transaction.dataSource()));
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        template.setTimeout((int) timeout.toSeconds());
        template.executeWithoutResult(status -> {
            raise(key, number, errorPrefix);
        });
    }

    /** Makes the commit fail if the transaction has lost the lock of the row, and a larger number is stored there. */
    public void watchRowLock(HighWaterMarkUpdate update, Supplier<RuntimeException> failure) {
        transaction.require().watchRowLock(update.id(), () -> {
            if (run(jdbc -> FenceDialect.lockHighWaterMark(jdbc, update)).stream()
                    .anyMatch(stored -> stored > (Long) update.number())) {
                throw failure.get();
            }
        });
    }

    public TableFormat format(Session jdbc) {
        return format(jdbc, table());
    }

    private TableFormat format(Session jdbc, String table) {
        TableFormat tableFormat = format;
        if (tableFormat == null) {
            tableFormat = TableFormat.of(jdbc, table, layout.application());
            format = tableFormat;
        }
        return tableFormat;
    }
}
