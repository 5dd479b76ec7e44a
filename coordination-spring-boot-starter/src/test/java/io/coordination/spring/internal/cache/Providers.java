package io.coordination.spring.internal.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import io.coordination.support.server.RealRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.cache.configuration.MutableConfiguration;
import org.ehcache.config.builders.ExpiryPolicyBuilder;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.jcache.JCachingProvider;
import org.redisson.spring.cache.RedissonSpringCacheManager;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.support.AbstractCacheManager;
import org.springframework.core.serializer.support.SerializationDelegate;
import org.springframework.data.redis.cache.RedisCache;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.serializer.RedisSerializationContext.SerializationPair;
import org.springframework.data.redis.serializer.RedisSerializer;

/** Creates caches as applications set them up. The part of a name before its hyphen selects the provider. */
class Providers extends AbstractCacheManager implements AutoCloseable {

    static final List<String> LOCAL =
            List.of("map", "copying", "caffeine", "jcache", "ehcache", "tenantMap", "decorator");
    static final List<String> SHARED = List.of(
            "redis", "json", "colon", "ownPut", "tenantKey", "tenantLookup", "ownWriter", "redisson", "redissonJcache");

    private final RedissonClient redisson;
    private final JCachingProvider jcaches = new JCachingProvider();
    private final Path settings = Files.createTempFile("redisson", ".yaml");
    private final RedisCacheWriter writer = RedisCacheWriter.nonLockingRedisCacheWriter(RealRedis.connections());

    /** The data behind the caches that have a loader. */
    static volatile Supplier<Object> loader = () -> "loaded";

    Providers() throws IOException {
        Files.writeString(
                settings,
                "nettyThreads: 2\nsingleServerConfig:\n  connectionMinimumIdleSize: 1\n  address: redis://localhost:"
                        + RealRedis.connections().getPort());
        redisson = Redisson.create(Config.fromYAML(Files.readString(settings)));
    }

    @Override
    protected Collection<Cache> loadCaches() {
        return List.of();
    }

    @Override
    protected Cache getMissingCache(String name) {
        RedisCacheConfiguration defaults = RedisCacheConfiguration.defaultCacheConfig();
        return switch (name.split("-", 2)[0]) {
            case "copying" ->
                new ConcurrentMapCache(
                        name,
                        new ConcurrentHashMap<>(),
                        true,
                        new SerializationDelegate(getClass().getClassLoader())) {};
            case "caffeine" ->
                new CaffeineCache(
                        name,
                        Caffeine.newBuilder()
                                .expireAfterWrite(Duration.ofHours(1))
                                .maximumSize(20)
                                .executor(Runnable::run)
                                .build());
            case "loading" ->
                new CaffeineCache(
                        name,
                        Caffeine.newBuilder()
                                .refreshAfterWrite(Duration.ofHours(1))
                                .build(key -> loader.get()));
            case "jcache" ->
                new JCacheCache(new CaffeineCachingProvider()
                        .getCacheManager()
                        .createCache(name, new MutableConfiguration<>()));
            case "ehcache" ->
                CachingInstance.ehcacheManager(
                                name,
                                cache ->
                                        cache.withExpiry(ExpiryPolicyBuilder.timeToLiveExpiration(Duration.ofHours(1))))
                        .getCache(name);
            case "tenantMap" ->
                new ConcurrentMapCache(name) {
                    @Override
                    protected Object lookup(Object key) {
                        return super.lookup(ofTenant(key));
                    }

                    @Override
                    public void put(Object key, Object value) {
                        super.put(ofTenant(key), value);
                    }

                    @Override
                    public void evict(Object key) {
                        super.evict(ofTenant(key));
                    }
                };
            case "decorator" -> (Cache) new ProxyFactory(new ConcurrentMapCache(name)).getProxy();
            case "redis" -> redis(name, writer, defaults.entryTtl(Duration.ofHours(1)));
            case "json" ->
                redis(
                        name,
                        writer,
                        defaults.serializeValuesWith(SerializationPair.fromSerializer(RedisSerializer.json())));
            case "colon" -> redis(name, writer, defaults.computePrefixWith(cache -> cache + ":"));
            case "ownWriter" -> redis(name, (RedisCacheWriter) new ProxyFactory(writer).getProxy(), defaults);
            case "ownPut" ->
                new RedisCache(name, writer, defaults) {
                    @Override
                    public void put(Object key, Object value) {
                        if (value != null) {
                            super.put(key, value);
                        }
                    }
                };
            case "tenantKey" ->
                new RedisCache(name, writer, defaults) {
                    @Override
                    protected String createCacheKey(Object key) {
                        return ofTenant(super.createCacheKey(key));
                    }
                };
            case "tenantLookup" ->
                new RedisCache(name, writer, defaults) {
                    @Override
                    protected Object lookup(Object key) {
                        return super.lookup(ofTenant(key));
                    }

                    @Override
                    public void put(Object key, Object value) {
                        super.put(ofTenant(key), value);
                    }

                    @Override
                    public void evict(Object key) {
                        super.evict(ofTenant(key));
                    }
                };
            case "redisson" -> new RedissonSpringCacheManager(redisson).getCache(name);
            case "redissonJcache" ->
                new JCacheCache(jcaches.getCacheManager(settings.toUri(), null)
                        .createCache(name, new MutableConfiguration<>()));
            default -> new ConcurrentMapCache(name);
        };
    }

    private static String ofTenant(Object key) {
        return CachingInstance.TENANT.get() + key;
    }

    private static Cache redis(String name, RedisCacheWriter writer, RedisCacheConfiguration configuration) {
        return new RedisCacheManager(writer, configuration).getCache(name);
    }

    @Override
    public void close() throws IOException {
        redisson.shutdown();
        jcaches.close();
        Files.delete(settings);
    }
}
