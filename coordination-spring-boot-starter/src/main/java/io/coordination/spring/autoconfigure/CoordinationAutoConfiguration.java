package io.coordination.spring.autoconfigure;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockObserver;
import io.coordination.lock.LockedWorkListener;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.lock.WakeUps;
import io.coordination.lock.internal.LeaseListener;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.runtime.LogText;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.adapter.SideBySide;
import io.coordination.spring.autoconfigure.CoordinationProperties.Locks;
import io.coordination.spring.autoconfigure.CoordinationProperties.NamedLock;
import io.coordination.spring.autoconfigure.CoordinationProperties.Store;
import io.coordination.spring.autoconfigure.internal.startup.CoordinationFailureAnalyzer;
import io.coordination.spring.autoconfigure.internal.startup.SpringVersions;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.link.NodeIdClaim;
import io.coordination.spring.internal.lock.LockRuntime;
import io.coordination.spring.internal.operation.DurableOperationsGuard;
import io.coordination.spring.internal.properties.ConditionalOnSetting;
import io.coordination.spring.internal.properties.ConfigurationAdvice;
import io.coordination.spring.internal.properties.EnvironmentVariables;
import io.coordination.spring.internal.properties.NamedSection;
import io.coordination.spring.internal.properties.StrictBindHandlerAdvisor;
import io.coordination.spring.internal.store.BeanStoreProvider;
import io.coordination.spring.internal.store.MissingStore;
import io.coordination.spring.method.ConfiguredLocks;
import io.coordination.spring.method.LockSettings;
import io.coordination.store.StoreProvider;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.task.TaskDecorator;
import org.springframework.core.task.support.CompositeTaskDecorator;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Auto-configuration for the lease store and the lock manager. */
@AutoConfiguration
@Import(CommonConfiguration.class)
public final class CoordinationAutoConfiguration {

    private static final Logger log = LoggerFactory.getLogger(CoordinationAutoConfiguration.class);

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean(StoreProvider.class)
    static class ProvidedStore {

        /** The maximum time to wait for a response from the store. */
        private static final Duration TIMEOUT = Duration.ofSeconds(5);

        @Bean(destroyMethod = "close")
        @ConditionalOnMissingBean({LeaseStore.class, DistributedLockManager.class})
        ThreadedLeaseStore coordinationLeaseStore(
                StoreProvider provider, LocalInstance instance, ObjectProvider<NodeIdClaim> claims) {
            ThreadedLeaseStore store = new ThreadedLeaseStore(
                    provider.leases(),
                    "coordination-" + provider.name(),
                    TIMEOUT,
                    instance.time(),
                    instance.scheduler());
            if (provider instanceof BeanStoreProvider<?> builtIn) {
                store.pollWith(builtIn.polling());
            }
            // Do not wait for the store a second time
            Throwable failure = claims.stream()
                    .flatMap(claim -> claim.failure().stream())
                    .findAny()
                    .orElse(null);
            String warning = failure == null ? store.warning() : null;
            Throwable problem = failure == null ? store.problem() : failure;
            if (problem != null) {
                log.warn(
                        "The store {} cannot be used, so no lock is granted for now: {}",
                        provider.name(),
                        LogText.describe(problem));
            } else if (warning != null) {
                log.warn(warning);
            }
            return store;
        }
    }

    @Bean
    static StrictBindHandlerAdvisor coordinationStrictBinding(
            ConfigurableEnvironment environment, ListableBeanFactory beans) {
        return new StrictBindHandlerAdvisor(environment, beans);
    }

    @Bean
    @ConditionalOnMissingBean({LeaseStore.class, DistributedLockManager.class})
    @ConditionalOnSetting(name = "coordination.store", havingValue = "auto", matchIfMissing = true)
    MissingStore coordinationMissingStore(CoordinationProperties properties) {
        return new MissingStore(properties);
    }

    @Bean
    @ConditionalOnMissingBean({LeaseStore.class, DistributedLockManager.class})
    LocalLeaseStore coordinationLeaseStore(CoordinationProperties properties, TimeSource time) {
        Store configuredStore = properties.effectiveStore();

        if (configuredStore == Store.JDBC || configuredStore == Store.REDIS) {
            throw new InvalidConfigurationPropertyValueException(
                    "coordination.store",
                    configuredStore,
                    (configuredStore == Store.JDBC
                                    ? "There is no DataSource. Add spring-boot-starter-jdbc and the driver, and set spring.datasource.url;"
                                            + " in a test without a database set coordination.store=local. With R2DBC, add"
                                            + " spring-boot-starter-jdbc and the JDBC driver, and set spring.r2dbc.url."
                                    : "There is no RedisConnectionFactory. Add spring-boot-starter-data-redis, and set spring.data.redis.host.")
                            + mixedVersions());
        }
        return new LocalLeaseStore(time);
    }

    /** Spring Boot creates no DataSource or connection factory if its jars do not belong together. */
    private static String mixedVersions() {
        return SpringVersions.findMix(ClassUtils.getDefaultClassLoader())
                .map(mix -> " " + mix)
                .orElse("");
    }

    @Bean
    ConfigurationAdvice coordinationConfigurationAdvice(
            Environment environment, CoordinationProperties properties, ListableBeanFactory beans) {
        return new ConfigurationAdvice(Binder.get(environment), properties, beans);
    }

    @Bean
    @ConditionalOnMissingBean
    CoordinationNode coordinationNode(
            ObjectProvider<LeaseStore> stores, ObjectProvider<StoreProvider> providers, LocalInstance localInstance) {
        String id = localInstance.nodeId();
        LeaseStore store = findUniqueStore(stores);
        if (store instanceof LocalLeaseStore) {
            return new CoordinationNode(id, "local", "this JVM");
        } else if (store instanceof MissingStore) {
            return new CoordinationNode(id, MissingStore.NAME, "there is no database or Redis, so each use fails");
        } else if (store instanceof PeerLeaseStore) {
            return new CoordinationNode(id, "peers", "cluster " + localInstance.cluster());
        }
        StoreProvider provider = store instanceof ThreadedLeaseStore ? providers.getIfAvailable() : null;
        return provider != null
                ? new CoordinationNode(id, provider.name(), provider.scope())
                : new CoordinationNode(
                        id, store == null ? "custom" : store.getClass().getSimpleName(), "custom");
    }

    @Bean
    @ConditionalOnMissingBean
    DistributedLockManager coordinationLockManager(
            CoordinationProperties properties,
            ConfiguredLocks configuredLocks,
            CoordinationNode node,
            LocalInstance localInstance,
            ObjectProvider<LeaseStore> stores,
            ObjectProvider<StoreProvider> providers,
            ObjectProvider<WakeUps> wakeUps,
            ObjectProvider<LockObserver> observers,
            ObjectProvider<LockedWorkListener> workListeners,
            ObjectProvider<LeaseListener> listeners,
            BeanFactory beans,
            ObjectProvider<TaskDecorator> decorators,
            Environment environment) {
        if (!node.store().equals("local")) {
            log.info("Instance {} uses the lock store {} ({})", node.id(), node.store(), node.scope());
        }
        SingletonSupplier<TaskDecorator> decorator = SingletonSupplier.of(
                () -> new CompositeTaskDecorator(decorators.orderedStream().toList()));
        LockManagerBuilder builder = new LockManagerBuilder()
                // With the peers store, this instance's voter derives its fencing tokens from the same clock
                .process(localInstance.id())
                .clock(localInstance.clock())
                .timeSource(localInstance.time())
                .executor(CommonConfiguration.createCallbackExecutor(environment))
                .decorator(task -> decorator.obtain().decorate(task))
                .defaultOptions(properties.locks().options())
                .namedOptions(configuredLocks.namedOptions(), configuredLocks.variables()::entryFor)
                .maximumWaiting(properties.locks().maximumWaiting())
                .maximumResources(properties.locks().maximumResources());
        LeaseStore store = findUniqueStore(stores);
        if (store != null) {
            builder.store(store);
        }
        wakeUps.ifUnique(builder::wakeUps);
        if (store instanceof ThreadedLeaseStore) {
            providers.ifAvailable(provider -> provider.wakeUps().ifPresent(builder::wakeUps));
        }
        listeners.orderedStream().forEach(builder::listener);
        builder.listener(new DurableOperationsGuard(UsedBeans.of(beans)));
        observers.orderedStream().forEach(builder::observer);
        workListeners.orderedStream().forEach(builder::workListener);
        return builder.build();
    }

    @Bean
    LockRuntime coordinationLockRuntime(DistributedLockManager locks) {
        return new LockRuntime(locks);
    }

    @Bean
    @ConditionalOnSetting(name = "coordination.side-by-side")
    static SideBySide coordinationSideBySide(ObjectProvider<DistributedLockManager> locks) {
        return new SideBySide(SingletonSupplier.of(locks::getObject)::obtain);
    }

    @Bean
    static ConfiguredLocks coordinationConfiguredLocks(CoordinationProperties properties, Environment environment) {
        Map<String, LockSettings> names = new HashMap<>();
        properties.locks().names().forEach((name, lock) -> names.put(name, toLockSettings(lock)));
        Locks locks = properties.locks();
        return new ConfiguredLocks(
                new LockSettings(locks.options().asConfigured(), locks.whenBusy(), locks.onStoreFailure()),
                names,
                EnvironmentVariables.of(environment).names(NamedSection.LOCKS),
                properties.jobs().maximumHold());
    }

    private static LockSettings toLockSettings(NamedLock lock) {
        return LockSettings.of(
                lock.lease(),
                lock.waitAtMost(),
                lock.retryInterval(),
                lock.maxRetries(),
                lock.maximumHold(),
                lock.onLost(),
                lock.renew(),
                lock.minimumHold(),
                lock.whenBusy(),
                lock.onStoreFailure(),
                lock.permits(),
                lock.fenced());
    }

    private static @Nullable LeaseStore findUniqueStore(ObjectProvider<LeaseStore> stores) {
        try {
            return stores.getIfAvailable();
        } catch (NoUniqueBeanDefinitionException e) {
            throw new CoordinationFailureAnalyzer.SeveralLeaseStoresException(
                    Objects.requireNonNull(e.getBeanNamesFound()));
        }
    }
}
