package io.coordination.spring.autoconfigure;

import io.coordination.ProcessId;
import io.coordination.channel.Channel;
import io.coordination.jdbc.PostgresWakeUps;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.WakeUps;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Tells waiters that a lock in the database is free: over the links of listed instances, else by notifications of PostgreSQL, else over
 * the links of discovered copies.
 *
 * @param postgres null if it is not used
 * @param mayBePostgres whether the database is PostgreSQL, or did not answer at the start
 */
record JdbcWakeUps(SharedWakeUps shared, @Nullable PostgresWakeUps postgres, boolean mayBePostgres)
        implements WakeUps, AutoCloseable {

    static JdbcWakeUps of(
            @Nullable Channel channel, DataSources dataSources, LockConnections connections, ProcessId self) {
        // Asked in any case: it refuses a DataSource that gives no connection at the start
        boolean mayBePostgres = dataSources.mayBePostgres();
        if (channel != null) {
            return new JdbcWakeUps(SharedWakeUps.over(channel, self), null, mayBePostgres);
        }
        if (mayBePostgres && ClassUtils.isPresent("org.postgresql.PGConnection", JdbcWakeUps.class.getClassLoader())) {
            PostgresWakeUps postgres =
                    new PostgresWakeUps(connections.statements(), connections.dedicated(), self, DataSources.PATIENCE);
            return new JdbcWakeUps(postgres.wakeUps(), postgres, true);
        }
        return new JdbcWakeUps(SharedWakeUps.partial(self), null, mayBePostgres);
    }

    void discovered(Channel links) {
        if (postgres == null) {
            shared.useLinks(links);
        } else {
            postgres.fallBackTo(links);
        }
    }

    @Override
    public Subscription subscribe(Consumer<? super Resource> listener) {
        return shared.subscribe(listener);
    }

    @Override
    public void close() {
        if (postgres != null) {
            postgres.close();
        }
    }
}
