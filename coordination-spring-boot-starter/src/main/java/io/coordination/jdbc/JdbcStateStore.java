package io.coordination.jdbc;

import io.coordination.jdbc.internal.connection.CallersTransaction;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.schema.FeatureTables;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.jdbc.internal.sql.Sql;
import io.coordination.state.SharedStateStore;
import io.coordination.state.StoredState;
import io.coordination.state.StoredState.Pending;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Stores shared states in a PostgreSQL, MariaDB, MySQL or H2 database. A change made within a transaction on this data
 * source is part of that transaction. Any other change is committed immediately on a separate connection. This includes
 * a change made after a transaction has committed, if an {@link EndedTransactions} listener is registered with its
 * transaction manager.
 *
 * <p>Thread-safe. Each write runs one statement, and blocks until other transactions that have changed the same state
 * have ended.
 */
public final class JdbcStateStore implements SharedStateStore {

    private final CallersTransaction transaction;
    private final StateTable table;

    /** Whether each write is committed immediately, even if the caller has a transaction. */
    private final boolean ignoresTransactions;

    private volatile @Nullable TableFormat format;

    /** Creates a store that uses the default table, {@value StateTable#DEFAULT_NAME}. */
    public JdbcStateStore(DataSource dataSource) {
        this(dataSource, new StateTable(StateTable.DEFAULT_NAME));
    }

    /** Creates a store that uses the given table. */
    public JdbcStateStore(DataSource dataSource, StateTable table) {
        this(
                new CallersTransaction(dataSource, new FeatureTables(table.name(), StateTable.DEFAULT_NAME)),
                table,
                false);
    }

    private JdbcStateStore(CallersTransaction transaction, StateTable table, boolean ignoresTransactions) {
        this.transaction = transaction;
        this.table = table;
        this.ignoresTransactions = ignoresTransactions;
    }

    @Override
    public SharedStateStore outsideOfTransactions() {
        return ignoresTransactions ? this : new JdbcStateStore(transaction, table, true);
    }

    @Override
    public boolean isInTransaction() {
        return !ignoresTransactions && transaction.isActive();
    }

    @Override
    public void afterTransaction(Consumer<Boolean> onCompletion) {
        if (ignoresTransactions) {
            onCompletion.accept(true);
        } else {
            transaction.afterCompletion(onCompletion);
        }
    }

    private <T> T run(Function<JdbcTemplate, T> statement) {
        return ignoresTransactions ? transaction.runOutside(statement) : transaction.run(statement);
    }

    @Override
    public @Nullable StoredState load(String machine, String key) {
        List<StoredState> found = run(jdbc -> {
            TableFormat tableFormat = format(jdbc);
            String sql = "select state, version, token, transition_id, stamp, definition, pending_to, pending_until - "
                    + tableFormat.dialect().now() + " from " + table.name() + " where id = ?";
            return jdbc.query(sql, (row, rowNumber) -> mapRow(row), tableFormat.id(List.of(machine, key)));
        });
        return found.isEmpty() ? null : found.get(0);
    }

    private static StoredState mapRow(ResultSet row) throws SQLException {
        String pendingTarget = row.getString(7);
        return new StoredState(
                row.getString(1),
                row.getLong(2),
                row.getLong(3),
                row.getString(4),
                row.getString(5),
                row.getString(6),
                pendingTarget == null
                        ? null
                        : new Pending(pendingTarget, Duration.of(row.getLong(8), ChronoUnit.MICROS)));
    }

    @Override
    public boolean replace(String machine, String key, String expected, StoredState next) {
        try {
            return run(jdbc -> write(jdbc, machine, key, expected, next) == 1);
        } catch (DataAccessException e) {
            if (SqlErrors.isLockConflict(e) && !isInTransaction()) {
                // Nothing was written: another transaction has changed the row or is about to change it
                return false;
            }
            throw e;
        }
    }

    private int write(JdbcTemplate jdbc, String machine, String key, String expected, StoredState next) {
        TableFormat tableFormat = format(jdbc);
        String now = tableFormat.dialect().now();
        String id = tableFormat.id(List.of(machine, key));
        Pending pending = next.pending();
        List<@Nullable Object> values = new ArrayList<>(Arrays.asList(
                tableFormat.replaceUnsupportedCharacters(next.state()),
                next.version(),
                next.token(),
                next.transition(),
                next.stamp(),
                next.definition(),
                pending == null ? null : tableFormat.replaceUnsupportedCharacters(pending.to()),
                pending == null ? 0 : Sql.toMicros(pending.left()),
                id));
        if (expected.isEmpty()) {
            values.add(tableFormat.replaceUnsupportedCharacters(machine.substring(0, Math.min(machine.length(), 255))));
            values.add(tableFormat.replaceUnsupportedCharacters(key.substring(0, Math.min(key.length(), 512))));
            String insert = "insert into " + table.name() + " (state, version, token, transition_id, stamp, definition,"
                    + " pending_to, pending_until, id, machine, state_key" + tableFormat.columnSuffix()
                    + ") values (?, ?, ?, ?, ?, ?, ?, " + now + " + ?, ?, ?, ?" + tableFormat.valueSuffix() + ")"
                    + tableFormat.dialect().ignoreDuplicateClause();
            try {
                return jdbc.update(insert, values.toArray());
            } catch (DuplicateKeyException alreadyInserted) {
                return 0;
            }
        }
        values.addAll(List.of(expected, next.token(), next.token()));
        String update = "update " + table.name() + " set state = ?, version = ?, token = greatest(token, ?),"
                + " transition_id = ?, stamp = ?, definition = ?, pending_to = ?, pending_until = " + now
                + " + ? where id = ? and stamp = ? and (token <= ? or ? = 0)";
        return jdbc.update(update, values.toArray());
    }

    private TableFormat format(JdbcTemplate jdbc) {
        TableFormat tableFormat = format;
        if (tableFormat == null) {
            tableFormat = TableFormat.of(jdbc, table.name(), table.application());
            format = tableFormat;
        }
        return tableFormat;
    }
}
