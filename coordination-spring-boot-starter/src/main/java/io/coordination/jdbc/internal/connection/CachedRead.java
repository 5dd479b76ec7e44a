package io.coordination.jdbc.internal.connection;

import io.coordination.runtime.Workers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A fact about the database that is read when it is first needed. Concurrent callers share one read. It runs on a worker thread, so that it depends neither on a caller's tenant nor on its interrupts. Thread-safe.
 */
public final class CachedRead<T> {

    private record Update<T>(CompletableFuture<T> result, CompletableFuture<Optional<T>> boundedResult) {}

    private final Executor workers = Workers.onDemand("coordination-tables");
    private final RequestBatcher<Predicate<T>, T> reads;
    private volatile @Nullable T value;
    private @Nullable Update<T> update;

    private final AtomicInteger invalidations = new AtomicInteger();

    public CachedRead(Supplier<T> read) {
        reads = new RequestBatcher<>(workers, Integer.MAX_VALUE, outdatedChecks -> {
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

    /**
     * Like {@link #get}, but reads again if the value is outdated. Returns null once that read has taken longer than the given time, counted from its start. The read then goes on.
     */
    public @Nullable T getUnless(Predicate<T> isOutdated, Duration maxWait) {
        T known = get();
        if (!isOutdated.test(known)) {
            return known;
        }
        try {
            return joinOrStartUpdate(isOutdated, maxWait).boundedResult().join().orElse(null);
        } catch (CompletionException wrapper) {
            throw wrapper.getCause() instanceof RuntimeException failure ? failure : wrapper;
        }
    }

    private synchronized Update<T> joinOrStartUpdate(Predicate<T> isOutdated, Duration maxWait) {
        if (update == null || update.result().isDone()) {
            CompletableFuture<T> result = CompletableFuture.supplyAsync(() -> reads.send(isOutdated), workers);
            update = new Update<>(
                    result,
                    result.thenApply(Optional::of)
                            .completeOnTimeout(Optional.empty(), maxWait.toNanos(), TimeUnit.NANOSECONDS));
        }
        return update;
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
