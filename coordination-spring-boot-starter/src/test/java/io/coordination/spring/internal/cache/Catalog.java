package io.coordination.spring.internal.cache;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Each method runs the given code with one of Spring's annotations, on the cache with the given name. */
@CacheConfig(cacheResolver = "byFirstArgument")
class Catalog {

    @Cacheable(key = "#key")
    public Object get(String cache, Object key, Supplier<?> load) {
        return load.get();
    }

    @Cacheable(key = "#key.get()", condition = "#useCache", unless = "#result == 'volatile'")
    public Optional<String> find(String cache, Supplier<String> key, boolean useCache, String stored) {
        return Optional.ofNullable(stored);
    }

    @Cacheable(key = "#key", sync = true)
    public Object getOnce(String cache, Object key, Supplier<?> load) {
        return load.get();
    }

    @Cacheable(key = "#key")
    public CompletableFuture<?> getFuture(String cache, Object key, Supplier<CompletableFuture<?>> load) {
        return load.get();
    }

    @Cacheable(key = "#key", sync = true)
    public CompletableFuture<?> getFutureOnce(String cache, Object key, Supplier<CompletableFuture<?>> load) {
        return load.get();
    }

    @Cacheable(key = "#key")
    public Mono<?> getMono(String cache, Object key, Mono<?> load) {
        return load;
    }

    @Cacheable(key = "#key", sync = true)
    public Mono<?> getMonoOnce(String cache, Object key, Mono<?> load) {
        return load;
    }

    @Cacheable(key = "#key")
    public Flux<?> getFlux(String cache, Object key, Mono<?> load) {
        return load.flux();
    }

    @CachePut(key = "#key")
    @Transactional
    public Object put(String cache, Object key, Supplier<?> update) {
        return update.get();
    }

    @CachePut(key = "#key")
    public Mono<?> putMono(String cache, Object key, Mono<?> update) {
        return update;
    }

    @CacheEvict(key = "#key")
    @Transactional
    public void evict(String cache, Object key, Runnable update) {
        update.run();
    }

    @CacheEvict(key = "#key", beforeInvocation = true)
    @Transactional
    public void evictFirst(String cache, Object key, Runnable update) {
        update.run();
    }

    @CacheEvict(key = "#key")
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void evictInNewTransaction(String cache, Object key) {}

    @CacheEvict(key = "#key")
    public CompletableFuture<?> evictFuture(String cache, Object key, CompletableFuture<?> update) {
        return update;
    }

    @CacheEvict(allEntries = true)
    @Transactional
    public void clear(String cache) {}
}
