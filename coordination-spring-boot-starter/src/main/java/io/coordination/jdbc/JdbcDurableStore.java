package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.durable.DurableStore;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Priority;
import io.coordination.jdbc.internal.connection.Timeouts;
import io.coordination.jdbc.internal.message.DurableTables;
import io.coordination.jdbc.internal.message.JdbcCursors;
import io.coordination.jdbc.internal.message.JdbcDeadLetters;
import io.coordination.jdbc.internal.message.JdbcDeliveries;
import io.coordination.jdbc.internal.message.JdbcListenerTypes;
import io.coordination.jdbc.internal.message.JdbcTopicLog;
import io.coordination.jdbc.internal.message.OutboxWriter;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.timer.JdbcTimerStore;
import io.coordination.timer.internal.TimerStore;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * The tables of durable topics, which are stored next to the table of a {@link JdbcOutbox} and use its name as their
 * prefix. Short statements run on the starter's own connections, so that an exhausted pool delays neither leases nor
 * heartbeats.
 *
 * <p>Thread-safe.
 *
 * @hidden
 */
@Internal
public final class JdbcDurableStore implements AutoCloseable {

    /** The classpath location of the script that creates the tables. */
    public static final String SCRIPT = "io/coordination/jdbc/durable.sql";

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private final OutboxWriter outbox;
    private final OwnConnections own;
    private final OwnConnections.Share connections;
    private final DurableTables tables;
    private final DurableStore store;

    /**
     * Creates the store without opening a connection.
     *
     * @param cluster the name of the cluster; instances of other clusters do not see its messages
     * @param transactionManager supplies the transaction manager for listeners that run once per application; it must
     *     use the outbox's data source
     */
    public JdbcDurableStore(
            JdbcOutbox outbox, String cluster, Supplier<PlatformTransactionManager> transactionManager) {
        this(outbox, cluster, transactionManager, OwnConnections::of);
    }

    /** @param connectionsOf returns the object for the outbox's data source */
    public JdbcDurableStore(
            JdbcOutbox outbox,
            String cluster,
            Supplier<PlatformTransactionManager> transactionManager,
            Function<DataSource, OwnConnections> connectionsOf) {
        this.outbox = outbox.writer;
        OutboxWriter writer = outbox.writer;
        own = connectionsOf.apply(writer.transaction.dataSource());
        // Only at info level, because an exhausted pool merely delays messages
        connections = own.share(
                        Priority.BACKGROUND,
                        writer.table.name(),
                        reason -> log.info(
                                "Durable topics cannot open dedicated connections and use the application's pool instead: {}.",
                                reason))
                .retain();
        tables = new DurableTables(
                writer.table, cluster, own, connections, own.share(Priority.CALLER, writer.table.name()));
        store = new DurableStore(
                new JdbcTopicLog(tables, writer),
                new JdbcCursors(tables),
                new JdbcDeliveries(tables, writer.transaction, transactionManager),
                new JdbcDeadLetters(tables),
                new JdbcListenerTypes(tables));
    }

    /**
     * {@return the reason why the tables cannot be used, with a remedy, or empty if they are usable} Throws an
     * exception if the database does not respond.
     */
    public Optional<String> findProblem() {
        Optional<String> problem = tables.findProblem();
        if (problem.isEmpty()) {
            outbox.prepare();
        }
        return problem;
    }

    /**
     * {@return the topics that have a registered listener} Empty if the tables are missing. Blocks for a connection of
     * the pool.
     */
    public static Set<String> findTopicsWithListeners(DataSource dataSource, OutboxTable table, String cluster) {
        TableSet tables = new TableSet(Feature.TOPICS, table.name());
        Database database = tables.in(dataSource, Timeouts.DEFAULT_TIMEOUT);
        String query = "select topic from " + table.name() + "_cursor where scope_id = ? and kind in ('ONCE', 'EACH')";
        return tables.exists(database)
                ? Set.copyOf(database.call(
                        jdbc -> jdbc.queryForList(query, String.class, DurableTables.scopeOf(table, cluster))))
                : Set.of();
    }

    /** {@return the store interfaces backed by these tables} */
    public DurableStore store() {
        return store;
    }

    /**
     * {@return a store for timers beside these tables}
     *
     * @param createTable creates the table of timers if the application allows that
     */
    public TimerStore timers(Runnable createTable) {
        return new JdbcTimerStore(tables, outbox, own, createTable);
    }

    public OwnConnections connections() {
        return own;
    }

    @Override
    public void close() {
        connections.close();
    }
}
