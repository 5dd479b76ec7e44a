package io.coordination.benchmarks.peers;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.ProcessId;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.PostgresWakeUps;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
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

    static StoreLocks onRedis(Redis redis) {
        StoreLocks locks = new StoreLocks(redis::calls);
        for (int i = 0; i < INSTANCES; i++) {
            ProcessId self = new ProcessId("node-" + i, System.currentTimeMillis());
            LettuceConnectionFactory connections = redis.connect();
            WakeUps wakeUps = new RedisWakeUps(connections, "bench", self);
            locks.add(self, new RedisLeaseStore(connections, "bench", 0), wakeUps);
        }
        locks.closeable.add(redis);
        return locks;
    }

    static StoreLocks onPostgres(Postgres postgres) {
        StoreLocks locks = new StoreLocks(postgres::calls);
        for (int i = 0; i < INSTANCES; i++) {
            ProcessId self = new ProcessId("node-" + i, System.currentTimeMillis());
            HikariDataSource pool = postgres.pool();
            if (i == 0) {
                new ResourceDatabasePopulator(new ClassPathResource(LockTable.SCRIPT)).execute(pool);
            }
            PostgresWakeUps wakeUps = new PostgresWakeUps(pool, self, PATIENCE);
            locks.closeable.add(wakeUps);
            LockTable table = new LockTable(LockTable.DEFAULT_NAME);
            locks.add(self, new JdbcLeaseStore(pool, table, PATIENCE, wakeUps.wakeUps()), wakeUps.wakeUps());
        }
        locks.closeable.add(postgres);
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

    private void add(ProcessId self, BlockingLeaseStore store, WakeUps wakeUps) {
        SystemTimeSource time = new SystemTimeSource();
        SystemScheduler timer = new SystemScheduler(time);
        ThreadedLeaseStore threaded = new ThreadedLeaseStore(store, "store", PATIENCE, time, timer);
        instances.add(new LockManagerBuilder()
                .process(self)
                .clock(new HybridClock())
                .timeSource(time)
                .store(threaded)
                .wakeUps(wakeUps)
                .build());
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
