package io.coordination.jdbc.internal.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The {@link OwnConnections} of one application context, which keep no connection open while it is stopped.
 * Thread-safe.
 */
public final class ConnectionGroup {

    private static final Duration MAX_WAIT_FOR_CALLS = Duration.ofSeconds(5);

    private final List<OwnConnections> members = new CopyOnWriteArrayList<>();
    private volatile boolean isSuspended;

    public void add(OwnConnections connections) {
        connections.suspendIf(() -> isSuspended);
        members.add(connections);
    }

    /** Returns null unless a feature has seen that its connections lead where the data source leads without a tenant. */
    @Nullable
    Connection openIfVerified(DataSource dataSource) throws SQLException {
        for (OwnConnections connections : members) {
            if (connections.dataSource().equals(dataSource) && connections.bypassesPool()) {
                return connections.open();
            }
        }
        return null;
    }

    /**
     * Closes the connections, and waits for the calls in progress. Until {@link #resume}, each call closes its
     * connection.
     */
    public void suspend() {
        isSuspended = true;
        long deadline = System.nanoTime() + MAX_WAIT_FOR_CALLS.toNanos();
        members.forEach(connections -> connections.drain(deadline));
    }

    public void resume() {
        isSuspended = false;
    }
}
