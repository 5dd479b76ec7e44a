package io.coordination.spring.internal.cache;

import static io.coordination.spring.internal.cache.CachingInstance.onOtherThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.support.server.RealRedis;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.ehcache.spi.loaderwriter.CacheLoaderWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.cache.actuate.endpoint.CachesEndpoint;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.cache.RedisCache;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.serializer.RedisSerializationContext.SerializationPair;
import org.springframework.data.redis.serializer.StringRedisSerializer;

@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class CacheSetupTests {

    @RegisterExtension
    final Applications applications = new Applications();

    static class Prices {
        @Cacheable(cacheNames = "prices", key = "#id")
        public String find(long id, String stored) {
            return stored;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableCaching
    @EnableStarter(with = {"Cache", "CacheMetrics"})
    @Import({Prices.class, SimpleMeterRegistry.class})
    static class SpringBootCaffeine {}

    @Test
    void managerMetricsAndEndpointOfSpringBootKeepWorking(CapturedOutput output) {
        ConfigurableApplicationContext context = applications.start(
                "NONE",
                List.of(SpringBootCaffeine.class),
                "coordination.store=local",
                "coordination.caches.names=prices, produts",
                "spring.cache.type=caffeine",
                "spring.cache.cache-names=prices,products",
                "spring.cache.caffeine.spec=recordStats");
        Prices prices = context.getBean(Prices.class);
        CaffeineCacheManager manager = context.getBean(CaffeineCacheManager.class);
        MeterRegistry meters = context.getBean(MeterRegistry.class);
        CachesEndpoint endpoint = new CachesEndpoint(Map.of("cacheManager", manager));

        prices.find(7, "old");
        assertThat(prices.find(7, "new")).isEqualTo("old");
        endpoint.clearCache("prices", null);

        assertThat(prices.find(7, "new")).isEqualTo("new");
        assertThat(endpoint.cache("prices", null).getTarget()).contains("caffeine");
        assertThat(manager.getCache("products")).isInstanceOf(CaffeineCache.class);
        assertThat(count(meters, "cache.gets", "result", "hit")).isOne();
        assertThat(count(meters, "cache.gets", "result", "miss")).isEqualTo(2);
        assertThat(count(meters, "coordination.cache.evictions", "direction", "sent"))
                .isOne();
        assertThat(count(meters, "coordination.cache.clears", "reason", "requested"))
                .isOne();
        assertThat(output).contains("lists [produts], but").doesNotContain("not eligible for getting processed");
    }

    private static double count(MeterRegistry meters, String name, String tag, String value) {
        return meters.get(name)
                .tags("cache", "prices", tag, value)
                .functionCounter()
                .count();
    }

    /** Final, as in Kotlin. */
    static final class ManagerOfEachTenant implements CacheManager {
        private final Map<String, CacheManager> managers = new ConcurrentHashMap<>();

        @Override
        public Cache getCache(String name) {
            return managers.computeIfAbsent(CachingInstance.TENANT.get(), tenant -> new ConcurrentMapCacheManager())
                    .getCache(name);
        }

        @Override
        public Collection<String> getCacheNames() {
            throw new IllegalStateException("There is no tenant.");
        }
    }

    @Test
    void tenantsKeepTheirOwnEntriesAndReceiveEvictions() {
        CacheManager reader = start(ManagerOfEachTenant.class);
        CacheManager writer = start(ManagerOfEachTenant.class);
        as("unused", () -> reader.getCache("prices"));
        as("north", () -> reader.getCache("prices").get(7, () -> "north"));
        as("north", () -> reader.getCache("prices").get(8, () -> "kept"));

        assertThat(as("south", () -> reader.getCache("prices").get(7, () -> "south")))
                .isEqualTo("south");
        as("north", () -> writer.getCache("prices").evictIfPresent(7));

        CachingInstance.eventually(
                () -> as("north", () -> reader.getCache("prices").get(7)) == null);
        assertThat(as("north", () -> reader.getCache("prices").get(8, String.class)))
                .isEqualTo("kept");
    }

    private CacheManager start(Class<?> manager) {
        return applications
                .start("REDIS", List.of(manager), "coordination.caches.names[0]=prices")
                .getBean(CacheManager.class);
    }

    @Configuration(proxyBeanMethods = false)
    static class TenantInKeySerializer {

        @Bean
        CacheManager caches(Environment environment) {
            String application = environment.getProperty("spring.application.name");
            return RedisCacheManager.builder(RealRedis.connections())
                    .cacheDefaults(serializingKeys(key ->
                            application + CachingInstance.TENANT.get() + (key.length() > 20 ? key.hashCode() : key)))
                    .build();
        }
    }

    private static RedisCacheConfiguration serializingKeys(UnaryOperator<String> change) {
        return RedisCacheConfiguration.defaultCacheConfig()
                .serializeKeysWith(SerializationPair.fromSerializer(new StringRedisSerializer() {
                    @Override
                    public byte[] serialize(String key) {
                        return super.serialize(change.apply(key));
                    }
                }));
    }

    @Test
    void keySerializerMayAddTheTenantOrReplaceTheKey() {
        Cache prices = start(TenantInKeySerializer.class).getCache("prices");

        as(
                "north",
                () -> prices.retrieve("Zoë", () -> CompletableFuture.completedFuture("north"))
                        .join());
        as("south", () -> prices.get("Zoë", () -> "south"));

        assertThat(prices.get("Zoë")).isNull();
        assertThat(as("north", () -> prices.get("Zoë", String.class))).isEqualTo("north");
        assertThat(as("north", () -> {
                    prices.clear();
                    return prices.get("Zoë");
                }))
                .isNull();
        assertThat(as("south", () -> prices.get("Zoë", String.class))).isEqualTo("south");
        prices.put("a key that is too long", "old");
        assertThat(prices.get("a key that is too long", String.class)).isEqualTo("old");
        prices.evict("a key that is too long");
        assertThat(prices.get("a key that is too long")).isNull();
    }

    static final class RedisDatabaseOfEachTenant implements CacheManager, AutoCloseable {

        private final List<LettuceConnectionFactory> factories = new ArrayList<>();
        private final Map<String, CacheManager> managers = new HashMap<>();

        RedisDatabaseOfEachTenant(Environment environment) {
            for (String tenant : List.of("north", "south")) {
                LettuceConnectionFactory factory = new LettuceConnectionFactory(
                        "localhost", RealRedis.connections().getPort());
                factory.getStandaloneConfiguration().setDatabase(factories.size());
                factory.start();
                factories.add(factory);
                managers.put(
                        tenant,
                        RedisCacheManager.builder(factory)
                                .cacheDefaults(RedisCacheConfiguration.defaultCacheConfig()
                                        .prefixCacheNameWith(environment.getProperty("spring.application.name")))
                                .build());
            }
        }

        @Override
        public Cache getCache(String name) {
            return managers.get(CachingInstance.TENANT.get()).getCache(name);
        }

        @Override
        public Collection<String> getCacheNames() {
            return List.of("prices");
        }

        @Override
        public void close() {
            factories.forEach(LettuceConnectionFactory::destroy);
        }
    }

    @Test
    void managerMayChooseTheRedisDatabaseOfTheTenant() {
        CacheManager manager = start(RedisDatabaseOfEachTenant.class);

        for (String tenant : List.of("north", "south")) {
            assertThat(as(
                            tenant,
                            () -> manager.getCache("prices")
                                    .retrieve(7, () -> CompletableFuture.completedFuture(tenant))
                                    .join()))
                    .isEqualTo(tenant);
        }
        as("north", () -> manager.getCache("prices").invalidate());

        assertThat(as("north", () -> manager.getCache("prices").get(7))).isNull();
        assertThat(as("south", () -> manager.getCache("prices").get(7, String.class)))
                .isEqualTo("south");
    }

    private static Object as(String tenant, Supplier<Object> work) {
        return onOtherThread(() -> {
            CachingInstance.TENANT.set(tenant);
            return work.get();
        });
    }

    @Configuration(proxyBeanMethods = false)
    static class UnsupportedCaches {
        @Bean
        ConcurrentMapCache prices() {
            return new ConcurrentMapCache("prices") {};
        }

        @Bean
        CacheManager ehcache() {
            return CachingInstance.ehcacheManager(
                    "writing",
                    cache -> cache.withLoaderWriter(new CacheLoaderWriter<>() {
                        @Override
                        public Object load(String key) {
                            return key;
                        }

                        @Override
                        public void write(String key, Object value) {}

                        @Override
                        public void delete(String key) {}
                    }));
        }

        @Bean
        Runnable importer(Cache prices) {
            return prices::clear;
        }

        @Bean
        CacheManager caches() {
            RedisCacheWriter writer = RedisCacheWriter.nonLockingRedisCacheWriter(RealRedis.connections());
            RedisCacheConfiguration defaults = RedisCacheConfiguration.defaultCacheConfig();
            RedisConnectionFactory routing = new LettuceConnectionFactory() {
                @Override
                public int getDatabase() {
                    return CachingInstance.TENANT.get().length();
                }
            };
            SimpleCacheManager manager = new SimpleCacheManager();
            manager.setCaches(List.of(
                    new CaffeineCache("loading", Caffeine.newBuilder().build(key -> key)),
                    new TransactionAwareCacheDecorator(new ConcurrentMapCache("custom")) {},
                    new ConcurrentMapCache("local subclass") {},
                    new RedisCache("shared subclass", writer, defaults) {},
                    redis("needs tenant", writer, defaults.computePrefixWith(name -> {
                        throw new IllegalStateException("There is no tenant.");
                    })),
                    redis("accepted", RedisCacheWriter.lockingRedisCacheWriter(new JedisConnectionFactory()), defaults),
                    redis("bare", writer, defaults.disableKeyPrefix()),
                    redis("unnamed", writer, defaults.computePrefixWith(name -> "shop:")),
                    redis("suffixed", writer, serializingKeys(key -> key + ":north")),
                    redis("routed", RedisCacheWriter.nonLockingRedisCacheWriter(routing), defaults),
                    redis("wrapped", (RedisCacheWriter) new ProxyFactory(writer).getProxy(), defaults)));
            return manager;
        }

        private static Cache redis(String name, RedisCacheWriter writer, RedisCacheConfiguration configuration) {
            return new RedisCacheManager(writer, configuration).getCache(name);
        }
    }

    @Test
    void unsupportedCachesFailTheStartTogether(CapturedOutput output) {
        assertThatThrownBy(() -> applications.start(
                        "NONE",
                        List.of(UnsupportedCaches.class),
                        "coordination.store=local",
                        "coordination.caches.names=*"))
                .hasMessageContainingAll(
                        "\"writing\" must not have a CacheWriter",
                        "\"custom\" is a",
                        "importer must not inject the cache prices")
                .hasMessageNotContainingAny("needs tenant", "accepted", "loading", "subclass");
        assertThat(List.of("bare", "unnamed", "suffixed", "routed", "wrapped"))
                .allSatisfy(name -> assertThat(output).contains(name + "\" is not cleared after the crash"));
    }

    @EnableCaching
    static class UnknownProvider extends ConcurrentMapCacheManager {
        @Override
        protected Cache createConcurrentMapCache(String name) {
            return (Cache) new ProxyFactory(super.createConcurrentMapCache(name)).getProxy();
        }
    }

    @Test
    void unknownProviderIsReportedForAnnotatedAndConfiguredNames() {
        assertThatThrownBy(() -> applications.start(
                        "NONE",
                        List.of(UnknownProvider.class, Prices.class),
                        "coordination.store=local",
                        "coordination.caches.names=prices,rates"))
                .hasMessageContainingAll("\"prices\" is a", "\"rates\" is a", "coordination.caches.local");
    }

    @Test
    void laterCacheOfAnUnknownProviderMissesUnlessItIsDeclared(CapturedOutput output) {
        CacheManager manager = applications
                .start(
                        "NONE",
                        List.of(UnknownProvider.class),
                        "coordination.store=local",
                        "coordination.caches.names=*",
                        "coordination.caches.shared=declared")
                .getBean(CacheManager.class);

        List.of("later", "declared").forEach(name -> manager.getCache(name).put(7, "old"));

        assertThat(manager.getCache("later").get(7, () -> "new")).isEqualTo("new");
        assertThat(manager.getCache("declared").get(7, () -> "new")).isEqualTo("old");
        assertThat(output).containsOnlyOnce("each read is a miss");
    }

    @ParameterizedTest
    @CsvSource({
        "coordination.peers.enabled=false, Evictions need links",
        "coordination.caches.names=price*, must be the exact name"
    })
    void settingThatWouldLeaveStaleEntriesFailsTheStart(String setting, String message) {
        assertThatThrownBy(() -> applications.start("REDIS", List.of(), "coordination.caches.names=prices", setting))
                .hasStackTraceContaining(message);
    }
}
