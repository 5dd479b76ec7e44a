package io.coordination.jdbc.internal.connection;

import io.coordination.runtime.Workers;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.util.ClassUtils;

/** Asks a pool of the application how busy it is. Uses property names, because all pools are optional dependencies. */
public final class PoolState {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    // The names in HikariCP, Tomcat, c3p0, Druid and DBCP2. The last does not publish its waiting threads.
    private static final String[] WAITING = {
        "hikariPoolMXBean.threadsAwaitingConnection",
        "waitCount",
        "numThreadsAwaitingCheckoutDefaultUser",
        "waitThreadCount"
    };
    private static final String[] ACTIVE = {
        "hikariPoolMXBean.activeConnections", "active", "numBusyConnectionsDefaultUser", "activeCount", "numActive"
    };
    private static final String[] MAXIMUM = {"maximumPoolSize", "maxActive", "maxPoolSize", "maxTotal"};

    /** Longer than it takes to open a connection. */
    private static final Duration PROBE_PATIENCE = Duration.ofMillis(500);

    /** When the current probe of each data source began. */
    private static final Map<DataSource, Long> PROBES = new ConcurrentHashMap<>();

    private static final Executor PROBE_WORKERS = Workers.onDemand("coordination-pool-probe");

    private PoolState() {}

    /** Returns whether a connection is available without waiting, or true if that is unknown. */
    public static boolean hasSpareConnection(DataSource dataSource) {
        DataSource pool = KnownDataSources.findPool(dataSource);
        // HikariCP also has waiting threads while it grows, and a free connection while it hands one over
        return pool == null || !isFull(pool, Math.max(0, read(pool, WAITING)));
    }

    /**
     * Returns a check whether threads are waiting for the pool that the data source selects for the calling thread. The check does not block. For a pool of an unknown kind, it must be repeated.
     */
    public static BooleanSupplier starvationCheck(DataSource dataSource) {
        DataSource pool = KnownDataSources.findPool(dataSource);
        return pool == null
                ? () -> isProbeWaiting(dataSource)
                : () -> {
                    int waiting = read(pool, WAITING);
                    return waiting > 0 || waiting < 0 && isFull(pool, 0);
                };
    }

    /** Returns the number of connections in use, or -1 for a pool of an unknown kind. */
    public static int countActive(DataSource pool) {
        return KnownDataSources.isKnown(pool) ? read(pool, ACTIVE) : -1;
    }

    /** Asks for a connection in the background, unless an earlier request is still waiting for one. */
    private static boolean isProbeWaiting(DataSource dataSource) {
        long now = System.nanoTime();
        Long startedAt = PROBES.putIfAbsent(dataSource, now);
        if (startedAt == null) {
            PROBE_WORKERS.execute(() -> probe(dataSource));
        }
        return startedAt != null && now - startedAt > PROBE_PATIENCE.toNanos();
    }

    private static void probe(DataSource dataSource) {
        try (Connection connection = dataSource.getConnection()) {
            // A lazy proxy connects only now
            connection.getMetaData();
        } catch (SQLException | RuntimeException failure) {
            log.debug("The application's pool has provided no connection", failure);
        } finally {
            PROBES.remove(dataSource);
        }
    }

    /**
     * Returns the name of an exhausted pool. Returns null for a HikariCP pool with spare capacity, because that pool is only waiting for the database. Avoids the pool's {@code toString()}, which may contain a password.
     */
    static @Nullable String getNameIfExhausted(DataSource pool) {
        if (read(pool, WAITING[0]) < 0) {
            return ClassUtils.getUserClass(pool).getName();
        }
        return isFull(pool, 0) ? (String) KnownDataSources.readProperty(pool, "poolName") : null;
    }

    private static boolean isFull(DataSource pool, int waiting) {
        int maximum = read(pool, MAXIMUM);
        return maximum > 0 && read(pool, ACTIVE) + waiting >= maximum;
    }

    /** Returns -1 if the pool has no such number. */
    private static int read(DataSource pool, String... names) {
        try {
            return KnownDataSources.readProperty(pool, names) instanceof Number number ? number.intValue() : -1;
        } catch (BeansException closed) {
            return -1;
        }
    }
}
