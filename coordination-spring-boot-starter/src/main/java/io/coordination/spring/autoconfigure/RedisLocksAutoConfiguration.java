package io.coordination.spring.autoconfigure;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.PolledLeaseStore;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.redis.RedisWakeUps;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;

/** Locks in Redis, with {@code coordination.store=redis}. */
@AutoConfiguration(
        before = CoordinationAutoConfiguration.class,
        after = CoordinationPeersAutoConfiguration.class,
        afterName = "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration")
@ConditionalOnProperty(name = "coordination.store", havingValue = "redis")
@ConditionalOnClass(RedisConnectionFactory.class)
@ConditionalOnBean(RedisConnectionFactory.class)
@ConditionalOnMissingBean({LeaseStore.class, DistributedLockManager.class})
@Import({CommonConfiguration.class, RedisConnections.class})
public final class RedisLocksAutoConfiguration {

    private static final Logger log = LoggerFactory.getLogger(RedisLocksAutoConfiguration.class);

    /** How long Redis may take to answer. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    @Bean(destroyMethod = "close")
    RedisWakeUps coordinationRedisWakeUps(RedisConnections redis, OwnProcess own) {
        return new RedisWakeUps(redis.factory(), redis.prefix, own.id());
    }

    @Bean(destroyMethod = "close")
    RedisLeaseStore coordinationRedisLeaseStore(CoordinationProperties properties, RedisConnections redis) {
        int waitReplicas = properties.redis().waitReplicas();
        if (waitReplicas > 0 && redis.factory() instanceof JedisConnectionFactory) {
            throw new InvalidConfigurationPropertyValueException(
                    "coordination.redis.wait-replicas",
                    waitReplicas,
                    "Jedis does not wait for replicas. Use Lettuce, which Spring Boot does by default, or leave the property out.");
        }
        return new RedisLeaseStore(redis.factory(), redis.prefix, waitReplicas);
    }

    @Bean(destroyMethod = "close")
    PolledLeaseStore coordinationPolledLeaseStore(RedisLeaseStore store, RedisWakeUps wakeUps, OwnProcess own) {
        return new PolledLeaseStore(
                store, store::free, wakeUps.wakeUps(), "coordination-free-locks", own.time(), own.scheduler());
    }

    @Bean(destroyMethod = "close")
    ThreadedLeaseStore coordinationLeaseStore(PolledLeaseStore polled, OwnProcess own) {
        ThreadedLeaseStore store =
                new ThreadedLeaseStore(polled, "coordination-redis", PATIENCE, own.time(), own.scheduler());
        String warning = store.warning();
        Throwable problem = store.problem();
        if (problem != null) {
            log.warn("Redis does not answer, and no lock is granted until it does: {}", problem.toString());
        } else if (warning != null) {
            log.warn(warning);
        }
        return store;
    }
}
