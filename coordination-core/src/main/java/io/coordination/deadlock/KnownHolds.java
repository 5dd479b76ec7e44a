package io.coordination.deadlock;

import io.coordination.ProcessId;
import io.coordination.lock.Deadlock;
import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Deadlock.Wait;
import io.coordination.lock.DeadlockSearch;
import io.coordination.lock.Resource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The holds, across all instances, on which the long waits of one instance depend. A pure state machine that measures
 * time in rounds.
 *
 * <p>Responses describe different moments, so together they can show a cycle that never existed. A deadlock is
 * <em>confirmed</em> once each of its holds has been reported again, in response to a request that was sent after all
 * of them were known. A hold never reappears once it has ended, so all of them existed when that round began.
 */
final class KnownHolds {

    /** The maximum number of resources queried in a round. The resources of the oldest waits come first. */
    static final int MAXIMUM_RESOURCES = 4_096;

    /** The number of rounds after its request for which a response is retained. */
    static final int RETAINED_ROUNDS = 6;

    private final Map<Resource, Report> reports = new HashMap<>();
    private final Set<Resource> queried = new HashSet<>();
    private List<Wait> localWaits = List.of();
    private long round;

    /**
     * The latest response for a resource.
     *
     * @param knownSince the round in which each hold was first received
     */
    private record Report(long requestRound, Map<Hold, Long> knownSince) {}

    long round() {
        return round;
    }

    /** Begins the next round with this instance's long waits. Returns the resources to query. */
    List<Resource> beginRound(List<Wait> waits) {
        round++;
        localWaits = waits;
        queried.clear();
        reports.values().removeIf(report -> isExpired(report.requestRound));
        List<Resource> toQuery = new ArrayList<>();
        waits.forEach(wait -> collectDependencies(wait, toQuery));
        reports.keySet().retainAll(queried);
        return toQuery;
    }

    /** Processes a response from any instance, including this one. Returns further resources to query in this round. */
    List<Resource> onResponse(long requestRound, Map<Resource, List<Hold>> response) {
        List<Resource> toQuery = new ArrayList<>();
        if (requestRound > round || isExpired(requestRound)) {
            return toQuery;
        }
        response.forEach((resource, holds) -> {
            Report previous = reports.get(resource);
            if (queried.contains(resource) && (previous == null || previous.requestRound <= requestRound)) {
                Map<Hold, Long> knownSince = new LinkedHashMap<>();
                for (Hold hold : holds) {
                    knownSince.put(hold, previous == null ? round : previous.knownSince.getOrDefault(hold, round));
                }
                reports.put(resource, new Report(requestRound, knownSince));
                holds.forEach(hold -> collectDependencies(hold.holder(), toQuery));
            }
        });
        return toQuery;
    }

    /** Returns the confirmed deadlocks between instances. All instances choose the same victim for a deadlock. */
    List<Deadlock> findDeadlocks() {
        return DeadlockSearch.findDeadlocks(localWaits, (_, wanted) -> holdsOf(wanted)).stream()
                .filter(deadlock -> isCrossInstance(deadlock) && isConfirmed(deadlock))
                .toList();
    }

    private static boolean isCrossInstance(Deadlock deadlock) {
        ProcessId victim = deadlock.victim().caller().process();
        return deadlock.holds().stream()
                .anyMatch(hold -> !hold.holder().caller().process().equals(victim));
    }

    private boolean isConfirmed(Deadlock deadlock) {
        long allKnownRound = 0;
        long oldestRequestRound = Long.MAX_VALUE;
        for (Hold hold : deadlock.holds()) {
            Report report = Objects.requireNonNull(reports.get(hold.resource()));
            allKnownRound = Math.max(allKnownRound, Objects.requireNonNull(report.knownSince.get(hold)));
            oldestRequestRound = Math.min(oldestRequestRound, report.requestRound);
        }
        return oldestRequestRound > allKnownRound;
    }

    private boolean isExpired(long requestRound) {
        return requestRound + RETAINED_ROUNDS <= round;
    }

    /** Adds the resources that a wait depends on, unless they have already been queried in this round. */
    private void collectDependencies(Wait start, List<Resource> toQuery) {
        Deque<Wait> pending = new ArrayDeque<>(List.of(start));
        while (!pending.isEmpty()) {
            for (Resource wanted : pending.pop().wanted()) {
                if (queried.size() < MAXIMUM_RESOURCES && queried.add(wanted)) {
                    toQuery.add(wanted);
                    holdsOf(wanted).forEach(hold -> pending.push(hold.holder()));
                }
            }
        }
    }

    private List<Hold> holdsOf(Resource resource) {
        Report report = reports.get(resource);
        return report == null ? List.of() : List.copyOf(report.knownSince.keySet());
    }
}
