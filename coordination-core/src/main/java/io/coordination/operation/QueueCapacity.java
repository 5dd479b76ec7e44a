package io.coordination.operation;

import io.coordination.operation.OperationRejectedException.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the queue capacity for each priority, and selects queued operations ({@link Turn}s) to evict in favor of
 * higher-priority ones.
 */
record QueueCapacity(OperationRegistry registry, DependencyResolver dependents) {

    /**
     * Reserves capacity for the given operations, evicting others if allowed, and returns null if they all fit.
     * Otherwise changes nothing and returns the first operation that does not fit.
     */
    @Nullable
    Turn reserveCapacity(List<? extends Turn> turns, long now) {
        List<Turn> replacedOperations = new ArrayList<>(0);
        for (Turn turn : turns) {
            Turn replaced = registry.find(turn.id);
            if (replaced != null) {
                replacedOperations.add(replaced);
            }
        }
        int occupied = registry.unstartedCount() - replacedOperations.size();
        List<Turn> evicted = new ArrayList<>(0);
        Set<Turn> protectedOperations = null;
        for (Turn turn : turns) {
            int limit = turn.priority == Priority.CRITICAL
                    ? registry.rules.capacity()
                    : registry.rules.capacity() - registry.rules.reservedForCritical();
            if (occupied < limit) {
                occupied++;
                continue;
            }
            if (!registry.rules.evictsLowerPriority()) {
                return turn;
            }
            if (protectedOperations == null) {
                protectedOperations = collectPrerequisites(turns);
                protectedOperations.addAll(replacedOperations);
            }
            Turn victim = findVictim(turn, protectedOperations);
            if (victim == null) {
                return turn;
            }
            protectedOperations.add(victim);
            evicted.add(victim);
        }
        for (Turn victim : evicted) {
            registry.drop(victim, new Completion(OperationOutcome.EVICTED, evicted(victim), now));
            dependents.onFinished(victim, new Completion(OperationOutcome.EVICTED, null, now));
        }
        return null;
    }

    private OperationRejectedException evicted(Turn victim) {
        String message =
                "The operation " + victim + " was evicted from the full queue of " + registry.rules.executorName()
                        + " by an operation with a higher priority. Its body never ran."
                        + " Submit it again later, or increase the queue capacity.";
        return new OperationRejectedException(victim.id, Reason.EVICTED, List.of(), message);
    }

    /**
     * Returns the direct and indirect dependencies of the given operations. A dependency inherits the priority of its
     * dependents, and is never evicted in their favor.
     */
    Set<Turn> collectPrerequisites(List<? extends Turn> turns) {
        Set<Turn> prerequisites = new HashSet<>();
        Deque<Turn> remaining = new ArrayDeque<>();
        for (Turn turn : turns) {
            for (Dependency dependency : turn.operation.dependencies()) {
                Turn other = registry.find(dependency.id());
                if (other != null) {
                    remaining.add(other);
                }
            }
        }
        while (!remaining.isEmpty()) {
            Turn turn = remaining.poll();
            if (prerequisites.add(turn)) {
                remaining.addAll(turn.prerequisites);
            }
        }
        return prerequisites;
    }

    /** Returns the operation to evict for a higher-priority one, or null if there is none. */
    @Nullable
    Turn findVictim(Turn turn, Set<Turn> protectedOperations) {
        for (Turn victim : registry.evictable) {
            if (victim.priority.compareTo(turn.priority) <= 0) {
                return null;
            }
            if (!protectedOperations.contains(victim)) {
                return victim;
            }
        }
        return null;
    }
}
