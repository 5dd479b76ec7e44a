package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheCoordinator;
import io.coordination.cache.internal.CacheCounts;
import io.coordination.lock.DistributedLockManager;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.spring.internal.cache.CacheRegions.Declaration;
import io.coordination.spring.internal.context.LimitedNames;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.cache.Cache;
import org.springframework.cache.support.NoOpCache;
import org.springframework.core.InfrastructureProxy;
import org.springframework.util.ClassUtils;

/**
 * The caches that {@code coordination.caches.names} selects. It depends on no other bean, because any bean may use a
 * cache while it is created. Thread-safe.
 */
public final class CoordinatedCaches implements AutoCloseable {

    public static final String PROPERTY = "coordination.caches.names";
    public static final String ALL = "*";

    private static final boolean HAS_CONTEXT_SUPPORT =
            isPresent("org.springframework.cache.transaction.TransactionAwareCacheDecorator");
    private static final boolean HAS_TRANSACTIONS = isPresent("org.springframework.transaction.TransactionExecution");
    private static final boolean HAS_REACTOR = isPresent("reactor.core.publisher.Mono");

    final CacheUpdates updates;
    final CacheRegions regions;
    final CacheTransactions transactions;
    final @Nullable CachedPublishers publishers;

    final Set<String> names;
    private final Map<String, Declaration> declarations = new HashMap<>();
    private final Scheduler scheduler;
    private final CacheCoordinator coordinator;

    private final SynchronizedLoads loads;
    private final RecentMisses misses = new RecentMisses();
    private final LimitedNames countedNames = new LimitedNames("cache");
    private final Map<String, CacheCounts> counts = new ConcurrentHashMap<>();
    private volatile BiConsumer<String, CacheCounts> countsListener = (name, created) -> {};

    public CoordinatedCaches(Collection<String> names, Collection<String> local, Collection<String> shared) {
        local.forEach(name -> declarations.put(name, Declaration.LOCAL));
        shared.forEach(name -> declarations.put(name, Declaration.SHARED));
        this.names = names.contains(ALL) ? Set.of(ALL) : Set.copyOf(names);
        TimeSource time = new SystemTimeSource();
        scheduler = new SystemScheduler(time);
        coordinator = new CacheCoordinator(
                KeyHash.of(String.join("\n", new TreeSet<>(this.names))),
                time,
                scheduler,
                Workers.onDemand("coordination-cache"));
        updates = new CacheUpdates(coordinator, time::nanos);
        regions = new CacheRegions(coordinator, this::countsOf);

        ReactiveTransactions reactive = HAS_TRANSACTIONS && HAS_REACTOR ? new ReactiveTransactions(updates) : null;
        transactions = HAS_TRANSACTIONS ? new ThreadTransactions(updates, reactive) : coordinator::now;
        loads = new SynchronizedLoads(updates, transactions, time);
        publishers = HAS_REACTOR ? new CachedPublishers(reactive) : null;
    }

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, CoordinatedCaches.class.getClassLoader());
    }

    public CacheCoordinator coordinator() {
        return coordinator;
    }

    /** Waits for up to 3 s to hear the other instances: until the first heartbeat after the join's timeout of 2 s. */
    public void start(DistributedLockManager locks) {
        loads.useLocks(locks);
        coordinator.start().join();
    }

    public CompletableFuture<?> stop() {
        return Lifecycles.atMost(Duration.ofSeconds(1), coordinator.stop(updates.openWork.get() == 0));
    }

    @Override
    public void close() {
        scheduler.close();
    }

    /**
     * Returns the cache itself if it is not selected.
     *
     * @param requestedName the name for which a manager has returned the cache, whose own name may include a tenant
     */
    Cache decorate(String requestedName, Cache cache) {
        Cache target = unwrap(cache);
        if (target instanceof CoordinatedCache) {
            return target;
        } else if (!isSelected(requestedName) && !isSelected(target.getName()) || target instanceof NoOpCache) {
            return cache;
        }
        Declaration declaration = Stream.of(
                        requestedName, target.getName(), CacheRegions.isOfUnknownKind(target) ? ALL : "")
                .map(declarations::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(Declaration.NONE);
        CacheStorage storage = regions.storageOf(target, declaration);
        return storage == null
                ? new UnsupportedCache(cache)
                : new CoordinatedCache(
                        new CoordinatedCache.Parts(target, storage, updates, transactions, loads, misses));
    }

    /** Returns what the application gets instead of the cache. */
    Cache expose(String requestedName, Cache cache) {
        Cache decorated = decorate(requestedName, cache);
        return HAS_CONTEXT_SUPPORT && decorated instanceof CoordinatedCache own
                ? TransactionAwareCache.wrap(own)
                : decorated;
    }

    boolean isDecorated(Cache cache) {
        return unwrap(cache) instanceof CoordinatedCache;
    }

    boolean isSelected(String name) {
        return names.contains(ALL) || names.contains(name);
    }

    private static Cache unwrap(Cache cache) {
        Cache inner = HAS_CONTEXT_SUPPORT ? TransactionAwareCache.unwrap(cache) : cache;
        return !(inner instanceof CoordinatedCache) && inner instanceof InfrastructureProxy proxy
                ? unwrap((Cache) proxy.getWrappedObject())
                : inner;
    }

    public RuntimeException invalidNames(String reason) {
        return new InvalidConfigurationPropertyValueException(
                PROPERTY, String.join(", ", new TreeSet<>(names)), reason);
    }

    /** Returns the counts by the names of the caches that are in use. */
    public SortedMap<String, CacheCounts> counts() {
        return new TreeMap<>(counts);
    }

    /** Reports the counts of each cache at least once, including those of later caches. */
    public void onCounts(BiConsumer<String, CacheCounts> listener) {
        countsListener = listener;
        counts.forEach(listener);
    }

    private CacheCounts countsOf(String cache) {
        String name = countedNames.toTagValue(cache);
        if (!counts.containsKey(name)) {
            countsListener.accept(name, counts.computeIfAbsent(name, key -> new CacheCounts()));
        }
        return Objects.requireNonNull(counts.get(name));
    }
}
