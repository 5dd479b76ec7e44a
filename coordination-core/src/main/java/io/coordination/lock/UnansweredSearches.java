package io.coordination.lock;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/**
 * The permit searches that have failed. The store may have granted any permit of the lock to such a search, but the manager releases only the permit at which the search began. Thread-safe.
 */
final class UnansweredSearches {

    /** Beyond this limit, the oldest search is forgotten, and a permit that it has obtained expires with its lease. */
    private static final int MAX_SEARCHES = 10_000;

    /** The first permit of each search, by the release that withdraws the search. */
    private final Map<LeaseRelease, Permit> firstPermits = new LinkedHashMap<>();

    private final LongAdder forgotten = new LongAdder();
    private volatile boolean isEmpty = true;

    void add(Permit first, Ticket ticket) {
        synchronized (firstPermits) {
            firstPermits.put(new LeaseRelease(first.resource(), ticket), first);
            if (firstPermits.size() > MAX_SEARCHES) {
                firstPermits.remove(firstPermits.keySet().iterator().next());
                forgotten.increment();
            }
            isEmpty = false;
        }
    }

    /** Returns the further releases that a release needs. Empty unless it withdraws a failed search. */
    List<LeaseRelease> otherPermits(Resource resource, Ticket ticket) {
        if (isEmpty) {
            return List.of();
        }
        Permit first;
        synchronized (firstPermits) {
            first = firstPermits.get(new LeaseRelease(resource, ticket));
        }
        return first == null
                ? List.of()
                : IntStream.range(1, first.limit())
                        .mapToObj(steps -> new LeaseRelease(first.plus(steps).resource(), ticket))
                        .toList();
    }

    void remove(Resource resource, Ticket ticket) {
        synchronized (firstPermits) {
            firstPermits.remove(new LeaseRelease(resource, ticket));
            isEmpty = firstPermits.isEmpty();
        }
    }

    long forgotten() {
        return forgotten.sum();
    }
}
