package io.coordination.spring.autoconfigure.internal.store;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.util.ClassUtils;

/** Reads the state of HikariCP pools, if HikariCP is on the class path. */
public final class HikariPools {

    private static final boolean HIKARI_PRESENT =
            ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", HikariPools.class.getClassLoader());

    private HikariPools() {}

    /** Returns whether a connection is available without waiting, or true if that is unknown. */
    public static boolean hasSpareConnection(DataSource dataSource) {
        return !HIKARI_PRESENT || Pool.hasSpareConnection(dataSource);
    }

    /** A separate class because HikariCP is optional. */
    private static final class Pool {

        static boolean hasSpareConnection(DataSource dataSource) {
            HikariDataSource pool = unwrap(dataSource);
            if (pool == null) {
                return true;
            }
            HikariPoolMXBean state = pool.getHikariPoolMXBean();
            return state == null
                    || state.getThreadsAwaitingConnection() == 0
                            && state.getActiveConnections() < pool.getMaximumPoolSize();
        }

        private static @Nullable HikariDataSource unwrap(DataSource dataSource) {
            return DataSourceUnwrapper.unwrap(dataSource, HikariConfigMXBean.class, HikariDataSource.class);
        }
    }
}
