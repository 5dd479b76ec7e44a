package io.coordination.spring.metrics;

import io.coordination.lock.ThreadedLeaseStore;
import io.micrometer.core.instrument.MeterRegistry;

/** The meters of the calls of a database or Redis. */
final class StoreMeters {

    private StoreMeters() {}

    static void bind(ThreadedLeaseStore store, MeterRegistry registry) {
        Meters meters = new Meters(registry, "coordination.store.");
        meters.gauge(
                "waiting",
                "Requests that wait for the store",
                store,
                it -> it.counts().waiting());
        meters.counter(
                "requests",
                "Requests that were sent to the store",
                store,
                it -> it.counts().requests());
        meters.counter(
                "batches",
                "Calls of the store that carried these requests",
                store,
                it -> it.counts().batches());
        meters.counter(
                "timeouts",
                "Requests that were not answered in time",
                store,
                it -> it.counts().timeouts());
        meters.counter(
                "rejected",
                "Requests that were refused because too many waited",
                store,
                it -> it.counts().rejections());
    }
}
