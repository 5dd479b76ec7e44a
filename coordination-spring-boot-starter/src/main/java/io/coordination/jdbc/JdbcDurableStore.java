package io.coordination.jdbc;

import io.coordination.durable.DurableStore;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * The tables of durable topics, beside the table of a {@link JdbcOutbox}. Their names begin with that of the outbox. Short statements
 * use up to three connections of their own, so that a full pool delays neither leases nor heartbeats.
 *
 * <p>Threads: any.
 */
public final class JdbcDurableStore implements AutoCloseable {

    /** The path in the jar of the script that creates the tables. */
    public static final String SCRIPT = "io/coordination/jdbc/durable.sql";

    private final DedicatedConnections connections;
    private final DurableTables tables;
    private final DurableStore store;

    /**
     * Opens nothing yet.
     *
     * @param cluster instances of other clusters do not see the messages
     * @param transactions begins the transactions of listeners that run once for the application, on the data source of the outbox
     */
    public JdbcDurableStore(JdbcOutbox outbox, String cluster, Supplier<PlatformTransactionManager> transactions) {
        DataSource application = outbox.transaction.dataSource();
        connections = DedicatedConnections.forMessages(application, outbox.table);
        tables = new DurableTables(outbox.table, cluster, application, connections);
        store = new DurableStore(
                new JdbcTopicLog(tables, outbox),
                new JdbcCursors(tables),
                new JdbcDeliveries(tables, outbox.transaction, transactions),
                new JdbcDeadLetters(tables));
    }

    /** {@return why the tables cannot be used, and what to do; empty if they can} Throws if the database does not answer. */
    public Optional<String> problem() {
        return tables.problem();
    }

    /** {@return the ports to the tables} */
    public DurableStore store() {
        return store;
    }

    @Override
    public void close() {
        connections.close();
    }
}
