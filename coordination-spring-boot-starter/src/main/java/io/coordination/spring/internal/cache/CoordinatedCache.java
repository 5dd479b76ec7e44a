package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheChanges;
import io.coordination.cache.internal.CacheCoordinator;
import io.coordination.cache.internal.CacheRegion;
import io.coordination.cache.internal.CacheValue;
import io.coordination.cache.internal.ClearReason;
import io.coordination.cache.internal.UnitOfWork;
import io.coordination.spring.internal.cache.CacheStorage.Slot;
import io.coordination.spring.internal.cache.CacheTransactions.Failures;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * Decorates a cache for code that calls it directly. Such a {@link #put} may announce changed data, so it also evicts
 * the key elsewhere. Annotated methods use a subclass that knows better. Thread-safe.
 */
class CoordinatedCache implements Cache {

    /** A cache of the application, and what its decorators work with. */
    record Parts(
            Cache target,
            CacheStorage storage,
            CacheUpdates updates,
            CacheTransactions transactions,
            SynchronizedLoads loads,
            RecentMisses misses) {}

    final Parts parts;

    CoordinatedCache(Parts parts) {
        this.parts = parts;
    }

    @Override
    public String getName() {
        return parts.target.getName();
    }

    @Override
    public Object getNativeCache() {
        return parts.target.getNativeCache();
    }

    // ---- reading

    @Override
    public @Nullable ValueWrapper get(Object key) {
        ValueWrapper found = null;
        try {
            found = read(key);
            return found;
        } finally {
            // An error handler may turn an exception into a miss
            if (found == null) {
                onMiss(key);
            }
        }
    }

    @Nullable
    UnitOfWork currentUnit() {
        return parts.transactions.current();
    }

    @Nullable
    ValueWrapper read(Object key) {
        parts.storage.checkRead(key);
        UnitOfWork transaction = currentUnit();
        return isHidden(key, transaction) ? readPending(key, transaction) : parts.target.get(key);
    }

    /** Whether the caller must not see the entry that is in the cache. */
    final boolean isHidden(Object key, @Nullable UnitOfWork unit) {

        CacheCoordinator coordinator = parts.updates.coordinator;
        if (!coordinator.hasUnreadableSlots() && (unit == null || !unit.hasChanges())) {
            return false;
        }
        Slot slot = slot(key);
        return !coordinator.isReadable(slot)
                || unit != null && (unit.evicts(slot) || unit.find(slot).isPresent());
    }

    final @Nullable ValueWrapper readPending(Object key, @Nullable UnitOfWork unit) {
        return unit == null
                ? null
                : unit.find(slot(key))
                        .filter(parts.updates.coordinator::isCurrent)
                        .map(pending -> new SimpleValueWrapper(pending.value()))
                        .orElse(null);
    }

    Slot slot(Object key) {
        return parts.storage.slot(key);
    }

    void onMiss(Object key) {
        parts.misses.add(slot(key), parts.transactions.readTime());
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
        ValueWrapper found = get(key);
        Object value = found == null ? null : found.get();
        if (value != null && type != null && !type.isInstance(value)) {
            throw new IllegalStateException("The value in the cache \"" + getName() + "\" must be a " + type.getName()
                    + ", but is a " + value.getClass().getName() + ".");
        }
        return (T) value;
    }

    @Override
    public @Nullable CompletableFuture<?> retrieve(Object key) {
        parts.storage.checkRead(key);
        UnitOfWork transaction = currentUnit();
        if (!isHidden(key, transaction)) {
            return parts.target.retrieve(key);
        }
        ValueWrapper pending = readPending(key, transaction);
        return pending == null ? null : CompletableFuture.completedFuture(pending);
    }

    // ---- loading

    @Override
    @SuppressWarnings("unchecked")
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        ValueWrapper found = read(key);
        return (T) (found != null ? found.get() : load(key, loader));
    }

    private @Nullable Object load(Object key, Callable<?> loader) {
        Slot slot = slot(key);
        UnitOfWork transaction = parts.transactions.join();
        Supplier<CacheValue> loadAndFill = () -> {
            long readAt = parts.transactions.readTime();
            Failures before = parts.transactions.failures();
            CacheValue value = new CacheValue(slot, call(key, loader), unlessRolledBack(readAt, before));
            parts.updates.apply(addTo(transaction, new CacheChanges().fill(value)));
            return value;
        };
        return parts.loads.load(slot, transaction, loadAndFill);
    }

    private static @Nullable Object call(Object key, Callable<?> loader) {
        try {
            return loader.call();
        } catch (Exception failure) {
            throw new ValueRetrievalException(key, loader, failure);
        }
    }

    /** A load that has rolled back a transaction of its own may return uncommitted data. */
    final long unlessRolledBack(long readAt, Failures before) {
        return parts.transactions.failures().equals(before) ? readAt : CacheCoordinator.UNKNOWN_TIME;
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        CompletableFuture<?> lookup =
                Objects.requireNonNullElseGet(retrieve(key), () -> CompletableFuture.completedFuture(null));
        if (lookup.isDone() && !lookup.isCompletedExceptionally() && lookup.join() != null) {
            return (CompletableFuture<T>) lookup.thenApply(CoordinatedCache::unwrap);
        }
        Slot slot = slot(key);
        UnitOfWork transaction = joinTransaction();
        long readAt = transaction != null ? transaction.beganAt() : parts.transactions.readTime();
        Supplier<CompletableFuture<@Nullable Object>> loadAndFill = () -> loader.get()
                .thenCompose(value -> parts.updates
                        .applyAsync(addTo(transaction, new CacheChanges().fill(new CacheValue(slot, value, readAt))))
                        .thenApply(stored -> value));

        return (CompletableFuture<T>) lookup.<@Nullable Object>thenCompose(found -> {
            if (found != null) {
                return CompletableFuture.completedFuture(unwrap(found));
            }
            UnitOfWork unit = transaction != null ? transaction : currentUnit();
            if (unit != null && unit.evicts(slot)) {
                return loader.get().thenApply(value -> value);
            }
            boolean mayBeShared = transaction == null || transaction.readsOnlyCommittedData();
            return mayBeShared ? parts.loads.loadAsync(slot, readAt, loadAndFill) : loadAndFill.get();
        });
    }

    @Nullable
    UnitOfWork joinTransaction() {
        return parts.transactions.join();
    }

    private static @Nullable Object unwrap(Object found) {
        return found instanceof ValueWrapper wrapper ? wrapper.get() : found;
    }

    // ---- changing

    @Override
    public void put(Object key, @Nullable Object value) {
        Slot slot = slot(key);
        parts.misses.warnIfMissed(slot, getName());
        submit(new CacheChanges().put(toValue(slot, value)));
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        Slot slot = slot(key);
        CacheValue offered = toValue(slot, value);
        AtomicBoolean wasAbsent = new AtomicBoolean();
        UnitOfWork transaction = parts.transactions.join();
        Supplier<CacheValue> fill = () -> {
            wasAbsent.set(true);
            submit(new CacheChanges().fill(offered));
            return offered;
        };
        ValueWrapper found = read(key);
        Object existing = found != null ? found.get() : parts.loads.load(slot, transaction, fill);
        return wasAbsent.get() ? null : new SimpleValueWrapper(existing);
    }

    private CacheValue toValue(Slot slot, @Nullable Object value) {
        return new CacheValue(slot, value, Math.min(parts.misses.take(slot), parts.transactions.readTime()));
    }

    @Override
    public void evict(Object key) {
        submit(new CacheChanges().evict(slot(key)));
    }

    @Override
    public boolean evictIfPresent(Object key) {
        try {
            return parts.target.evictIfPresent(key);
        } finally {
            evict(key);
        }
    }

    @Override
    public void clear() {
        submit(new CacheChanges().clear(region(), ClearReason.REQUESTED));
    }

    CacheRegion region() {
        return parts.storage.region();
    }

    @Override
    public boolean invalidate() {
        try {
            return parts.target.invalidate();
        } finally {
            clear();
        }
    }

    void submit(CacheChanges changes) {
        UnitOfWork transaction = parts.transactions.join();
        if (transaction == null) {
            parts.transactions.onChangeWithoutTransaction(changes);
        }
        parts.updates.apply(addTo(transaction, changes));
    }

    private static CacheChanges addTo(@Nullable UnitOfWork transaction, CacheChanges changes) {
        return transaction == null ? changes : transaction.add(changes);
    }
}
