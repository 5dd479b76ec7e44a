package io.coordination.spring.internal.cache;

import static io.coordination.spring.internal.cache.CachingInstance.onOtherThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.coordination.redis.RealRedis;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.spring.defaults.Applications;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;

@ExtendWith(OutputCaptureExtension.class)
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
        private final Cache prefixed = new ConcurrentMapCache("prefixed") {
            @Override
            protected Object lookup(Object key) {
                return super.lookup(CachingInstance.TENANT.get() + key);
            }

            @Override
            public void put(Object key, Object value) {
                super.put(CachingInstance.TENANT.get() + key, value);
            }

            @Override
            public void evict(Object key) {
                super.evict(CachingInstance.TENANT.get() + key);
            }
        };

        @Override
        public Cache getCache(String name) {
            return name.equals("prefixed")
                    ? prefixed
                    : managers.computeIfAbsent(CachingInstance.TENANT.get(), tenant -> new ConcurrentMapCacheManager())
                            .getCache(name);
        }

        @Override
        public Collection<String> getCacheNames() {
            throw new IllegalStateException("There is no tenant.");
        }
    }

    @Test
    void tenantsKeepTheirOwnEntriesAndReceiveEvictions() {
        Supplier<CacheManager> start = () -> applications
                .start(
                        "REDIS",
                        List.of(ManagerOfEachTenant.class),
                        "coordination.caches.names[0]=prices",
                        "coordination.caches.names[1]=prefixed")
                .getBean(CacheManager.class);
        CacheManager reader = start.get();
        CacheManager writer = start.get();

        for (String name : List.of("prices", "prefixed")) {
            assertThat(as("north", () -> reader.getCache(name).get(7, () -> "north")))
                    .isEqualTo("north");
            assertThat(as("south", () -> reader.getCache(name).get(7, () -> "south")))
                    .isEqualTo("south");
            assertThat(as("north", () -> reader.getCache(name).get(7, String.class)))
                    .isEqualTo("north");

            as("north", () -> writer.getCache(name).evictIfPresent(7));

            CachingInstance.eventually(
                    () -> as("north", () -> reader.getCache(name).get(7)) == null);
        }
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
        Cache prices() {
            return new ConcurrentMapCache("prices");
        }

        @Bean
        Runnable importer(Cache prices) {
            return prices::clear;
        }

        @Bean
        CacheManager caches() {
            SimpleCacheManager manager = new SimpleCacheManager();
            manager.setCaches(List.of(
                    new CaffeineCache("loading", Caffeine.newBuilder().build(key -> key)),
                    new TransactionAwareCacheDecorator(new ConcurrentMapCache("custom")) {},
                    RedisCacheManager.builder(RealRedis.connections())
                            .cacheDefaults(
                                    RedisCacheConfiguration.defaultCacheConfig().disableKeyPrefix())
                            .build()
                            .getCache("bare")));
            return manager;
        }
    }

    @Test
    void unsupportedCachesFailTheStartTogether() {
        assertThatThrownBy(() -> applications.start(
                        "NONE",
                        List.of(UnsupportedCaches.class),
                        "coordination.store=local",
                        "coordination.caches.names=*"))
                .hasMessageContainingAll(
                        "\"loading\" must not have a CacheLoader",
                        "\"custom\" must be a Caffeine",
                        "\"bare\" must have a key prefix",
                        "importer must not inject the cache prices");
    }

    @ParameterizedTest
    @CsvSource({
        "coordination.peers.enabled=false, Evictions need links",
        "coordination.defaults=v1, no store is configured",
        "coordination.caches.names=price*, must be the exact name"
    })
    void settingThatWouldLeaveStaleEntriesFailsTheStart(String setting, String message) {
        assertThatThrownBy(() -> applications.start("REDIS", List.of(), "coordination.caches.names=prices", setting))
                .hasStackTraceContaining(message);
    }
}
