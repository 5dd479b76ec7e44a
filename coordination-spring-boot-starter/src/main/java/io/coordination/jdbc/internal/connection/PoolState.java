package io.coordination.jdbc.internal.connection;

import io.coordination.runtime.Workers;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;
import org.springframework.util.ClassUtils;

/** Asks a pool of the application how busy it is. Uses property names, because all pools are optional dependencies. */
public final class PoolState {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final String HIKARI_WAITING = "hikariPoolMXBean.threadsAwaitingConnection";
    private static final String HIKARI_ACTIVE = "hikariPoolMXBean.activeConnections";

    /** The number of waiting threads in HikariCP, Tomcat, c3p0 and Druid. */
    private static final List<String> WAITING =
            List.of(HIKARI_WAITING, "waitCount", "numThreadsAwaitingCheckoutDefaultUser", "waitThreadCount");

    /** The number of connections in use, and its maximum, in Tomcat, c3p0 and Druid. */
    private static final Map<String, String> LIMITS =
            Map.of("active", "maxActive", "numBusyConnectionsDefaultUser", "maxPoolSize", "activeCount", "maxActive");

    /** Longer than it takes to open a connection. */
    private static final Duration PROBE_PATIENCE = Duration.ofMillis(500);

    /** When the current probe of each data source began. */
    private static final Map<DataSource, Long> PROBES = new ConcurrentHashMap<>();

    private static final Executor PROBE_WORKERS = Workers.onDemand("coordination-pool-probe");

    private PoolState() {}

    /** Returns whether a connection is available without waiting, or true if that is unknown. */
    public static boolean hasSpareConnection(DataSource dataSource) {
        DataSource pool = KnownDataSources.findPool(dataSource);
        if (pool == null) {
            return true;
        }
        // HikariCP also has waiting threads while it grows, and a free connection while it hands one over
        int waiting = read(pool, HIKARI_WAITING);
        return waiting >= 0
                ? waiting + read(pool, HIKARI_ACTIVE) < read(pool, "maximumPoolSize")
                : !isDbcpFull(pool)
                        && LIMITS.entrySet().stream()
                                .noneMatch(limit -> isFull(pool, limit.getKey(), limit.getValue()));
    }

    /**
     * Returns a check whether threads are waiting for the pool that the data source selects for the calling thread. The check does not block. For a pool of an unknown kind, it must be repeated.
     */
    public static BooleanSupplier starvationCheck(DataSource dataSource) {
        DataSource pool = KnownDataSources.findPool(dataSource);
        return pool == null
                ? () -> isProbeWaiting(dataSource)
                : () -> WAITING.stream().anyMatch(property -> read(pool, property) > 0) || isDbcpFull(pool);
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
        if (read(pool, HIKARI_WAITING) < 0) {
            return ClassUtils.getUserClass(pool).getName();
        }
        return isHikariFull(pool) ? (String) new BeanWrapperImpl(pool).getPropertyValue("poolName") : null;
    }

    private static boolean isHikariFull(DataSource pool) {
        return isFull(pool, HIKARI_ACTIVE, "maximumPoolSize");
    }

    /** DBCP2 does not publish its number of waiting threads. */
    private static boolean isDbcpFull(DataSource pool) {
        return isFull(pool, "numActive", "maxTotal");
    }

    private static boolean isFull(DataSource pool, String active, String maximum) {
        int count = read(pool, active);
        return count > 0 && count == read(pool, maximum);
    }

    /** Returns -1 if the pool has no such number. */
    private static int read(DataSource pool, String property) {
        try {
            BeanWrapperImpl accessor = new BeanWrapperImpl(pool);
            return accessor.isReadableProperty(property) && accessor.getPropertyValue(property) instanceof Number number
                    ? number.intValue()
                    : -1;
        } catch (BeansException closed) {
            return -1;
        }
    }
}
