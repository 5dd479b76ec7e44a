package io.coordination.jdbc.internal.connection;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/**
 * The {@link OwnConnections} of one application context, one for each data source. They keep no connection open while
 * the context is stopped. Thread-safe.
 */
public final class ConnectionGroup {

    private static final Duration MAX_WAIT_FOR_CALLS = Duration.ofSeconds(5);

    private final List<String> tables;
    private final Map<DataSource, OwnConnections> members = new ConcurrentHashMap<>();

    /** A router shares its connections with its default target. */
    private final Map<DataSource, ConnectionPool> pools = new ConcurrentHashMap<>();

    private volatile boolean isSuspended;

    /** @param tables the tables of all features, as only the first use of a data source compares their privileges */
    public ConnectionGroup(List<String> tables) {
        this.tables = tables;
    }

    public OwnConnections of(DataSource dataSource) {
        return members.computeIfAbsent(KnownDataSources.unwrapTransactionAwareProxy(dataSource), target -> {
            ConnectionPool pool = pools.computeIfAbsent(
                    Objects.requireNonNullElse(KnownDataSources.defaultTarget(target), target),
                    unused -> new ConnectionPool(ConnectionPool.IDLE_TIMEOUT, () -> isSuspended));
            pool.retain(this);
            return new OwnConnections(target, pool, tables);
        });
    }

    /** Closes the connections, and waits for the calls in progress. Until {@link #resume}, each call closes its connection. */
    public void suspend() {
        isSuspended = true;
        long deadline = System.nanoTime() + MAX_WAIT_FOR_CALLS.toNanos();
        pools.values().forEach(pool -> pool.drain(deadline));
    }

    public void resume() {
        isSuspended = false;
    }

    public void close() {
        isSuspended = true;
        pools.values().forEach(pool -> pool.release(this));
    }
}
