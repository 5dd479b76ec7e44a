package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.jdbc.internal.schema.TableLocation;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.transaction.CallersTransaction;
import io.coordination.jdbc.internal.transaction.Substitute;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.state.SharedStateStore;
import io.coordination.state.StoredState;
import io.coordination.state.StoredState.Pending;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.SqlParameterValue;

/**
 * Stores shared states in a PostgreSQL, MariaDB, MySQL or H2 database. A change made within a transaction on this data
 * source is part of that transaction. Any other change is committed immediately. This includes
 * a change made after a transaction has committed, if an {@link EndedTransactions} listener is registered with its
 * transaction manager.
 *
 * <p>Thread-safe. Each write runs one statement, and blocks until other transactions that have changed the same state
 * have ended.
 */
public final class JdbcStateStore implements SharedStateStore {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.state");

    private final WarningLimit warning = new WarningLimit();
    private final CallersTransaction transaction;
    private final StateTable table;

    /** Null unless the application's transactions use another data source. */
    private final @Nullable OtherDataSource application;

    /** Whether each write is committed immediately, even if the caller has a transaction. */
    private final boolean ignoresTransactions;

    /** Kept, because each store reads the format of the table once. */
    private final JdbcStateStore outside;

    private volatile @Nullable TableFormat format;

    /** A data source whose connections may or may not lead to the table. */
    private record OtherDataSource(CallersTransaction transaction, TableLocation location) {
        boolean hasWritableTransaction() {
            ThreadTransaction open = transaction.find();
            return open != null && !open.isReadOnly();
        }

        boolean hasTransactionOnTable() {
            return hasWritableTransaction() && transaction.runInside(location::isReachedBy);
        }
    }

    /** Creates a store that uses the default table, {@value StateTable#DEFAULT_NAME}. */
    public JdbcStateStore(DataSource dataSource) {
        this(dataSource, new StateTable(StateTable.DEFAULT_NAME));
    }

    /** Creates a store that uses the given table. */
    public JdbcStateStore(DataSource dataSource, StateTable table) {
        this(transactionOn(dataSource, table), table, null, false);
    }

    /**
     * Creates a store that also joins each transaction on the application's data source whose connection leads to the same table.
     *
     * @hidden
     */
    @Internal
    public JdbcStateStore(DataSource dataSource, StateTable table, DataSource applicationDataSource) {
        this(
                transactionOn(dataSource, table),
                table,
                new OtherDataSource(
                        new CallersTransaction(OwnConnections.of(applicationDataSource), tablesOf(table)),
                        new TableLocation(OwnConnections.of(dataSource), tablesOf(table), table.name())),
                false);
    }

    private JdbcStateStore(
            CallersTransaction transaction,
            StateTable table,
            @Nullable OtherDataSource application,
            boolean ignoresTransactions) {
        this.transaction = transaction;
        this.table = table;
        this.application = application;
        this.ignoresTransactions = ignoresTransactions;
        this.outside = ignoresTransactions ? this : new JdbcStateStore(transaction, table, null, true);
    }

    private static CallersTransaction transactionOn(DataSource dataSource, StateTable table) {
        return new CallersTransaction(
                OwnConnections.of(dataSource), tablesOf(table), Substitute.withOnlyTable(table.name()));
    }

    /**
     * {@return the name of the table}
     *
     * @hidden
     */
    @Internal
    public String tableName() {
        return table.name();
    }

    private static TableSet tablesOf(StateTable table) {
        return new TableSet(Feature.STATE, table.name());
    }

    /**
     * Finds the table ahead of the first caller, who may hold the last connection of the pool.
     *
     * @hidden
     */
    @Internal
    public void locateTable() {
        if (application != null) {
            application.location().prepare();
        }
    }

    @Override
    public SharedStateStore outsideOfTransactions() {
        return outside;
    }

    @Override
    public boolean isInTransaction() {
        return !ignoresTransactions && (transaction.isActive() || findJoined() != null);
    }

    @Override
    public void afterTransaction(Consumer<Boolean> onCompletion) {
        OtherDataSource joined = findJoined();
        if (ignoresTransactions) {
            onCompletion.accept(true);
        } else {
            (joined == null ? transaction : joined.transaction()).afterCompletion(onCompletion);
        }
    }

    /** Returns the application's data source if this store takes part in the caller's transaction on it. */
    private @Nullable OtherDataSource findJoined() {
        return application != null && !transaction.isActive() && application.hasTransactionOnTable()
                ? application
                : null;
    }

    /** @param statement receives the name of the table on its connection */
    private <T> T run(BiFunction<Session, String, T> statement) {
        OtherDataSource joined = findJoined();
        if (joined != null) {
            return joined.transaction()
                    .runInside(jdbc -> statement.apply(
                            jdbc,
                            joined.location().requirePrefix(jdbc, "A shared state cannot join the transaction: ")
                                    + table.name()));
        }
        Function<Session, T> onOwnDataSource = jdbc -> statement.apply(jdbc, table.name());
        return ignoresTransactions ? transaction.runOutside(onOwnDataSource) : transaction.run(onOwnDataSource);
    }

    @Override
    public @Nullable StoredState load(String machine, String key) {
        List<StoredState> found = run((jdbc, name) -> {
            TableFormat tableFormat = format(jdbc, name);
            String sql = "select state, version, token, transition_id, stamp, definition, pending_to, pending_until - "
                    + tableFormat.dialect().now() + " from " + name + " where id = ?";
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
        return change((jdbc, name) -> write(jdbc, name, machine, key, expected, next));
    }

    @Override
    public boolean remove(String machine, String key, String expected) {
        return change((jdbc, name) -> jdbc.update(
                "delete from " + name + " where id = ? and stamp = ?",
                format(jdbc, name).id(List.of(machine, key)),
                expected));
    }

    /** Returns whether the statement has changed its row. */
    private boolean change(BiFunction<Session, String, Integer> statement) {
        try {
            OtherDataSource joined = findJoined();
            ThreadTransaction open =
                    ignoresTransactions ? null : (joined == null ? transaction : joined.transaction()).find();
            if (open != null) {
                open.refuseReplay();
            } else if (application != null && application.hasWritableTransaction() && warning.once()) {
                log.warn(
                        "A shared state changes in a transaction, but is stored in another database, so a rollback will not undo the change."
                                + " To avoid that, stop all instances, and move the table {} with its rows to the application's database. This is logged once.",
                        table.name());
            }
            return run(statement) == 1;
        } catch (DataAccessException e) {
            if (SqlErrors.isLockConflict(e) && !isInTransaction()) {
                // Nothing was written: another transaction has changed the row or is about to change it
                return false;
            }
            throw e;
        }
    }

    private int write(Session jdbc, String name, String machine, String key, String expected, StoredState next) {
        TableFormat tableFormat = format(jdbc, name);
        String now = tableFormat.dialect().now();
        String id = tableFormat.id(List.of(machine, key));
        Pending pending = next.pending();
        List<Object> values = new ArrayList<>(List.of(
                tableFormat.replaceUnsupportedCharacters(next.state()),
                next.version(),
                next.token(),
                next.transition(),
                next.stamp(),
                next.definition(),
                // For a null without a type, Spring would ask the server, and ignore a lost connection
                new SqlParameterValue(
                        Types.VARCHAR, pending == null ? null : tableFormat.replaceUnsupportedCharacters(pending.to())),
                pending == null ? 0 : Sql.toMicros(pending.left()),
                id));
        if (expected.isEmpty()) {
            values.add(tableFormat.replaceUnsupportedCharacters(machine.substring(0, Math.min(machine.length(), 255))));
            values.add(tableFormat.replaceUnsupportedCharacters(key.substring(0, Math.min(key.length(), 512))));
            String insert = "insert into " + name + " (state, version, token, transition_id, stamp, definition,"
                    + " pending_to, pending_until, id, machine, state_key" + tableFormat.columnSuffix()
                    + ") values (?, ?, ?, ?, ?, ?, ?, " + now + " + ?, ?, ?, ?" + tableFormat.valueSuffix() + ")";
            return tableFormat.dialect().insertIfAbsent(jdbc, new Sql(insert, values.toArray()));
        }
        values.addAll(List.of(expected, next.token(), next.token()));
        String update = "update " + name + " set state = ?, version = ?, token = greatest(token, ?),"
                + " transition_id = ?, stamp = ?, definition = ?, pending_to = ?, pending_until = " + now
                + " + ? where id = ? and stamp = ? and (token <= ? or ? = 0)";
        return jdbc.update(update, values.toArray());
    }

    private TableFormat format(Session jdbc, String name) {
        TableFormat tableFormat = format;
        if (tableFormat == null) {
            tableFormat = TableFormat.of(jdbc, name, table.application());
            format = tableFormat;
        }
        return tableFormat;
    }
}
