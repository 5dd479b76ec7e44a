package io.coordination.spring.internal.lock;

import io.coordination.ProcessId;
import io.coordination.channel.Channel;
import io.coordination.jdbc.PostgresWakeUps;
import io.coordination.jdbc.internal.dialect.DatabaseProduct;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.WakeUps;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.store.DataSources;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Notifies waiters that a lock in the database is free. In order of preference, it uses the links between listed
 * instances, PostgreSQL notifications, or the links between discovered instances.
 *
 * @param postgres the PostgreSQL notifications, or null if they are not used
 * @param mayBePostgres whether the database is PostgreSQL, or did not respond at startup
 */
public record JdbcWakeUps(SharedWakeUps shared, @Nullable PostgresWakeUps postgres, boolean mayBePostgres)
        implements WakeUps, AutoCloseable {

    public static JdbcWakeUps of(
            @Nullable Channel channel, DataSources dataSources, LockConnections connections, ProcessId self) {
        // Check the database type even if there is a channel, because the check also rejects a DataSource that provides
        // no connection at startup
        boolean mayBePostgres = dataSources.mayHaveNotifications();
        if (channel != null) {
            return new JdbcWakeUps(SharedWakeUps.over(channel, self), null, mayBePostgres);
        }
        if (mayBePostgres && DatabaseProduct.hasNotificationDriver()) {
            PostgresWakeUps postgres =
                    PostgresWakeUps.idle(connections.dataSource(), self, DataSources.DATABASE_TIMEOUT);
            return new JdbcWakeUps(postgres.wakeUps(), postgres, true);
        }
        return new JdbcWakeUps(SharedWakeUps.partial(self), null, mayBePostgres);
    }

    /** Other transports need no connection, so their subscription does nothing. */
    public WakeUpSubscription createSubscription(Supplier<DistributedLockManager> locks, LocalInstance instance) {
        return postgres == null
                ? new WakeUpSubscription(CompletableFuture::new, () -> {}, shared, locks, instance)
                : new WakeUpSubscription(postgres::startListening, postgres::close, shared, locks, instance);
    }

    public void useDiscoveredLinks(Channel links) {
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
