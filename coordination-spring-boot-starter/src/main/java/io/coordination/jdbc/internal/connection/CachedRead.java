package io.coordination.jdbc.internal.connection;

import io.coordination.runtime.Workers;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A fact about the database that is read when it is first needed. Concurrent callers share one read. It runs on a worker thread, so that it depends neither on a caller's tenant nor on its interrupts. Thread-safe.
 */
public final class CachedRead<T> {

    private final RequestBatcher<Predicate<T>, T> reads;
    private volatile @Nullable T value;

    private final AtomicInteger invalidations = new AtomicInteger();

    public CachedRead(Supplier<T> read) {
        reads = new RequestBatcher<>(Workers.onDemand("coordination-tables"), Integer.MAX_VALUE, outdatedChecks -> {
            T known = value;
            T found =
                    known == null || outdatedChecks.stream().anyMatch(check -> check.test(known)) ? load(read) : known;
            return request -> found;
        });
    }

    private T load(Supplier<T> read) {
        while (true) {
            int before = invalidations.get();
            T found = read.get();
            value = found;
            if (invalidations.get() == before) {
                return found;
            }
            value = null;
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

    /** Like {@link #get}, but reads again if the value is outdated. */
    public T getUnless(Predicate<T> isOutdated) {
        T known = get();
        return isOutdated.test(known) ? reads.send(isOutdated) : known;
    }

    /** Reads again. If that fails, the former value stays. */
    public T refresh() {
        return reads.send(current -> true);
    }

    /** Also discards a read that is in progress. */
    public void forget() {
        invalidations.incrementAndGet();
        value = null;
    }
}
