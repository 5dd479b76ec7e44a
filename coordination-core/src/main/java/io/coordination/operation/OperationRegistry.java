package io.coordination.operation;

import io.coordination.time.Alarm;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Indexes all unfinished operations by id, queue position and expiry time, and retains the ids of finished operations.
 */
final class OperationRegistry {

    private static final Comparator<OperationTask> BY_EXPIRY =
            Comparator.<OperationTask>comparingLong(task -> task.expiresAt).thenComparingLong(task -> task.sequence);

    private static final Comparator<OperationTask> BY_EVICTION = Comparator.<OperationTask, Priority>comparing(
                    task -> task.priority)
            .thenComparingLong(task -> task.sequence)
            .reversed();

    record DroppedOperation(OperationTask task, Completion completion) {}

    final SchedulingRules rules;
    final OperationQueue queue;
    final FinishedIdCache finishedIds;
    /**
     * Operations that ended in the current step without having started. {@link OperationLifecycle#endStep} settles
     * them.
     */
    final Queue<DroppedOperation> dropped = new ArrayDeque<>();

    final Map<String, OperationTask> active = new HashMap<>();
    private final TreeSet<OperationTask> expiring = new TreeSet<>(BY_EXPIRY);
    /** Queued operations in eviction order. */
    final TreeSet<OperationTask> evictable = new TreeSet<>(BY_EVICTION);

    private long sequence;
    int waitingCount;
    int queuedCount;

    OperationRegistry(SchedulingRules rules) {
        this.rules = rules;
        this.queue = new OperationQueue(rules::compare);
        this.finishedIds = new FinishedIdCache(rules.maxRetainedIds(), rules.retentionNanos());
    }

    /** Returns the unfinished operation with the given id, or null if there is none. */
    @Nullable
    OperationTask find(String id) {
        return active.get(id);
    }

    boolean isKnownTo(OperationTask dependent, String id, long now) {
        OperationTask other = find(id);
        return (other != null || finishedIds.outcome(id, now) != null)
                && !dependent.callerContext.hasOtherTenantThan(
                        other == null ? finishedIds.tenant(id) : other.owningTenant());
    }

    void register(OperationTask task) {
        task.sequence = ++sequence;
        active.put(task.id, task);
        waitingCount++;
        if (task.expiresAt != Alarm.NEVER) {
            expiring.add(task);
        }
    }

    void markNestedStarted(OperationTask task) {
        task.sequence = ++sequence;
        if (task.isIdKnown) {
            active.put(task.id, task);
        }
    }

    void markStarted(OperationTask task) {
        dequeue(task);
        expiring.remove(task);
    }

    void unregister(OperationTask task, Completion completion) {
        if (active.remove(task.id, task)) {
            retainOutcome(task, completion);
        }
    }

    /** Retains the outcome of a finished operation if its id was exposed, because later operations may depend on it. */
    void retainOutcome(OperationTask task, Completion completion) {
        if (task.isIdKnown) {
            finishedIds.add(task.id, completion.outcome(), task.owningTenant(), completion.endedAt());
        }
    }

    /** Queues an operation whose dependencies have all finished. */
    void enqueue(OperationTask task) {
        if (task.state == OperationTask.State.WAITING) {
            waitingCount--;
        }
        task.state = OperationTask.State.QUEUED;
        queuedCount++;
        queue.add(task);
        if (rules.evictsLowerPriority()) {
            evictable.add(task);
        }
    }

    private void dequeue(OperationTask task) {
        queuedCount--;
        queue.remove(task);
        if (rules.evictsLowerPriority()) {
            evictable.remove(task);
        }
    }

    /** Removes an operation that will never start. */
    void drop(OperationTask task, Completion completion) {
        if (task.state == OperationTask.State.QUEUED) {
            dequeue(task);
        } else {
            waitingCount--;
        }
        task.state = OperationTask.State.FINISHED;
        task.clearPrerequisites();
        expiring.remove(task);
        active.remove(task.id, task);
        retainOutcome(task, completion);
        dropped.add(new DroppedOperation(task, completion));
    }

    /** Raises the priority of an operation and its dependencies to that of a dependent operation. */
    void raisePriority(OperationTask task, Priority priority) {
        Deque<OperationTask> remaining = new ArrayDeque<>();
        remaining.add(task);
        while (!remaining.isEmpty()) {
            OperationTask next = remaining.poll();
            if (!next.isPending() || next.priority.compareTo(priority) <= 0) {
                continue;
            }
            if (next.state == OperationTask.State.QUEUED) {
                dequeue(next);
                next.priority = priority;
                enqueue(next);
            } else {
                next.priority = priority;
            }
            remaining.addAll(next.prerequisites);
        }
    }

    /** Returns the next operation that has timed out in the queue, or null if there is none. The caller must end it. */
    @Nullable
    OperationTask nextExpired(long now) {
        return expiring.isEmpty() || expiring.first().expiresAt > now ? null : expiring.first();
    }

    long nextExpiry() {
        return expiring.isEmpty() ? Alarm.NEVER : expiring.first().expiresAt;
    }

    /** Returns the operations that have not started, in execution order, with those that wait for dependencies last. */
    List<OperationTask> listUnstarted() {
        Comparator<OperationTask> byState = Comparator.comparing(task -> task.state);
        return active.values().stream()
                .filter(OperationTask::isPending)
                .sorted(byState.reversed().thenComparing(rules::compare))
                .toList();
    }

    int unstartedCount() {
        return waitingCount + queuedCount;
    }
}
