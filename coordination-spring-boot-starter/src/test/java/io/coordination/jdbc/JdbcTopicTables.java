package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.Outbox;
import io.coordination.durable.DurableStore;
import io.coordination.jdbc.internal.connection.BorrowedConnections;
import io.coordination.jdbc.internal.connection.Connections;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Priority;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.message.DurableTables;
import io.coordination.jdbc.internal.message.JdbcCursors;
import io.coordination.jdbc.internal.message.JdbcDeadLetters;
import io.coordination.jdbc.internal.message.JdbcDeliveries;
import io.coordination.jdbc.internal.message.JdbcListenerTypes;
import io.coordination.jdbc.internal.message.JdbcTopicLog;
import io.coordination.support.contract.DurableStoreUnderTest;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** The JDBC ports of durable topics on a real database. All tests share the tables and the connections. */
final class JdbcTopicTables implements DurableStoreUnderTest {

    static final OutboxTable TABLE = new OutboxTable("contract_outbox", "shop");

    private static final Map<RealDatabase, OwnConnections.Share> CONNECTIONS = new EnumMap<>(RealDatabase.class);

    private final DataSource pool;
    private final DurableTables tables;
    private final JdbcOutbox outbox;
    private final DurableStore store;

    JdbcTopicTables(RealDatabase database, String cluster) {
        this(database.dataSource(), CONNECTIONS.computeIfAbsent(database, JdbcTopicTables::create), cluster);
    }

    /** Reaches existing tables through other connections. */
    JdbcTopicTables(DataSource pool, Connections connections, String cluster) {
        this.pool = pool;
        tables = new DurableTables(TABLE, cluster, OwnConnections.of(pool), connections, connections);
        outbox = new JdbcOutbox(pool, TABLE, cluster);
        store = new DurableStore(
                new JdbcTopicLog(tables, outbox.writer),
                new JdbcCursors(tables),
                new JdbcDeliveries(tables, outbox.writer.transaction, () -> new JdbcTransactionManager(pool)),
                new JdbcDeadLetters(tables),
                new JdbcListenerTypes(tables));
    }

    private static OwnConnections.Share create(RealDatabase database) {
        Stream.of(OutboxTable.SCRIPT, JdbcDurableStore.SCRIPT)
                .forEach(script -> RealDatabase.runScript(
                        database.dataSource(), script, sql -> sql.replace(OutboxTable.DEFAULT_NAME, TABLE.name())));
        return ownConnectionsLike(database.dataSourceFromUrl());
    }

    static OwnConnections.Share ownConnectionsLike(DataSource pool) {
        return OwnConnections.of(pool).share(Priority.CALLER, TABLE.name()).retain();
    }

    static void closeConnections() {
        CONNECTIONS.values().forEach(OwnConnections.Share::close);
        CONNECTIONS.clear();
    }

    /** Returns tables whose statements all run on the connections of the pool. */
    static DurableTables onPool(OutboxTable table, String cluster, DataSource pool) {
        Connections connections = BorrowedConnections.ofCaller(pool);
        return new DurableTables(table, cluster, OwnConnections.of(pool), connections, connections);
    }

    /** Looks up the tables as an instance does at its start, before publishers can hold all connections of the pool. */
    JdbcTopicTables prepared() {
        assertThat(tables.findProblem()).isEmpty();
        outbox.writer.prepare();
        return this;
    }

    /** Deletes the rows of all clusters. */
    void clear() {
        Stream.of(TABLE.name(), tables.log, tables.cursor, tables.delivery, tables.key, tables.deadLetter)
                .forEach(table -> new JdbcTemplate(pool).update("delete from " + table));
    }

    @Override
    public DurableStore store() {
        return store;
    }

    @Override
    public Outbox outbox() {
        return outbox;
    }

    @Override
    public void advance(Duration duration) {
        Map.of(tables.log, "committed_at", tables.cursor, "seen_at", tables.key, "due_at")
                .forEach((table, column) -> new JdbcTemplate(pool)
                        .update(
                                "update " + table + " set " + column + " = " + column + " - ?",
                                Sql.toMicros(duration)));
    }

    @Override
    public void inTransaction(Runnable work) {
        TransactionScenario.transaction(pool).executeWithoutResult(status -> work.run());
    }
}
