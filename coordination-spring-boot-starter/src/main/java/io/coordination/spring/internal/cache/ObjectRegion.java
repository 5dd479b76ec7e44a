package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheCounts;
import io.coordination.cache.internal.CacheRegion;
import io.coordination.cache.internal.CacheSlot;
import io.coordination.cache.internal.ClearReason;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.spring.internal.cache.CacheStorage.Slot;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.NullValue;
import org.springframework.util.ObjectUtils;

/** A cache whose keys stay objects, which is any but a {@code RedisCache}. */
final class ObjectRegion implements CacheRegion {

    private static final Logger log = SanitizingLogger.named("io.coordination.cache");

    private final String name;
    private final long id;
    private final boolean isShared;
    private final Customization customization;
    private final CacheCounts counts;
    private final KeyIndex index = new KeyIndex();
    private final WarningLimit warnings = new WarningLimit();

    // Weak, so that the application can remove its cache
    private final WeakReference<Object> store;
    private final WeakReference<Cache> adapter;

    /** Whether a custom class has stored an entry under another key than it was given. */
    private final AtomicBoolean hasChangedKeys = new AtomicBoolean();

    ObjectRegion(
            Cache cache,
            WeakReference<Object> store,
            boolean isShared,
            Customization customization,
            CacheCounts counts) {
        this.name = cache.getName();
        this.id = KeyHash.of((isShared ? "shared " : "local ") + name);
        this.isShared = isShared;
        this.customization = customization;
        this.counts = counts;
        this.store = store;
        this.adapter = new WeakReference<>(cache);
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public CacheCounts counts() {
        return counts;
    }

    @Override
    public boolean isShared() {
        return isShared;
    }

    @Override
    public long capacity() {
        return entries().capacity();
    }

    private NativeCache entries() {
        return NativeCache.of(Objects.requireNonNullElseGet(store.get(), HashMap::new));
    }

    Slot slot(Cache target, Object key) {
        KeyHash hash = new KeyHash(key);
        index.onUsed(hash);
        return new ObjectSlot(this, target, key, hash.value(), hash.unsupportedType());
    }

    @Override
    public boolean isClearable() {
        return !isShared || customization == Customization.NONE;
    }

    @Override
    public boolean isUsed() {
        return index.isUsed();
    }

    @Override
    public boolean recognizes(long keyHash) {
        return index.recognizes(keyHash);
    }

    @Override
    public void evict(long keyHash, long valueHash) {
        List<Object> keys = isShared ? List.of() : index.find(keyHash);
        if (hasChangedKeys.getAndSet(false) || keys == null) {
            clearForUnknownKey();
        } else {
            keys.stream().filter(key -> !hasValue(key, valueHash)).forEach(this::removeKey);
        }
    }

    private boolean hasValue(Object key, long hash) {
        Cache target = adapter.get();
        ValueWrapper found = hash == CacheSlot.NO_HASH || target == null || customization == Customization.LOOKUPS
                ? null
                : read(target, key);
        return found != null && ValueSnapshot.hashOf(found.get()) == hash;
    }

    private @Nullable ValueWrapper read(Cache target, Object key) {
        return hasChangedKeys.get() || entries().contains().test(key) ? target.get(key) : null;
    }

    private void removeKey(Object key) {
        change(entries -> entries.remove().accept(key));
    }

    @Override
    public void clear(ClearReason reason) {
        change(entries -> entries.clear().run());
    }

    private void clearForUnknownKey() {
        clear(ClearReason.UNSUPPORTED_KEY);
        counts.clears(ClearReason.UNSUPPORTED_KEY).increment();
    }

    /** A custom class may keep further copies of the entries. */
    private void change(Consumer<NativeCache> removal) {
        Cache custom = customization == Customization.NONE ? null : adapter.get();
        if (custom == null || !store.refersTo(custom)) {
            removal.accept(entries());
        }
        if (custom != null) {
            Customization.attempt(name, () -> removal.accept(NativeCache.of(custom)));
        }
    }

    private record ObjectSlot(
            ObjectRegion region,
            Cache target,
            Object key,
            long keyHash,
            @Nullable Class<?> unsupportedType) implements Slot {

        /** A shared cache compares the contents of arrays. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof ObjectSlot slot
                    && region.equals(slot.region)
                    && (region.isShared ? Objects.deepEquals(key, slot.key) : key.equals(slot.key));
        }

        @Override
        public int hashCode() {
            return ObjectUtils.nullSafeHashCode(key);
        }

        @Override
        public boolean isPortable() {
            return unsupportedType == null;
        }

        @Override
        public Customization customization() {
            return region.customization;
        }

        @Override
        public @Nullable ValueWrapper readAgain() {
            return region.read(target, key);
        }

        @Override
        public Duration timeToLive(@Nullable Object value) {
            return region.entries().timeToLive().apply(key, value == null ? NullValue.INSTANCE : value);
        }

        @Override
        public ValueSnapshot snapshot(Object value) {
            boolean mayCopy = region.isShared
                    || region.customization != Customization.NONE
                    || !NativeCache.isInMemory(target.getNativeCache())
                    || target instanceof ConcurrentMapCache map && map.isStoreByValue();
            return mayCopy ? ValueSnapshot.serialized(value) : ValueSnapshot.byReference(value);
        }

        @Override
        public long hashOf(@Nullable Object value) {
            ValueWrapper stored = region.isShared ? null : HeldValue.toStore(value);
            return stored == null ? NO_HASH : ValueSnapshot.hashOf(stored.get());
        }

        @Override
        public void store(@Nullable Object value) {
            // The application may have modified the key
            if (new KeyHash(key).value() == keyHash) {
                target.put(key, value);
                onLoaded();
            }
        }

        @Override
        public void onLoaded() {
            if (region.isShared) {
                return;
            }
            Predicate<Object> isCached = region.store.refersTo(target)
                    ? other -> target.get(other) != null
                    : region.entries().contains();
            if (region.customization == Customization.LOOKUPS && !isCached.test(key)) {
                region.hasChangedKeys.set(true);
            } else if (isPortable()) {
                region.index.add(keyHash, key, isCached);
            }
        }

        @Override
        public void remove() {
            if (unsupportedType != null && !region.isShared && region.warnings.once()) {
                log.warn(
                        "An eviction from the cache \"{}\" clears the whole cache on the other instances, because they cannot compare a key that contains {}. Build the key from ids, text, numbers, enums, times or records, as in key = \"#product.id\".",
                        region.name,
                        unsupportedType.getName());
            }
            try {
                region.removeKey(key);
            } catch (ClassCastException wrongType) {
                // The intended entry is unknown, and a retry would fail again
                region.clearForUnknownKey();
                if (region.warnings.once(key.getClass())) {
                    log.warn(
                            "An eviction from the cache \"{}\" clears the whole cache on this instance, because it accepts no {} as a key. Use the same key as in @Cacheable.",
                            region.name,
                            key.getClass().getName());
                }
            }
        }
    }
}
