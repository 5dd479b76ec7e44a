package io.coordination.spring.metrics;

import io.coordination.cache.internal.ClearReason;
import io.coordination.spring.internal.cache.CoordinatedCaches;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.LongAdder;

/** The meters of coordinated caches. */
final class CacheMeters {

    private CacheMeters() {}

    static void bind(CoordinatedCaches caches, MeterRegistry registry) {
        caches.onCounts((name, counts) -> {
            // Spring Boot's cache meters have both tags, and tools expect them
            Meters meters = new Meters(registry, "coordination.cache.")
                    .with("cache", name)
                    .with("name", name);
            String evictions = "Evicted keys and clears exchanged with other instances";
            meters.with("direction", "sent").counter("evictions", evictions, counts.sent, LongAdder::sum);
            meters.with("direction", "received").counter("evictions", evictions, counts.received, LongAdder::sum);
            meters.counter(
                    "loads.discarded",
                    "Values that were not cached, because they might be stale or uncommitted",
                    counts.discardedLoads,
                    LongAdder::sum);
            meters.counter(
                    "loads.unlocked",
                    "Synchronized loads that ran without their lock",
                    counts.unlockedLoads,
                    LongAdder::sum);
            for (ClearReason reason : ClearReason.values()) {
                meters.with("reason", reason.label())
                        .counter("clears", "Clears of the whole cache", counts.clears(reason), LongAdder::sum);
            }
        });
    }
}
