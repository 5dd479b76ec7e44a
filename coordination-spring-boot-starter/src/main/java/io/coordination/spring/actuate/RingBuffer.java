package io.coordination.spring.actuate;

import io.coordination.Internal;
import io.coordination.runtime.internal.Bounds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A ring buffer that also counts all elements ever added. Thread-safe and non-blocking.
 *
 * @hidden
 */
@Internal
public final class RingBuffer<T> {

    private final AtomicReferenceArray<Entry<T>> slots;
    private final AtomicLong next = new AtomicLong();

    public RingBuffer(int capacity) {
        Bounds.requirePositive("The capacity of a history", capacity);
        slots = new AtomicReferenceArray<>(capacity);
    }

    public void add(T value) {
        store(claim(), value);
    }

    long claim() {
        return next.getAndIncrement();
    }

    /** Keeps the newer entry, because other threads may have gone round the buffer since the claim. */
    void store(long sequence, T value) {
        slots.accumulateAndGet(
                slot(sequence),
                new Entry<>(sequence, value),
                (stored, added) -> stored == null || stored.number() < added.number() ? added : stored);
    }

    long addedCount() {
        return next.get();
    }

    public List<T> newestFirst() {
        long end = next.get();
        long begin = Math.max(0, end - slots.length());
        List<T> values = new ArrayList<>((int) (end - begin));
        for (long sequence = end - 1; sequence >= begin; sequence--) {
            Entry<T> entry = slots.get(slot(sequence));
            // During concurrent adds, a slot may not have been written yet, or may already have been overwritten
            if (entry != null && entry.number() == sequence) {
                values.add(entry.value());
            }
        }
        return values;
    }

    private int slot(long sequence) {
        return (int) (sequence % slots.length());
    }

    private record Entry<T>(long number, T value) {}
}
