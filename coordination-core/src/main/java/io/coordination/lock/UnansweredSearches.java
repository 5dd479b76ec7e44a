package io.coordination.lock;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/**
 * The permit searches that have failed. The store may have granted any permit of the lock to such a search, but the manager releases only the permit at which the search began. Thread-safe.
 */
final class UnansweredSearches {

    /** Beyond this limit, the oldest search is forgotten, and a permit that it has obtained expires with its lease. */
    private static final int MAX_SEARCHES = 10_000;

    /** The first permit of each search, by the release that withdraws the search. */
    private final SequencedMap<LeaseRelease, Permit> firstPermits = new LinkedHashMap<>();

    private long forgotten;

    synchronized void add(Permit first, Ticket ticket) {
        firstPermits.put(new LeaseRelease(first.resource(), ticket), first);
        if (firstPermits.size() > MAX_SEARCHES) {
            firstPermits.pollFirstEntry();
            forgotten++;
        }
    }

    /** Returns the further releases that a release needs. Empty unless it withdraws a failed search. */
    synchronized List<LeaseRelease> otherPermits(Resource resource, Ticket ticket) {
        Permit first = firstPermits.get(new LeaseRelease(resource, ticket));
        return first == null
                ? List.of()
                : IntStream.range(1, first.limit())
                        .mapToObj(steps -> new LeaseRelease(first.plus(steps).resource(), ticket))
                        .toList();
    }

    synchronized void remove(Resource resource, Ticket ticket) {
        firstPermits.remove(new LeaseRelease(resource, ticket));
    }

    synchronized long forgotten() {
        return forgotten;
    }
}
