package io.coordination.cache.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the evictions, loads and clears of one cache name on this instance. Thread-safe. */
public final class CacheCounts {

    public final LongAdder sent = new LongAdder();
    public final LongAdder received = new LongAdder();
    public final LongAdder discardedLoads = new LongAdder();
    public final LongAdder unlockedLoads = new LongAdder();
    private final Map<ClearReason, LongAdder> clears = new ConcurrentHashMap<>();

    public LongAdder clears(ClearReason reason) {
        return clears.computeIfAbsent(reason, key -> new LongAdder());
    }
}
