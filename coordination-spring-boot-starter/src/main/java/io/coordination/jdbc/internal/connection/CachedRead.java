package io.coordination.jdbc.internal.connection;

import io.coordination.runtime.Workers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A fact about the database that is read when it is first needed. It remembers its {@link Origin}, and so tells each
 * feature when the application has switched its database.
 *
 * <p>Concurrent callers share one read, which begins after they have asked. It runs on a worker thread, so that it
 * depends neither on a caller's tenant nor on its interrupts. Thread-safe.
 */
public final class CachedRead<T> {

    private static final Duration MAX_WAIT_FOR_POOL = Duration.ofSeconds(2);

    private record Result<T>(T value, Origin origin) {}

    private final Supplier<Database> database;
    private final Supplier<T> read;
    private final RequestBatcher<BooleanSupplier, T> reads;
    private final AtomicInteger invalidations = new AtomicInteger();
    private volatile @Nullable Result<T> result;
    private volatile @Nullable Long readingSince;

    public CachedRead(Supplier<Database> database, Supplier<T> read) {
        this.database = database;
        this.read = read;
        this.reads =
                new RequestBatcher<>(Workers.onDemand("coordination-tables"), Integer.MAX_VALUE, outdatedChecks -> {
                    readingSince = System.nanoTime();
                    try {
                        T known = outdatedChecks.stream().anyMatch(BooleanSupplier::getAsBoolean) ? null : getIfKnown();
                        T found = known == null ? readOnCallingThread() : known;
                        return request -> found;
                    } finally {
                        readingSince = null;
                    }
                });
    }

    /** Does not wait for the worker, which may be waiting for the pool. */
    public T readOnCallingThread() {
        while (true) {
            int before = invalidations.get();
            Origin origin = Origin.withoutTenant(database.get().dataSource());
            T found = read.get();
            synchronized (this) {
                if (invalidations.get() == before) {
                    result = new Result<>(found, origin);
                    return found;
                }
            }
        }
    }

    /** Returns the database for a read that must lead exactly where a replaced pool leads. */
    public Database confirmedDatabase() {
        Result<T> former = result;
        return former == null ? database.get() : database.get().confirmedSince(former.origin());
    }

    /** Blocks until the first read has succeeded. */
    public T get() {
        T known = getIfKnown();
        return known == null ? reads.send(() -> false) : known;
    }

    /** Returns null instead of reading. */
    public @Nullable T getIfKnown() {
        Result<T> known = result;
        return known == null ? null : known.value();
    }

    /** Whether the application has replaced its pool or the URL since the read. Takes no connection. */
    public boolean isSwitched() {
        Result<T> known = result;
        return known != null && !known.origin().isCurrent(database.get().dataSource());
    }

    /** False behind a data source of an unknown kind, where only a connection that leads elsewhere hints at a switch. */
    public boolean noticesSwitches() {
        Result<T> known = result;
        return known != null && known.origin().isKnown();
    }

    /** Whether the data source would give the calling thread a connection of the pool that was read. */
    public boolean isSelectedBy(DataSource source) {
        Result<T> known = result;
        return known != null && known.origin().isKnown() && known.origin().equals(Origin.of(source));
    }

    /** Like {@link #tryRefresh}, but reads only if the value is unknown, or from before a switch. */
    public @Nullable T tryGetCurrent() {
        T known = isSwitched() ? null : getIfKnown();
        return known == null ? tryReadIf(this::isSwitched) : known;
    }

    /**
     * For a caller that holds a connection, which may be the one that the read is waiting for. Returns null once a read
     * has taken 2 s, counted from its start. The read then goes on.
     */
    public @Nullable T tryRefresh() {
        return tryReadIf(() -> true);
    }

    private @Nullable T tryReadIf(BooleanSupplier isOutdated) {
        Long since = readingSince;
        Duration remaining = MAX_WAIT_FOR_POOL.minusNanos(since == null ? 0 : System.nanoTime() - since);
        return remaining.isNegative() ? null : reads.trySend(isOutdated, remaining);
    }

    /** Reads again, so the caller must hold no connection of that pool. If that fails, the former value stays. */
    public T refresh() {
        return reads.send(() -> true);
    }

    /** Also discards a read that is in progress. */
    public synchronized void forget() {
        invalidations.incrementAndGet();
        result = null;
    }
}
