package io.coordination.deadlock;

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
    static final int ROUNDS_KEPT = 6;

    private final Map<Resource, Report> reports = new HashMap<>();
    private final Set<Resource> asked = new HashSet<>();
    private List<Wait> own = List.of();
    private long round;

    /**
     * The latest response for a resource.
     *
     * @param knownSince the round in which each hold was first received
     */
    private record Report(long askedIn, Map<Hold, Long> knownSince) {}

    long round() {
        return round;
    }

    /** Begins the next round with this instance's long waits. Returns the resources to query. */
    List<Resource> beginRound(List<Wait> waits) {
        round++;
        own = waits;
        asked.clear();
        reports.values().removeIf(report -> isForgotten(report.askedIn));
        List<Resource> toAsk = new ArrayList<>();
        waits.forEach(wait -> follow(wait, toAsk));
        reports.keySet().retainAll(asked);
        return toAsk;
    }

    /** Processes a response from any instance, including this one. Returns further resources to query in this round. */
    List<Resource> answered(long askedIn, Map<Resource, List<Hold>> answer) {
        List<Resource> toAsk = new ArrayList<>();
        if (askedIn > round || isForgotten(askedIn)) {
            return toAsk;
        }
        answer.forEach((resource, holds) -> {
            Report before = reports.get(resource);
            if (asked.contains(resource) && (before == null || before.askedIn <= askedIn)) {
                Map<Hold, Long> knownSince = new LinkedHashMap<>();
                for (Hold hold : holds) {
                    knownSince.put(hold, before == null ? round : before.knownSince.getOrDefault(hold, round));
                }
                reports.put(resource, new Report(askedIn, knownSince));
                holds.forEach(hold -> follow(hold.holder(), toAsk));
            }
        });
        return toAsk;
    }

    /** Returns the confirmed deadlocks between instances. All instances choose the same victim for a deadlock. */
    List<Deadlock> deadlocks() {
        return DeadlockSearch.from(own, this::holdsOf).stream()
                .filter(deadlock -> spansInstances(deadlock) && isConfirmed(deadlock))
                .toList();
    }

    private static boolean spansInstances(Deadlock deadlock) {
        return deadlock.holds().stream()
                .anyMatch(hold -> !hold.holder()
                        .caller()
                        .process()
                        .equals(deadlock.victim().caller().process()));
    }

    private boolean isConfirmed(Deadlock deadlock) {
        long allKnownIn = 0;
        long oldestQuestion = Long.MAX_VALUE;
        for (Hold hold : deadlock.holds()) {
            Report report = Objects.requireNonNull(reports.get(hold.resource()));
            allKnownIn = Math.max(allKnownIn, Objects.requireNonNull(report.knownSince.get(hold)));
            oldestQuestion = Math.min(oldestQuestion, report.askedIn);
        }
        return oldestQuestion > allKnownIn;
    }

    private boolean isForgotten(long askedIn) {
        return askedIn + ROUNDS_KEPT <= round;
    }

    /** Adds the resources that a wait depends on, unless they have already been queried in this round. */
    private void follow(Wait start, List<Resource> toAsk) {
        Deque<Wait> left = new ArrayDeque<>(List.of(start));
        while (!left.isEmpty()) {
            for (Resource wanted : left.pop().wanted()) {
                if (asked.size() < MAXIMUM_RESOURCES && asked.add(wanted)) {
                    toAsk.add(wanted);
                    holdsOf(wanted).forEach(hold -> left.push(hold.holder()));
                }
            }
        }
    }

    private List<Hold> holdsOf(Resource resource) {
        Report report = reports.get(resource);
        return report == null ? List.of() : List.copyOf(report.knownSince.keySet());
    }
}
