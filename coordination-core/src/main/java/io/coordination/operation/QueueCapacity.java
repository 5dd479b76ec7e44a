package io.coordination.operation;

import io.coordination.operation.OperationRejectedException.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Enforces the queue capacity for each priority, and selects operations to evict in favor of higher-priority ones. */
record QueueCapacity(OperationRegistry registry, Dependents dependents) {

    /**
     * Reserves capacity for the given operations, evicting others if allowed, and returns null if they all fit.
     * Otherwise changes nothing and returns the first operation that does not fit.
     */
    @Nullable
    Turn reserveCapacity(List<? extends Turn> turns, long now) {
        List<Turn> replacedTurns = new ArrayList<>(0);
        for (Turn turn : turns) {
            Turn replaced = registry.find(turn.id);
            if (replaced != null) {
                replacedTurns.add(replaced);
            }
        }
        int occupied = registry.unstartedCount() - replacedTurns.size();
        List<Turn> evicted = new ArrayList<>(0);
        Set<Turn> protectedTurns = null;
        for (Turn turn : turns) {
            int limit = turn.priority == Priority.CRITICAL
                    ? registry.rules.capacity()
                    : registry.rules.capacity() - registry.rules.reservedForCritical();
            if (occupied < limit) {
                occupied++;
                continue;
            }
            if (!registry.rules.evicts()) {
                return turn;
            }
            if (protectedTurns == null) {
                protectedTurns = prerequisitesOf(turns);
                protectedTurns.addAll(replacedTurns);
            }
            Turn victim = victim(turn, protectedTurns);
            if (victim == null) {
                return turn;
            }
            protectedTurns.add(victim);
            evicted.add(victim);
        }
        for (Turn victim : evicted) {
            registry.drop(victim, new Ending(OperationOutcome.EVICTED, evicted(victim), now));
            dependents.settle(victim, new Ending(OperationOutcome.EVICTED, null, now));
        }
        return null;
    }

    private OperationRejectedException evicted(Turn victim) {
        String message = "The operation " + victim + " was evicted from the full queue of " + registry.rules.executor()
                + " by an operation with a higher priority. Its body never ran."
                + " Submit it again later, or increase the queue capacity.";
        return new OperationRejectedException(victim.id, Reason.EVICTED, List.of(), message);
    }

    /**
     * Returns the direct and indirect dependencies of the given operations. A dependency inherits the priority of its
     * dependents, and is never evicted in their favor.
     */
    Set<Turn> prerequisitesOf(List<? extends Turn> turns) {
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
    Turn victim(Turn turn, Set<Turn> protectedTurns) {
        for (Turn victim : registry.evictable) {
            if (victim.priority.compareTo(turn.priority) <= 0) {
                return null;
            }
            if (!protectedTurns.contains(victim)) {
                return victim;
            }
        }
        return null;
    }
}
