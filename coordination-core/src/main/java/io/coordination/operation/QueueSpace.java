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
record QueueSpace(TurnBook book, Dependents dependents) {

    /**
     * Returns null if all given operations fit. Otherwise changes nothing and returns the first operation that does not
     * fit.
     */
    @Nullable
    Turn make(List<? extends Turn> turns, long now) {
        List<Turn> leaving = new ArrayList<>(0);
        for (Turn turn : turns) {
            Turn replaced = book.find(turn.id);
            if (replaced != null) {
                leaving.add(replaced);
            }
        }
        int places = book.unbegunCount() - leaving.size();
        List<Turn> evicted = new ArrayList<>(0);
        Set<Turn> spared = null;
        for (Turn turn : turns) {
            int most = turn.priority == Priority.CRITICAL
                    ? book.rules.capacity()
                    : book.rules.capacity() - book.rules.reservedForCritical();
            if (places < most) {
                places++;
                continue;
            }
            if (!book.rules.evicts()) {
                return turn;
            }
            if (spared == null) {
                spared = prerequisitesOf(turns);
                spared.addAll(leaving);
            }
            Turn victim = victim(turn, spared);
            if (victim == null) {
                return turn;
            }
            spared.add(victim);
            evicted.add(victim);
        }
        for (Turn victim : evicted) {
            book.drop(victim, new Ending(OperationOutcome.EVICTED, evicted(victim), now));
            dependents.settle(victim, new Ending(OperationOutcome.EVICTED, null, now));
        }
        return null;
    }

    private OperationRejectedException evicted(Turn victim) {
        String message = "The operation " + victim + " was evicted from the full queue of " + book.rules.executor() + " by an operation with a higher priority. Its body never ran." + " Submit it again later, or increase the queue capacity.";
        return new OperationRejectedException(victim.id, Reason.EVICTED, List.of(), message);
    }

    /**
     * Returns the direct and indirect dependencies of the given operations. Dependencies inherit their priority and are
     * never evicted for them.
     */
    Set<Turn> prerequisitesOf(List<? extends Turn> turns) {
        Set<Turn> all = new HashSet<>();
        Deque<Turn> left = new ArrayDeque<>();
        for (Turn turn : turns) {
            for (Dependency dependency : turn.operation.dependencies()) {
                Turn other = book.find(dependency.id());
                if (other != null) {
                    left.add(other);
                }
            }
        }
        while (!left.isEmpty()) {
            Turn turn = left.poll();
            if (all.add(turn)) {
                left.addAll(turn.prerequisites);
            }
        }
        return all;
    }

    /** Returns the operation to evict for a higher-priority one, or null if there is none. */
    @Nullable
    Turn victim(Turn turn, Set<Turn> spared) {
        for (Turn victim : book.evictable) {
            if (victim.priority.compareTo(turn.priority) <= 0) {
                return null;
            }
            if (!spared.contains(victim)) {
                return victim;
            }
        }
        return null;
    }
}
