package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.internal.FreeLockPolling;
import io.coordination.redis.RedisJobStore;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.redis.RedisMailbox;
import io.coordination.redis.RedisRegistry;
import io.coordination.redis.RedisStateStore;
import io.coordination.redis.RedisWakeUps;
import io.coordination.spring.autoconfigure.internal.startup.BootAutoConfigurationNames;
import io.coordination.spring.internal.link.ClusterName;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.lock.RedisLockRuntime;
import io.coordination.spring.internal.properties.ConditionalOnSetting;
import io.coordination.spring.internal.properties.Setting;
import io.coordination.spring.internal.properties.SettingOutcome;
import io.coordination.spring.internal.state.RedisOrJdbcStateStore;
import io.coordination.spring.internal.store.BeanStoreProvider;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.RedisConnections;
import io.coordination.state.SharedStateStore;
import io.coordination.store.StoreProvider;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.util.ClassUtils;

/**
 * Auto-configuration for locks, instance registration and shared states in Redis, with
 * {@code coordination.store=redis}.
 */
@AutoConfiguration(
        before = CoordinationAutoConfiguration.class,
        after = {CoordinationPeersAutoConfiguration.class, JdbcLocksAutoConfiguration.class},
        afterName = {BootAutoConfigurationNames.REDIS_3, BootAutoConfigurationNames.REDIS_4})
@Conditional(RedisLocksAutoConfiguration.OnChosenCondition.class)
@ConditionalOnClass(RedisConnectionFactory.class)
@ConditionalOnBean(RedisConnectionFactory.class)
// Not CommonConfiguration: Spring would evaluate these conditions early, in the place of its first importer
@Import(RedisConnections.class)
public final class RedisLocksAutoConfiguration {

    /** Matches if Redis is named as the store, or if the store is {@code auto} and the application has no other. */
    static final class OnChosenCondition extends AnyNestedCondition {

        OnChosenCondition() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnMissingBean({LeaseStore.class, DistributedLockManager.class, StoreProvider.class})
        static final class NoOtherStore {}

        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Setting store = super.getMatchOutcome(context, metadata).isMatch()
                    ? new Setting("coordination.store", true, List.of("redis", "auto"))
                    : Setting.of("coordination.store", "redis");
            return SettingOutcome.of(store, context.getEnvironment());
        }
    }

    @Bean
    @ConditionalOnMissingBean(SharedStateStore.class)
    @DependsOnDatabaseInitialization
    SharedStateStore coordinationStateStore(
            RedisConnections redis,
            CoordinationProperties properties,
            Environment environment,
            ListableBeanFactory beans) {
        // Do not use the dedicated lock connections, because any number of threads may change states concurrently
        RedisStateStore store = new RedisStateStore(redis.factory(), redis.prefix);
        return ClassUtils.isPresent(
                        "org.springframework.jdbc.core.JdbcTemplate", getClass().getClassLoader())
                ? new RedisOrJdbcStateStore(store, new DataSources(properties, environment, beans))
                : store;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingBean({LeaseStore.class, DistributedLockManager.class, StoreProvider.class})
    static class Locks {

        @Bean(BeanStoreProvider.BEAN_NAME)
        StoreProvider coordinationStoreProvider(RedisConnections redis, ConfigurableListableBeanFactory beans) {
            return new BeanStoreProvider<>(
                    "redis",
                    "keys " + redis.prefix + ":*",
                    beans,
                    RedisWakeUps.class,
                    RedisRegistry.class,
                    links -> beans.getBean(RedisLockRuntime.class).subscription.keep(),
                    () -> new RedisJobStore(redis.dedicated(), redis.prefix));
        }

        @Bean(destroyMethod = "close")
        RedisWakeUps coordinationRedisWakeUps(RedisConnections redis, LocalInstance instance) {
            return RedisWakeUps.idle(redis.dedicated(), redis.prefix, instance.id());
        }

        @Bean
        RedisLockRuntime coordinationRedisLockRuntime(
                RedisConnections redis,
                RedisWakeUps wakeUps,
                ObjectProvider<DistributedLockManager> locks,
                LocalInstance instance) {
            return new RedisLockRuntime(redis, wakeUps, locks, instance);
        }

        @Bean(destroyMethod = "close")
        RedisLeaseStore coordinationRedisLeaseStore(CoordinationProperties properties, RedisConnections redis) {
            int waitReplicas = properties.redis().waitReplicas();
            if (waitReplicas > 0 && redis.factory() instanceof JedisConnectionFactory) {
                throw new InvalidConfigurationPropertyValueException(
                        "coordination.redis.wait-replicas",
                        waitReplicas,
                        "Jedis cannot wait for replicas. Use Lettuce, which is the default in Spring"
                                + " Boot, or remove the property.");
            }
            return new RedisLeaseStore(redis.dedicated(), redis.prefix, waitReplicas);
        }

        @Bean(destroyMethod = "close")
        FreeLockPolling coordinationFreeLockPolling(
                RedisLeaseStore store, RedisWakeUps wakeUps, LocalInstance instance) {
            return new FreeLockPolling(
                    store,
                    awaited -> store.availableTo(instance.id(), awaited),
                    wakeUps.wakeUps(),
                    "coordination-free-locks",
                    instance.time(),
                    instance.scheduler());
        }

        @Bean
        @ConditionalOnMissingBean(Channel.class)
        @ConditionalOnSetting(name = "coordination.peers.enabled", matchIfMissing = true)
        RedisRegistry coordinationRegistry(
                RedisConnections redis, CoordinationProperties properties, Environment environment) {
            return new RedisRegistry(redis.dedicated(), redis.prefix, ClusterName.of(properties, environment));
        }

        @Bean
        @ConditionalOnMissingBean(Channel.class)
        @ConditionalOnSetting(name = "coordination.peers.enabled", matchIfMissing = true)
        RedisMailbox coordinationMailbox(RedisConnections redis) {
            return new RedisMailbox(redis.dedicated(), redis.prefix);
        }
    }
}
