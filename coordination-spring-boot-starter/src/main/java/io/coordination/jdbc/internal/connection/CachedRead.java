package io.coordination.jdbc.internal.connection;

import io.coordination.runtime.Workers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A fact about the database that is read when it is first needed. Concurrent callers share one read, which begins after they have asked. It runs on a worker thread, so that it depends neither on a caller's tenant nor on its interrupts. Thread-safe.
 */
public final class CachedRead<T> {

    private static final Duration MAX_WAIT_FOR_POOL = Duration.ofSeconds(2);

    private final RequestBatcher<Predicate<T>, T> reads;
    private final AtomicInteger invalidations = new AtomicInteger();
    private volatile @Nullable T value;
    private volatile @Nullable Long readingSince;

    public CachedRead(Supplier<T> read) {
        reads = new RequestBatcher<>(Workers.onDemand("coordination-tables"), Integer.MAX_VALUE, outdatedChecks -> {
            T known = value;
            T found =
                    known == null || outdatedChecks.stream().anyMatch(check -> check.test(known)) ? load(read) : known;
            return request -> found;
        });
    }

    private T load(Supplier<T> read) {
        readingSince = System.nanoTime();
        try {
            while (true) {
                int before = invalidations.get();
                T found = read.get();
                value = found;
                if (invalidations.get() == before) {
                    return found;
                }
                value = null;
            }
        } finally {
            readingSince = null;
        }
    }

    /** Blocks until the first read has succeeded. */
    public T get() {
        T known = value;
        return known == null ? reads.send(current -> false) : known;
    }

    /** Returns null instead of reading. */
    public @Nullable T getIfKnown() {
        return value;
    }

    /**
     * For a caller that holds a connection, which may be the one that the read is waiting for. Reads if the value is unknown or outdated, and returns null once a read has taken 2 s, counted from its start. The read then goes on.
     */
    public @Nullable T tryGetUnless(Predicate<T> isOutdated) {
        T known = value;
        if (known != null && !isOutdated.test(known)) {
            return known;
        }
        Long since = readingSince;
        Duration remaining = MAX_WAIT_FOR_POOL.minusNanos(since == null ? 0 : System.nanoTime() - since);
        return remaining.isNegative() ? null : reads.trySend(isOutdated, remaining);
    }

    /** Reads again, so the caller must hold no connection of that pool. If that fails, the former value stays. */
    public T refresh() {
        return reads.send(current -> true);
    }

    /** Also discards a read that is in progress. */
    public void forget() {
        invalidations.incrementAndGet();
        value = null;
    }
}
