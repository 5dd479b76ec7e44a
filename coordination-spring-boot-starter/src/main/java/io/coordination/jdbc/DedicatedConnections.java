package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Priority;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.AbstractDataSource;

/**
 * Connections for locks that bypass the application's pool, which may be exhausted. {@link JdbcLeaseStore},
 * {@link JdbcRegistry}, {@link TableMailbox} and {@link PostgresWakeUps} share them. {@link #getConnection()} opens an
 * additional connection for listening. {@link OwnConnections} has the rules.
 *
 * <p>This class is thread-safe.
 *
 * @hidden
 */
@Internal
public final class DedicatedConnections extends AbstractDataSource implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private final DataSource applicationDataSource;
    private final OwnConnections.Share connections;

    /** Creates an instance without opening any connections. */
    public DedicatedConnections(DataSource applicationDataSource, LockTable table) {
        this(
                applicationDataSource,
                table,
                reason -> log.warn(
                        "Locks cannot open dedicated connections and use the application's pool"
                                + " instead: {}. While that pool is exhausted, no lock is granted or renewed."
                                + " Define a separate DataSource for locks and set its name in"
                                + " coordination.jdbc.data-source.",
                        reason));
    }

    /** @param onFallback receives the reason when the data source itself is used for the first time */
    public DedicatedConnections(DataSource applicationDataSource, LockTable table, Consumer<String> onFallback) {
        this.applicationDataSource = applicationDataSource;
        this.connections = OwnConnections.of(applicationDataSource)
                .share(Priority.LOCK, table.name(), onFallback)
                .retain();
    }

    public OwnConnections.Share connections() {
        return connections;
    }

    /** Opens a connection that the caller may keep. Falls back to the application's pool if no dedicated connection can be opened. */
    @Override
    public Connection getConnection() throws SQLException {
        return connections.open();
    }

    @Override
    public Connection getConnection(String username, String password) throws SQLException {
        return applicationDataSource.getConnection(username, password);
    }

    /** Closes the shared connections. */
    @Override
    public void close() {
        connections.close();
    }
}
