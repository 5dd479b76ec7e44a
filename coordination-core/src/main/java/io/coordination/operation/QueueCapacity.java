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
 * Enforces the queue capacity for each priority, and selects queued operations to evict in favor of
 * higher-priority ones.
 */
record QueueCapacity(OperationRegistry registry, DependencyResolver dependents) {

    /**
     * Reserves capacity for the given operations, evicting others if allowed, and returns null if they all fit.
     * Otherwise changes nothing and returns the first operation that does not fit.
     */
    @Nullable
    OperationTask reserveCapacity(List<? extends OperationTask> tasks, long now) {
        List<OperationTask> replacedOperations = new ArrayList<>(0);
        for (OperationTask task : tasks) {
            OperationTask replaced = registry.find(task.id);
            if (replaced != null) {
                replacedOperations.add(replaced);
            }
        }
        int occupied = registry.unstartedCount() - replacedOperations.size();
        List<OperationTask> evicted = new ArrayList<>(0);
        Set<OperationTask> protectedOperations = null;
        for (OperationTask task : tasks) {
            int limit = task.priority == Priority.CRITICAL
                    ? registry.rules.capacity()
                    : registry.rules.capacity() - registry.rules.reservedForCritical();
            if (occupied < limit) {
                occupied++;
                continue;
            }
            if (!registry.rules.evictsLowerPriority()) {
                return task;
            }
            if (protectedOperations == null) {
                protectedOperations = collectPrerequisites(tasks);
                protectedOperations.addAll(replacedOperations);
            }
            OperationTask victim = findVictim(task, protectedOperations);
            if (victim == null) {
                return task;
            }
            protectedOperations.add(victim);
            evicted.add(victim);
        }
        for (OperationTask victim : evicted) {
            registry.drop(victim, new Completion(OperationOutcome.EVICTED, evicted(victim), now));
            dependents.onFinished(victim, new Completion(OperationOutcome.EVICTED, null, now));
        }
        return null;
    }

    private OperationRejectedException evicted(OperationTask victim) {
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
    Set<OperationTask> collectPrerequisites(List<? extends OperationTask> tasks) {
        Set<OperationTask> prerequisites = new HashSet<>();
        Deque<OperationTask> remaining = new ArrayDeque<>();
        for (OperationTask task : tasks) {
            for (Dependency dependency : task.operation.dependencies()) {
                OperationTask other = registry.find(dependency.id());
                if (other != null) {
                    remaining.add(other);
                }
            }
        }
        while (!remaining.isEmpty()) {
            OperationTask task = remaining.poll();
            if (prerequisites.add(task)) {
                remaining.addAll(task.prerequisites);
            }
        }
        return prerequisites;
    }

    /** Returns the operation to evict for a higher-priority one, or null if there is none. */
    @Nullable
    OperationTask findVictim(OperationTask task, Set<OperationTask> protectedOperations) {
        for (OperationTask victim : registry.evictable) {
            if (victim.priority.compareTo(task.priority) <= 0) {
                return null;
            }
            if (!protectedOperations.contains(victim)) {
                return victim;
            }
        }
        return null;
    }
}
