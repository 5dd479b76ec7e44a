package io.coordination.spring.internal.cache;

import static io.coordination.spring.internal.cache.CachingInstance.eventually;
import static io.coordination.spring.internal.cache.CachingInstance.onOtherThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.coordination.channel.Channel;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.support.server.RealRedis;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheFactoryBean;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** A coordinated cache may miss more often than a plain one, or be fresher. It differs in nothing else. */
@Tag("system")
@Timeout(120)
class PlainCacheComparisonTests {

    private static final Applications applications = new Applications();
    private static final AtomicLong clock = new AtomicLong();
    private static final List<CachingInstance> instances = new ArrayList<>();
    private static CachingInstance first;
    private static CachingInstance second;
    private static Providers plainCaches;

    private final String suffix = "-" + UUID.randomUUID();
    private final AtomicInteger loads = new AtomicInteger();

    @Configuration(proxyBeanMethods = false)
    @EnableCaching
    @Import({Catalog.class, Providers.class})
    static class Application {
        @Bean
        CacheResolver byFirstArgument(CacheManager caches) {
            return call -> List.of(caches.getCache((String) call.getArgs()[0]));
        }

        @Bean
        Cache injected() {
            return new ConcurrentMapCache("injected");
        }

        @Bean
        CaffeineCache withItsClass() {
            return new CaffeineCache("with its class", Caffeine.newBuilder().build());
        }

        @Bean
        ConcurrentMapCacheFactoryBean fromFactory() {
            return new ConcurrentMapCacheFactoryBean();
        }
    }

    public static class Product implements Serializable {
        private static final long serialVersionUID = 1L;

        public int version;
        public ArrayList<Integer> discounts = new ArrayList<>();

        static Product of(int version) {
            Product product = new Product();
            product.version = version;
            return product;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        for (int i = 0; i < 3; i++) {
            CachingInstance instance = new CachingInstance(applications.start(
                    "POSTGRESQL",
                    List.of(Application.class),
                    "coordination.caches.names=*",
                    "coordination.caches.local=*"));
            instance.ignorePauses(clock::get);
            instances.add(instance);
        }
        first = instances.get(0);
        second = instances.get(1);
        plainCaches = new Providers();
        eventually(() -> instances.stream()
                        .flatMap(instance -> instance.context().getBean(Channel.class).members().stream())
                        .filter(member -> member.linked() != null && member.detour() == null)
                        .count()
                == 6);
    }

    @AfterAll
    static void stop() throws IOException {
        applications.close();
        plainCaches.close();
    }

    @AfterEach
    void leaveTenant() {
        CachingInstance.TENANT.remove();
    }

    static Stream<String> providers() {
        return Stream.concat(Providers.LOCAL.stream(), Providers.SHARED.stream());
    }

    @ParameterizedTest
    @MethodSource("providers")
    void seededCallsGiveThePlainResultOrAFreshOne(String provider) {
        StringRedisTemplate redis = new StringRedisTemplate(RealRedis.connections());
        String otherKey = provider + suffix + ":7:cart";
        redis.opsForValue().set(otherKey, "two books");
        Walk walk = new Walk(provider + suffix);

        for (int step = 0; step < 150; step++) {
            walk.step();
        }

        assertThat(loads.get()).as("loads").isLessThan(walk.reads * 3 / 4);
        assertThat(redis.opsForValue().get(otherKey)).isEqualTo("two books");
    }

    private final class Walk {
        final Random random = new Random(94);
        final String name;
        final Cache plain;
        Map<String, Integer> rows = new HashMap<>();
        int reads;

        Walk(String name) {
            this.name = name;
            this.plain = plainCaches.getCache(name + "-plain");
        }

        void step() {
            if (random.nextBoolean()) {
                call();
                return;
            }
            Map<String, Integer> before = new HashMap<>(rows);
            first.transaction().executeWithoutResult(status -> {
                IntStream.range(0, random.nextInt(6)).forEach(i -> call());
                if (random.nextInt(4) == 0) {
                    status.setRollbackOnly();
                    rows = before;
                }
            });
        }

        void call() {
            CachingInstance.TENANT.set(name.startsWith("tenant") ? "tenant " + random.nextInt(2) : "");
            String key = "key " + random.nextInt(3);
            String row = CachingInstance.TENANT.get() + key;
            int kind = random.nextInt(20);
            if (kind < 3) {
                rows.put(row, random.nextInt());
            }
            Supplier<Product> current = () -> Product.of(rows.getOrDefault(row, row.hashCode()));
            if (kind == 0) {
                Product stored = current.get();
                plain.put(key, stored);
                compareAndChange(first.catalog().put(name, key, current), stored, current);
            } else if (kind == 1 && !name.startsWith("colon") && random.nextInt(4) == 0) {
                plain.clear();
                first.catalog().clear(name);
            } else if (kind < 3) {
                plain.evict(key);
                first.catalog().evict(name, key, () -> {});
            } else {
                read(key, current);
            }
        }

        void read(String key, Supplier<Product> current) {
            reads++;
            Product expected = plain.get(key, Product.class);
            if (expected == null) {
                expected = current.get();
                plain.put(key, expected);
            }
            Supplier<?> load = () -> {
                loads.incrementAndGet();
                return current.get();
            };
            compareAndChange(
                    random.nextBoolean()
                            ? first.catalog().get(name, key, load)
                            : first.catalog().getOnce(name, key, load),
                    expected,
                    current);
        }

        void compareAndChange(Object result, Product ofPlainCache, Supplier<Product> current) {
            Product own = (Product) result;
            assertThat(own.version).isEqualTo(current.get().version);
            assertThat(own.discounts).isSubsetOf(ofPlainCache.discounts);
            if (random.nextInt(3) == 0) {
                int discount = random.nextInt();
                own.discounts.add(discount);
                ofPlainCache.discounts.add(discount);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("providers")
    void evictionReachesTheOtherInstance(String provider) {
        String name = provider + suffix;
        CachingInstance.TENANT.set("north");
        second.fill(name, "7");
        assertThat(first.cached(name, "7")).isEqualTo(Providers.SHARED.contains(provider) ? "old" : null);

        first.catalog().evict(name, "7", () -> {});
        first.flushTo(second);

        assertThat(second.cached(name, "7")).isNull();
    }

    private Object load(String cache, Object key) {
        return first.catalog().get(cache, key, loads::incrementAndGet);
    }

    @ParameterizedTest
    @ValueSource(strings = {"caffeine", "ehcache", "jcache", "redis", "redisson"})
    void valueExpiresWhileItWaitsForTheCommit(String provider) {
        String name = provider + suffix;
        first.transaction().executeWithoutResult(status -> {
            assertThat(List.of(load(name, "a"), load(name, "b"), load(name, "a")))
                    .containsExactly(1, 2, 1);
            clock.addAndGet(Duration.ofHours(1).toNanos());
            assertThat(load(name, "a")).isEqualTo(3);
        });

        assertThat(first.cached(name, "a")).isEqualTo(3);
        assertThat(first.cached(name, "b")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"caffeine", "ehcache", "redis"})
    void valueWaitsForTheCommitForATenthOfItsTimeToLive(String provider) {
        String name = provider + suffix;
        first.transaction().executeWithoutResult(status -> {
            load(name, "a");
            clock.addAndGet(Duration.ofMinutes(2).toNanos());
            load(name, "b");
            clock.addAndGet(Duration.ofMinutes(5).toNanos());
        });

        assertThat(first.cached(name, "a")).isNull();
        assertThat(first.cached(name, "b")).isEqualTo(2);
    }

    @Test
    void transactionKeepsNoMoreValuesThanItsCache() {
        first.transaction()
                .executeWithoutResult(
                        status -> IntStream.range(0, 200).forEach(i -> load("caffeine" + suffix, i % 100)));

        assertThat(loads).hasValue(180);
    }

    @ParameterizedTest
    @CsvSource({"map, true", "map, false", "redis, true", "redis, false"})
    void transactionReusesTheLoadsThatItMustNotShare(String provider, boolean isReadOnly) {
        String name = provider + suffix;
        TransactionTemplate transaction = first.transaction();
        transaction.setReadOnly(isReadOnly);
        transaction.executeWithoutResult(status -> {
            onOtherThread(() -> first.cache(name).invalidate());
            IntStream.range(0, 100).forEach(i -> load(name, i % 5));
        });

        assertThat(loads).hasValue(5);
        assertThat(first.cached(name, 0)).isNull();
    }

    @Test
    void loaderOfTheCacheLeavesNoStaleOrUncommittedValue() {
        String name = "loading" + suffix;
        Providers.loader = loads::incrementAndGet;
        first.transaction().executeWithoutResult(status -> {
            assertThat(first.cache(name).get(7, Integer.class)).isOne();
            assertThat(first.cache(name).get(7, Integer.class)).isOne();
            status.setRollbackOnly();
        });
        assertThat(List.of(first.cached(name, 7), first.cached(name, 7))).containsOnly(2);

        second.cache(name).evict(7);
        second.flushTo(first);
        assertThat(first.cached(name, 7)).isEqualTo(3);
        assertThat(first.cache(name).get(8, () -> "of the caller")).isEqualTo("of the caller");
    }

    @ParameterizedTest
    @ValueSource(strings = {"injected", "withItsClass", "fromFactory"})
    void injectedCacheIsCoordinated(String bean) {
        Cache elsewhere = second.context().getBean(bean, Cache.class);
        elsewhere.putIfAbsent(7, "old");
        assertThat(elsewhere.get(7)).isNotNull();

        first.context().getBean(bean, Cache.class).evict(7);
        first.flushTo(second);

        assertThat(elsewhere.get(7)).isNull();
        assertThat(first.context().getBean(CaffeineCache.class).getName()).isEqualTo("with its class");
    }

    @Test
    void warmUpKeepsEqualValuesAndEvictsChangedOnes() {
        record Rate(int country, List<Product> products) {}
        String name = "map" + suffix;
        IntStream.range(0, 3_000).forEach(i -> second.cache(name).putIfAbsent(i, new Rate(i, List.of(Product.of(1)))));

        IntStream.range(0, 3_000)
                .forEach(i -> first.cache(name).put(i, new Rate(i, List.of(Product.of(i == 7 ? 2 : 1)))));
        first.flushTo(second);

        assertThat(IntStream.range(0, 3_000).filter(i -> second.cache(name).get(i) == null))
                .containsExactly(7);
    }

    static Stream<Named<IntFunction<Object>>> keys() {
        return Stream.of(
                Named.of("number", id -> id),
                Named.of("class", id -> new KeyHashTests.Sku("shop", id)),
                Named.of("page", id -> new SimpleKey("books", PageRequest.of(id, 20, Sort.by("title")))));
    }

    /** Each miss is filled by a put, which also reaches the other instances. */
    @ParameterizedTest
    @MethodSource("keys")
    void hitRateIsCloseToThatOfAnIdealInvalidation(IntFunction<Object> keys) {
        Random random = new Random(95);
        Set<List<Integer>> ideal = new HashSet<>();
        int idealLoads = 0;
        for (int call = 0; call < 2_000; call++) {
            int id = random.nextInt(30);
            int reader = random.nextInt(3);
            CachingInstance instance = instances.get(reader);
            Cache cache = instance.cache("map" + suffix);
            if (random.nextInt(20) == 0) {
                cache.evict(keys.apply(id));
                ideal.removeIf(entry -> entry.get(0) == id);
                instance.flushTo(instances.get((reader + 1) % 3));
            } else {
                idealLoads += ideal.add(List.of(id, reader)) ? 1 : 0;
                if (cache.get(keys.apply(id)) == null) {
                    loads.incrementAndGet();
                    cache.put(keys.apply(id), Product.of(id));
                }
            }
        }

        assertThat(loads.get()).isCloseTo(idealLoads, within(95));
    }

    @Test
    void keyThatOnlySeemedToCompareItsFieldsLeavesNoStaleEntry() {
        record Login(String name) {
            @Override
            public boolean equals(Object other) {
                return other instanceof Login login && name.equalsIgnoreCase(login.name);
            }

            @Override
            public int hashCode() {
                return name.toLowerCase(Locale.ROOT).hashCode();
            }
        }
        String name = "map" + suffix;
        second.fill(name, new Login("bob"));
        first.transaction().executeWithoutResult(status -> {
            first.cache(name).evict(new Login("ada"));
            onOtherThread(() -> second.cache(name).putIfAbsent(new Login("Ada"), "old"));
        });
        first.flushTo(second);

        assertThat(second.cached(name, new Login("Ada"))).isNull();
    }
}
