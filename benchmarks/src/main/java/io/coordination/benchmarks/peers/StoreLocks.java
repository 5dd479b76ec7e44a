package io.coordination.benchmarks.peers;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.ProcessId;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.PostgresWakeUps;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.lock.WakeUps;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.redis.RedisWakeUps;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.adapter.CoordinationLockProvider;
import io.coordination.spring.adapter.CoordinationLockRegistry;
import io.coordination.time.HybridClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Leases that one engine arbitrates. */
final class StoreLocks implements Locks {

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final List<DistributedLockManager> instances = new ArrayList<>();
    private final List<AutoCloseable> closeable = new ArrayList<>();

    private final LongSupplier calls;

    private Function<DistributedLockManager, Client> clients = LeaseClient::new;

    private StoreLocks(LongSupplier calls) {
        this.calls = calls;
    }

    static StoreLocks onRedis(Redis redis, int instances) {
        StoreLocks locks = new StoreLocks(redis::calls);
        for (int i = 0; i < instances; i++) {
            ProcessId self = new ProcessId("node-" + i, System.currentTimeMillis());
            LettuceConnectionFactory connections = redis.connect();
            WakeUps wakeUps = new RedisWakeUps(connections, "bench", self);
            locks.add(self, new RedisLeaseStore(connections, "bench", 0), wakeUps);
            locks.closeable.add(connections::destroy);
        }
        locks.closeable.add(redis);
        return locks;
    }

    static StoreLocks onDatabase(Database database) {
        StoreLocks locks = new StoreLocks(database::calls);
        for (int i = 0; i < INSTANCES; i++) {
            ProcessId self = new ProcessId("node-" + i, System.currentTimeMillis());
            HikariDataSource pool = database.pool();
            if (i == 0) {
                new ResourceDatabasePopulator(new ClassPathResource(LockTable.SCRIPT)).execute(pool);
            }
            SharedWakeUps wakeUps = null;
            if (database.notifies()) {
                PostgresWakeUps notifications = new PostgresWakeUps(pool, self, PATIENCE);
                locks.closeable.add(notifications);
                wakeUps = notifications.wakeUps();
            }
            locks.add(
                    self, new JdbcLeaseStore(pool, new LockTable(LockTable.DEFAULT_NAME), PATIENCE, wakeUps), wakeUps);
        }
        locks.closeable.add(database);
        return locks;
    }

    Locks asLockProvider() {
        clients = locks -> ShedLocks.clientOf(new CoordinationLockProvider(locks));
        return this;
    }

    Locks asLockRegistry() {
        clients = locks -> new LockClient(new CoordinationLockRegistry(locks, "registry")::obtain);
        return this;
    }

    private void add(ProcessId self, BlockingLeaseStore store, @Nullable WakeUps wakeUps) {
        SystemTimeSource time = new SystemTimeSource();
        SystemScheduler timer = new SystemScheduler(time);
        ThreadedLeaseStore threaded = new ThreadedLeaseStore(store, "store", PATIENCE, time, timer);
        LockManagerBuilder builder = new LockManagerBuilder()
                .process(self)
                .clock(new HybridClock())
                .timeSource(time)
                .store(threaded);
        instances.add((wakeUps == null ? builder : builder.wakeUps(wakeUps)).build());
        closeable.add(threaded);
        closeable.add(timer);
    }

    @Override
    public long calls() {
        return calls.getAsLong();
    }

    @Override
    public Client client(int instance) {
        return clients.apply(instances.get(instance));
    }

    @Override
    public void close() throws IOException {
        instances.forEach(DistributedLockManager::close);
        for (AutoCloseable one : closeable) {
            try {
                one.close();
            } catch (Exception e) {
                throw new IOException(e);
            }
        }
    }
}
