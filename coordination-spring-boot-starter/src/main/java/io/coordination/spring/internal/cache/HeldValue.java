package io.coordination.spring.internal.cache;

import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * A value that a transaction has put into a cache, which stores it only after the commit. Until then, the transaction
 * reads copies of it. It becomes a miss when the cache's time to live ends, or when memory runs low.
 */
final class HeldValue {

    private record Content(@Nullable Object value, @Nullable ValueSnapshot snapshot) {}

    private final Function<Object, ValueSnapshot> snapshots;
    private final LongSupplier clock;
    private final long heldAt;
    private final long timeToLive;
    private final SoftReference<Content> content;

    HeldValue(
            @Nullable Object value,
            Function<Object, ValueSnapshot> snapshots,
            Duration timeToLive,
            LongSupplier clock) {
        this.snapshots = snapshots;
        this.clock = clock;
        this.heldAt = clock.getAsLong();
        this.timeToLive = TimeUnit.NANOSECONDS.convert(timeToLive);
        this.content = new SoftReference<>(new Content(value, value == null ? null : snapshots.apply(value)));
    }

    /** Returns what the transaction itself reads, or null for a miss. */
    static @Nullable ValueWrapper toRead(@Nullable Object value) {
        return value instanceof HeldValue held
                ? held.open(
                        held.timeToLive,
                        (original, snapshot) -> snapshot.copies().get())
                : new SimpleValueWrapper(value);
    }

    /** Returns what the cache may store, or null if the value has changed or has waited too long. */
    static @Nullable ValueWrapper toStore(@Nullable Object value) {
        if (!(value instanceof HeldValue held)) {
            return new SimpleValueWrapper(value);
        }
        // The time to live begins anew in the cache, so the wait may add only a small part of it
        return held.open(
                held.timeToLive / 10,
                (original, snapshot) ->
                        held.snapshots.apply(original).state().equals(snapshot.state()) ? original : null);
    }

    private @Nullable ValueWrapper open(long maxAge, BiFunction<Object, ValueSnapshot, @Nullable Object> choice) {
        Content kept = content.get();
        if (kept == null || clock.getAsLong() - heldAt >= maxAge) {
            return null;
        } else if (kept.value == null || kept.snapshot == null) {
            return new SimpleValueWrapper(null);
        }
        try {
            Object chosen = choice.apply(kept.value, kept.snapshot);
            return chosen == null ? null : new SimpleValueWrapper(chosen);
        } catch (RuntimeException cannotBeCopied) {
            return null;
        }
    }
}
