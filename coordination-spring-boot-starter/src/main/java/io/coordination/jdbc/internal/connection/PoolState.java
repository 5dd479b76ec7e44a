package io.coordination.jdbc.internal.connection;

import java.util.List;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;
import org.springframework.util.ClassUtils;

/** Asks a pool of the application how busy it is. Uses property names, because all pools are optional dependencies. */
public final class PoolState {

    private static final String HIKARI_WAITING = "hikariPoolMXBean.threadsAwaitingConnection";

    /** The number of waiting threads in HikariCP, Tomcat, c3p0 and Druid. */
    private static final List<String> WAITING =
            List.of(HIKARI_WAITING, "waitCount", "numThreadsAwaitingCheckoutDefaultUser", "waitThreadCount");

    private PoolState() {}

    /** Returns whether a connection is available without waiting, or true if that is unknown. */
    public static boolean hasSpareConnection(DataSource dataSource) {
        DataSource pool = KnownDataSources.findPool(dataSource);
        return pool == null || read(pool, HIKARI_WAITING) <= 0 && !isHikariFull(pool);
    }

    /**
     * Returns a check whether threads are waiting for the pool that the data source selects for the calling thread. It returns false for a pool of an unknown kind.
     */
    public static BooleanSupplier starvationCheck(DataSource dataSource) {
        DataSource pool = KnownDataSources.findPool(dataSource);
        return () ->
                pool != null && (WAITING.stream().anyMatch(property -> read(pool, property) > 0) || isDbcpFull(pool));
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
        return isFull(pool, "hikariPoolMXBean.activeConnections", "maximumPoolSize");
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
