package io.coordination.cache.internal;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A value on its way into a cache.
 *
 * @param readAt a {@linkplain CacheCoordinator#now logical time} from before the value's data was read
 * @param settled completes when the value has been stored or discarded
 */
public record CacheValue(CacheSlot slot, @Nullable Object value, long readAt, CompletableFuture<Boolean> settled) {

    public CacheValue(CacheSlot slot, @Nullable Object value, long readAt) {
        this(slot, value, readAt, new CompletableFuture<>());
    }

    CacheValue readNoLaterThan(long time) {
        return new CacheValue(slot, value, Math.min(time, readAt), settled);
    }

    void discard() {
        slot.region().counts().discardedLoads.increment();
        settled.complete(false);
    }
}
