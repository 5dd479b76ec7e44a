package io.coordination.benchmarks.stores;

import java.util.Collections;
import java.util.Set;

/** The parts of the suite, in the order in which they run. */
enum Part {
    THROUGHPUT(Store.values()),
    GROWTH(Store.values()),
    HANDOVER(Store.REDIS);

    private final Set<Store> stores;

    Part(Store... stores) {
        this.stores = Set.of(stores);
    }

    boolean usesAnyStore(Set<Store> selected) {
        return !Collections.disjoint(stores, selected);
    }
}
