package io.coordination.jdbc.internal.connection;

import io.coordination.runtime.Workers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A fact about the database that is read when it is first needed. Concurrent callers share one read, which begins after
 * they have asked. It runs on a worker thread, so that it depends neither on a caller's tenant nor on its interrupts.
 * Thread-safe.
 */
public final class CachedRead<T> {

    private static final Duration MAX_WAIT_FOR_POOL = Duration.ofSeconds(2);

    private final Supplier<T> read;

    /** Each request says whether it needs a new value. */
    private final RequestBatcher<Boolean, T> reads;

    private final AtomicInteger invalidations = new AtomicInteger();
    private volatile @Nullable T value;
    private volatile @Nullable Long readingSince;

    public CachedRead(Supplier<T> read) {
        this.read = read;
        this.reads = new RequestBatcher<>(Workers.onDemand("coordination-tables"), Integer.MAX_VALUE, requests -> {
            T known = requests.contains(true) ? null : value;
            T found = known == null ? readNow() : known;
            return request -> found;
        });
    }

    private T readNow() {
        readingSince = System.nanoTime();
        try {
            while (true) {
                int before = invalidations.get();
                T found = read.get();
                synchronized (this) {
                    if (invalidations.get() == before) {
                        value = found;
                        return found;
                    }
                }
            }
        } finally {
            readingSince = null;
        }
    }

    /** Blocks until the first read has succeeded. */
    public T get() {
        T known = value;
        return known == null ? reads.send(false) : known;
    }

    /** Returns null instead of reading. */
    public @Nullable T getIfKnown() {
        return value;
    }

    /** Reads again, so the caller must hold no connection that the read needs. If that fails, the former value stays. */
    public T refresh() {
        return reads.send(true);
    }

    /** Returns null after 2 s, while the read goes on. If there is a former value, they count from the read's start. */
    public @Nullable T tryRefresh() {
        Long since = value == null ? null : readingSince;
        Duration remaining = MAX_WAIT_FOR_POOL.minusNanos(since == null ? 0 : System.nanoTime() - since);
        return remaining.isNegative() ? null : reads.trySend(true, remaining);
    }

    /** Also discards a read that is in progress. */
    public synchronized void forget() {
        invalidations.incrementAndGet();
        value = null;
    }
}
