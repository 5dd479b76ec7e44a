package io.coordination.benchmarks.caches;

import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.spring.cache.RedissonSpringCacheManager;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** Instances in this JVM. Their store and their links have a round trip of 2 ms. */
final class Shops implements AutoCloseable {

    static final String COORDINATED = "coordination.caches.names=prices";

    @EnableAutoConfiguration
    @EnableCaching
    static class Application {}

    static class WithCaffeine {
        @Bean
        CacheManager cacheManager() {
            CaffeineCacheManager manager = new CaffeineCacheManager();
            manager.setCacheSpecification("maximumSize=10000");
            return manager;
        }
    }

    static class WithRedis {
        @Bean
        CacheManager cacheManager(RedisConnectionFactory connections) {
            return RedisCacheManager.create(connections);
        }
    }

    static class WithRedisson {
        @Bean(destroyMethod = "shutdown")
        RedissonClient redisson(Environment environment) {
            Config config = new Config();
            config.useSingleServer()
                    .setAddress("redis://" + Loopback.host() + ":" + environment.getProperty("spring.data.redis.port"));
            return Redisson.create(config);
        }

        @Bean
        CacheManager cacheManager(RedissonClient redisson) {
            return new RedissonSpringCacheManager(redisson);
        }
    }

    final List<ConfigurableApplicationContext> instances = new ArrayList<>();
    private final Servers servers = new Servers();
    private final Store store;
    private final List<String> settings;

    Shops(int count, Store store, Class<?> manager, String... settings) throws IOException {
        this.store = store;
        this.settings = List.of(settings);
        for (int i = 0; i < count; i++) {
            instances.add(start(manager, argumentsOfNewInstance().toArray(String[]::new)));
        }
    }

    List<String> argumentsOfNewInstance() throws IOException {
        int port = Loopback.freePort();
        List<String> own = List.of(
                "spring.application.name=shop",
                "logging.level.root=off",
                "spring.main.banner-mode=off",
                "coordination.node-id=shop-" + port,
                "coordination.peers.address=" + Loopback.host(),
                "coordination.peers.port=" + port,
                "coordination.peers.advertise=" + Loopback.host() + ":" + servers.delayed(port));
        return Stream.of(own, settings, servers.properties(store, Servers.DEFAULT_DELAY, "caches"))
                .flatMap(List::stream)
                .map(property -> "--" + property)
                .toList();
    }

    static ConfigurableApplicationContext start(Class<?> manager, String... arguments) {
        return new SpringApplicationBuilder(Application.class, manager, Prices.class)
                .web(WebApplicationType.NONE)
                .run(arguments);
    }

    /** Returns the bean of the instance that serves the given caller. */
    Prices prices(int caller) {
        return instances.get(caller % instances.size()).getBean(Prices.class);
    }

    @Override
    public void close() throws IOException {
        instances.forEach(ConfigurableApplicationContext::close);
        servers.close();
    }
}
