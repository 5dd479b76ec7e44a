package io.coordination.benchmarks.stores;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.springframework.core.io.ClassPathResource;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.transaction.PlatformTransactionManager;

/** Creates lockers for other libraries. All but Redisson use the application's connections. */
public final class ThirdPartyLockers {

    /**
     * ShedLock cannot wait, so a refused thread retries after this delay, which is the default of
     * {@code JdbcLockRegistry}.
     */
    static final Duration SHEDLOCK_RETRY_DELAY = Duration.ofMillis(100);

    public static final Duration EXPIRY = Duration.ofSeconds(30);

    private ThirdPartyLockers() {}

    /** Creates a ShedLock provider and its table. */
    public static LockProvider shedLockProvider(JdbcTemplate jdbc) {
        jdbc.execute("create table if not exists shedlock (name varchar(64) primary key, lock_until timestamp not null,"
                + " locked_at timestamp not null, locked_by varchar(255) not null)");
        return new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
                .withJdbcTemplate(jdbc)
                .usingDbTime()
                .build());
    }

    static Locker shedLock(Instance instance) {
        LockProvider provider = shedLockProvider(instance.bean(JdbcTemplate.class));
        return key -> {
            while (true) {
                Optional<SimpleLock> lock =
                        provider.lock(new LockConfiguration(ClockProvider.now(), key, EXPIRY, Duration.ZERO));
                if (lock.isPresent()) {
                    lock.get().unlock();
                    return;
                }
                Thread.sleep(SHEDLOCK_RETRY_DELAY.toMillis());
            }
        };
    }

    static Locker jdbcRegistry(Instance instance) {
        return lockerOf(jdbcRegistry(instance, "postgresql")::obtain);
    }

    /** Creates a registry and its table. The platform selects the script of Spring Integration. */
    public static JdbcLockRegistry jdbcRegistry(Instance instance, String platform) {
        DataSource pool = instance.bean(DataSource.class);
        ResourceDatabasePopulator tables = new ResourceDatabasePopulator(
                new ClassPathResource("org/springframework/integration/jdbc/schema-" + platform + ".sql"));
        // Another instance may have created them
        tables.setContinueOnError(true);
        tables.execute(pool);
        DefaultLockRepository repository = new DefaultLockRepository(pool);
        repository.setTransactionManager(instance.bean(PlatformTransactionManager.class));
        repository.afterPropertiesSet();
        repository.afterSingletonsInstantiated();
        return new JdbcLockRegistry(repository);
    }

    static Locker redisson(Instance instance) {
        RedissonClient client = redissonClient(instance);
        return lockerOf(key -> client.getLock("redisson:" + key));
    }

    static RedissonClient redissonClient(Instance instance) {
        LettuceConnectionFactory redis = instance.bean(LettuceConnectionFactory.class);
        return redissonClient(instance, redis.getHostName() + ":" + redis.getPort());
    }

    public static RedissonClient redissonClient(Instance instance, String address) {
        Config config = new Config();
        config.useSingleServer().setAddress("redis://" + address);
        RedissonClient client = Redisson.create(config);
        instance.addCloseAction(client::shutdown);
        return client;
    }

    static Locker redisRegistry(Instance instance) {
        RedisLockRegistry registry = new RedisLockRegistry(instance.bean(LettuceConnectionFactory.class), "registry");
        registry.setRedisLockType(RedisLockRegistry.RedisLockType.PUB_SUB_LOCK);
        instance.addCloseAction(registry::destroy);
        return lockerOf(registry::obtain);
    }

    @SuppressWarnings("LockNotBeforeTry") // Nothing runs under the lock
    private static Locker lockerOf(Function<String, Lock> locks) {
        return key -> {
            Lock lock = locks.apply(key);
            lock.lock();
            lock.unlock();
        };
    }
}
