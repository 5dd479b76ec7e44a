package io.coordination.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import io.coordination.cache.internal.CacheCounts;
import io.coordination.cache.internal.ClearReason;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.support.server.RealRedis;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.cache.configuration.MutableConfiguration;
import javax.sql.DataSource;
import org.ehcache.config.builders.CacheConfigurationBuilder;
import org.ehcache.config.builders.ConfigurationBuilder;
import org.ehcache.config.builders.ResourcePoolsBuilder;
import org.ehcache.jsr107.EhcacheCachingProvider;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;

/** An instance with the caches map, caffeine, jcache, ehcache, aware and redis. Any other name creates a map. */
record CachingInstance(ConfigurableApplicationContext context) {

    static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "");

    @Configuration(proxyBeanMethods = false)
    @EnableCaching(order = Ordered.LOWEST_PRECEDENCE - 1)
    static class CacheAdviceOutside {}

    @Configuration(proxyBeanMethods = false)
    @EnableCaching
    @EnableTransactionManagement(order = Ordered.LOWEST_PRECEDENCE - 1)
    static class CacheAdviceInside {}

    @Configuration(proxyBeanMethods = false)
    @Import(Catalog.class)
    static class Managers {

        @Bean
        CaffeineCacheManager caffeine() {
            CaffeineCacheManager manager = new CaffeineCacheManager("caffeine");
            manager.setAsyncCacheMode(true);
            manager.registerCustomCache(
                    "small",
                    Caffeine.newBuilder()
                            .maximumSize(100)
                            .executor(Runnable::run)
                            .build());
            return manager;
        }

        @Bean
        CacheManager jcache() {
            javax.cache.CacheManager manager = new CaffeineCachingProvider().getCacheManager();
            manager.createCache("jcache", new MutableConfiguration<>());
            return new JCacheCacheManager(manager);
        }

        @Bean
        CacheManager ehcache() {
            return ehcacheManager("ehcache", UnaryOperator.identity());
        }

        @Bean
        CacheManager aware() {
            return new TransactionAwareCacheManagerProxy(new ConcurrentMapCacheManager("aware"));
        }

        @Bean
        RedisCacheManager redisCaches(Environment environment, ObjectProvider<RedisConnectionFactory> connections) {
            String application = environment.getProperty("spring.application.name");
            return RedisCacheManager.builder(connections.getIfAvailable(RealRedis::connections))
                    .withCacheConfiguration(
                            "redis",
                            RedisCacheConfiguration.defaultCacheConfig()
                                    .computePrefixWith(cache -> application + TENANT.get() + "-" + cache + "::"))
                    .disableCreateOnMissingCache()
                    .transactionAware()
                    .build();
        }

        @Bean
        @Primary
        CacheManager all(List<CacheManager> managers) {
            CompositeCacheManager all = new CompositeCacheManager(managers.toArray(CacheManager[]::new));
            all.setCacheManagers(List.of(new ConcurrentMapCacheManager()));
            return all;
        }

        @Bean
        CacheResolver byFirstArgument(CacheManager all) {
            return call -> List.of(all.getCache((String) call.getArgs()[0]));
        }
    }

    /** Configures the cache outside of the JCache API, as ehcache.xml does. Its keys must be text. */
    static JCacheCacheManager ehcacheManager(
            String name, UnaryOperator<CacheConfigurationBuilder<String, Object>> customizer) {
        var cache = CacheConfigurationBuilder.newCacheConfigurationBuilder(
                String.class, Object.class, ResourcePoolsBuilder.heap(1_000));
        return new JCacheCacheManager(new EhcacheCachingProvider()
                .getCacheManager(
                        URI.create(name),
                        ConfigurationBuilder.newConfigurationBuilder()
                                .withCache(name, customizer.apply(cache))
                                .build()));
    }

    static CachingInstance start(Applications applications, String store, Class<?> advice, String... properties) {
        return new CachingInstance(applications.start(
                store,
                List.of(advice, Managers.class),
                Stream.concat(Stream.of("coordination.caches.names=*"), Stream.of(properties))
                        .toArray(String[]::new)));
    }

    /** After a pause of this JVM, held values would expire, and repeated evictions would remove expected values. */
    void ignorePauses(LongSupplier clock) {
        CacheUpdates updates = context.getBean(CoordinatedCaches.class).updates;
        ReflectionTestUtils.setField(updates, "confirmationWait", Duration.ofMinutes(1));
        ReflectionTestUtils.setField(updates, "clock", clock);
    }

    Catalog catalog() {
        return context.getBean(Catalog.class);
    }

    Cache cache(String name) {
        return context.getBean(CacheManager.class).getCache(name);
    }

    CacheCounts counts(String name) {
        Cache created = cache(name);
        return context.getBean(CoordinatedCaches.class).counts().get(created.getName());
    }

    JdbcTemplate jdbc() {
        return new JdbcTemplate(context.getBean(DataSource.class));
    }

    TransactionTemplate transaction() {
        return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    }

    /** Returns the entry that a thread without a transaction sees, or null. */
    Object cached(String cache, Object key) {
        return onOtherThread(() -> cache(cache).get(key, Object.class));
    }

    void fill(String cache, Object key) {
        catalog().get(cache, key, () -> "old");
        assertThat(cached(cache, key)).isEqualTo("old");
    }

    /** Returns when the other instance has applied all evictions that this one has sent so far. */
    void flushTo(CachingInstance other) {
        LongAdder clears = other.counts("marker").clears(ClearReason.REQUESTED);
        long before = clears.sum();
        onOtherThread(() -> cache("marker").invalidate());
        eventually(() -> clears.sum() > before);
    }

    static <T> T onOtherThread(Supplier<T> work) {
        return startThread(work).join();
    }

    static <T> CompletableFuture<T> startThread(Supplier<T> work) {
        String tenant = TENANT.get();
        return CompletableFuture.supplyAsync(
                () -> {
                    TENANT.set(tenant);
                    return work.get();
                },
                task -> new Thread(task).start());
    }

    static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(2))
                .until(condition);
    }
}
