package io.coordination.spring.metrics;

import io.coordination.lock.StoreCounts;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.redis.RedisWakeUps;
import io.micrometer.core.instrument.MeterRegistry;

/** The meters for calls to a database or Redis. */
final class StoreMeters {

    private static final String PREFIX = "coordination.store.";
    private static final String DROPPED = "Messages from Redis and failed permit requests that were dropped at a limit";

    private StoreMeters() {}

    static void bind(ThreadedLeaseStore store, MeterRegistry registry) {
        Meters meters = new Meters(registry, PREFIX);
        var counts = new StatusMeters<>(meters, store, ThreadedLeaseStore::counts);
        counts.gauge("waiting", "Requests waiting for the store", StoreCounts::waiting);
        counts.counter("requests", "Requests sent to the store", StoreCounts::requests);
        counts.counter("batches", "Store calls in which the requests were sent", StoreCounts::batches);
        counts.counter("timeouts", "Requests that timed out", StoreCounts::timeouts);
        counts.counter("rejected", "Requests rejected because too many were waiting", StoreCounts::rejections);
        meters.with("kind", "permit").counter("dropped", DROPPED, store, ThreadedLeaseStore::forgottenPermitRequests);
    }

    static void bind(RedisWakeUps wakeUps, MeterRegistry registry) {
        new Meters(registry, PREFIX)
                .with("kind", "message")
                .counter("dropped", DROPPED, wakeUps, RedisWakeUps::droppedMessages);
    }
}
