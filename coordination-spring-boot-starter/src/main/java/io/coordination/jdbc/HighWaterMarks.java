package io.coordination.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A table that stores one number per key and never lowers it. Numbers are raised in the transaction of the calling
 * thread. Thread-safe.
 */
final class HighWaterMarks {

    /**
     * The layout of the table, and the phrases used in its error messages.
     *
     * @param application the application that owns the rows; empty to share them
     * @param keys the key columns
     * @param number the column that holds the number
     * @param comparison {@code <} or {@code <=}: how a stored number must compare with a number that replaces it
     * @param advice the remedy to report if no transaction is active
     */
    record Layout(
            FeatureTables table,
            String application,
            List<String> keys,
            String number,
            String comparison,
            String featureName,
            String advice) {}

    private final CallersTransaction transaction;
    private final Layout layout;
    private volatile @Nullable TableFormat format;

    private HighWaterMarks(DataSource dataSource, Layout layout) {
        this.transaction = new CallersTransaction(dataSource, layout.table());
        this.layout = layout;
    }

    static List<HighWaterMarks> forDataSources(Collection<DataSource> dataSources, Layout layout) {
        return dataSources.stream()
                .map(dataSource -> new HighWaterMarks(dataSource, layout))
                .toList();
    }

    /**
     * Returns the first candidate whose data source has a transaction on the calling thread, or any candidate if there
     * is no such transaction.
     */
    static HighWaterMarks forCurrentTransaction(Collection<HighWaterMarks> candidates) {
        return candidates.stream()
                .filter(HighWaterMarks::isInTransaction)
                .findFirst()
                .orElseGet(() -> candidates.iterator().next());
    }

    boolean isInTransaction() {
        return transaction.isActive();
    }

    /** Runs statements in the transaction of the calling thread. */
    <T> T run(Function<JdbcTemplate, T> statements) {
        return transaction.runInside(statements);
    }

    /** Runs statements in auto-commit mode. */
    <T> T runOutsideTransaction(Function<JdbcTemplate, T> statements) {
        return transaction.runOutside(statements);
    }

    String table() {
        return layout.table().name();
    }

    /**
     * Stores a number if the comparison with the stored number allows it.
     *
     * @param errorPrefix the start of any exception message
     * @return whether the number was stored
     * @throws IllegalStateException if the calling thread has no transaction on this data source, or the table is
     *     missing
     */
    boolean raise(List<String> key, long number, String errorPrefix) {
        if (!isInTransaction()) {
            String reason = transaction.isAnyActive()
                    ? "the active transaction does not use the " + layout.featureName() + "'s data source"
                    : "no transaction is active";
            throw new IllegalStateException(errorPrefix + ": " + reason + ". " + layout.advice());
        }
        try {
            return run(jdbc -> format(jdbc).dialect().raiseHighWaterMark(jdbc, createUpdate(jdbc, key, number)));
        } catch (DataAccessException e) {
            throw layout.table().translateFailure(e, errorPrefix + ": ");
        }
    }

    private HighWaterMarkUpdate createUpdate(JdbcTemplate jdbc, List<String> key, long number) {
        TableFormat tableFormat = format(jdbc);
        List<String> columns = new ArrayList<>(List.of("id"));
        columns.addAll(tableFormat.withApplicationPrefix("application", layout.keys()));
        columns.add(layout.number());
        List<Object> values = new ArrayList<>(List.of(tableFormat.id(key)));
        tableFormat
                .withApplicationPrefix(tableFormat.application(), key)
                .forEach(text -> values.add(tableFormat.replaceUnsupportedCharacters(text)));
        values.add(number);
        return new HighWaterMarkUpdate(table(), columns, values, layout.comparison());
    }

    /** Like {@link #raise}, but in a new transaction that waits at most {@code timeout} for other transactions. */
    void raiseInNewTransaction(List<String> key, long number, String errorPrefix, Duration timeout) {
        TransactionTemplate template =
                new TransactionTemplate(new DataSourceTransactionManager(transaction.dataSource()));
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        template.setTimeout((int) timeout.toSeconds());
        template.executeWithoutResult(status -> {
            boolean unused = raise(key, number, errorPrefix);
        });
    }

    /**
     * Returns whether a previously stored number is still present. The database may have rolled it back after an error
     * that the caller caught.
     */
    boolean isStillStored(List<String> key, long number) {
        return run(jdbc ->
                createUpdate(jdbc, key, number).readStoredNumber(jdbc, "").contains(number));
    }

    TableFormat format(JdbcTemplate jdbc) {
        TableFormat tableFormat = format;
        if (tableFormat == null) {
            tableFormat = TableFormat.of(jdbc, table(), layout.application());
            format = tableFormat;
        }
        return tableFormat;
    }
}
