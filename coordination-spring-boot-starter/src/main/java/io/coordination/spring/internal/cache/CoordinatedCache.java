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
        UnitOfWork transaction = currentUnit();
        boolean isHidden = isHidden(key, transaction);
        ValueWrapper pending = isHidden ? readPending(key, transaction) : null;
        if (parts.storage.loadsOnRead() && pending == null) {
            return readThrough(key, isHidden);
        }
        return isHidden ? pending : parts.target.get(key);
    }

    /** The cache's own loader stores its value at once. One that is outdated or uncommitted is taken out again. */
    private @Nullable ValueWrapper readThrough(Object key, boolean isHidden) {
        Slot slot = slot(key);
        long now = parts.updates.coordinator.now();
        if (isHidden) {
            slot.remove();
        }
        ValueWrapper hit = slot.readAgain();
        long readAt = hit != null ? now : parts.transactions.readTime();
        UnitOfWork transaction = hit != null ? null : joinTransaction();
        ValueWrapper found = hit != null ? hit : parts.target.get(key);
        slot.onLoaded();
        if (!parts.updates.coordinator.isCurrent(slot, readAt)
                || transaction != null && !transaction.readsOnlyCommittedData()) {
            slot.remove();
            if (found != null && transaction != null) {
                submit(new CacheChanges().fill(loaded(slot, found.get(), now, transaction)));
            }
        }
        return found;
    }

    /** A caller that brings a loader or a value does not use that of the cache. */
    private @Nullable ValueWrapper readStored(Object key) {
        boolean wouldLoad = parts.storage.loadsOnRead()
                && (isHidden(key, currentUnit()) || slot(key).readAgain() == null);
        return wouldLoad ? readPending(key, currentUnit()) : read(key);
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
                        .filter(pending -> parts.updates.coordinator.isCurrent(pending.slot(), pending.readAt()))
                        .map(pending -> HeldValue.toRead(pending.value()))
                        .orElse(null);
    }

    final Slot slot(Object key) {
        return parts.storage.slot(region(), key);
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
        region();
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
        ValueWrapper found = readStored(key);
        return (T) (found != null ? found.get() : load(key, loader));
    }

    private @Nullable Object load(Object key, Callable<?> loader) {
        Slot slot = slot(key);
        UnitOfWork transaction = parts.transactions.join();
        Supplier<CacheValue> loadAndFill = () -> {
            long readAt = loadTime(transaction);
            Failures before = parts.transactions.failures();
            Object result = call(key, loader);
            CacheValue value = loaded(slot, result, unlessRolledBack(readAt, before), transaction);
            parts.updates.apply(addTo(transaction, new CacheChanges().fill(value)));
            return new CacheValue(slot, result, readAt, value.settled());
        };
        return parts.loads.load(slot, transaction, loadAndFill);
    }

    /** A transaction accounts for the age of its snapshot when it releases a value. Until then it may reuse the value. */
    final long loadTime(@Nullable UnitOfWork transaction) {
        return transaction != null ? parts.updates.coordinator.now() : parts.transactions.readTime();
    }

    final CacheValue loaded(Slot slot, @Nullable Object value, long readAt, @Nullable UnitOfWork transaction) {
        if (transaction == null
                || transaction.readsOnlyCommittedData()
                        && parts.updates.coordinator.isCurrent(slot, transaction.beganAt())) {
            return new CacheValue(slot, value, readAt);
        }
        transaction.holdLoads();
        return parts.updates.hold(slot, value, readAt);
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
        long loadedAt = loadTime(transaction);
        long readAt = transaction != null ? transaction.beganAt() : loadedAt;
        Supplier<CompletableFuture<@Nullable Object>> loadAndFill = () -> loader.get()
                .thenCompose(value -> parts.updates
                        .applyAsync(
                                addTo(transaction, new CacheChanges().fill(loaded(slot, value, loadedAt, transaction))))
                        .thenApply(stored -> value));

        return (CompletableFuture<T>) lookup.<@Nullable Object>thenCompose(found -> {
            if (found != null) {
                return CompletableFuture.completedFuture(unwrap(found));
            }
            UnitOfWork unit = transaction != null ? transaction : currentUnit();
            if (unit != null && unit.evicts(slot) || slot.customization() == Customization.LOOKUPS) {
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
        Slot slot = evictedSlot(key);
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
        ValueWrapper found = readStored(key);
        Object existing = found != null ? found.get() : parts.loads.load(slot, transaction, fill);
        return wasAbsent.get() ? null : new SimpleValueWrapper(existing);
    }

    private CacheValue toValue(Slot slot, @Nullable Object value) {
        long readAt = Math.min(parts.misses.take(slot), parts.transactions.readTime());
        return currentUnit() == null ? new CacheValue(slot, value, readAt) : parts.updates.hold(slot, value, readAt);
    }

    /** Also evicts at once if a later eviction or a read of the transaction might not find the same entry. */
    final Slot evictedSlot(Object key) {
        Slot slot = slot(key);
        if (slot.customization() != Customization.NONE || slot.region().isShared() && !slot.isPortable()) {
            parts.target.evict(key);
        }
        return slot;
    }

    @Override
    public void evict(Object key) {
        submit(new CacheChanges().evict(evictedSlot(key)));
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
        if (parts.storage.customization() != Customization.NONE) {
            parts.target.clear();
        }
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
