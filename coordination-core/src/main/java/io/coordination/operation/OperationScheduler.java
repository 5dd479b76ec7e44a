package io.coordination.operation;

import static io.coordination.operation.OperationRejectedException.Reason.CYCLE;
import static io.coordination.operation.OperationRejectedException.Reason.DUPLICATE;
import static io.coordination.operation.OperationRejectedException.Reason.QUEUE_FULL;
import static io.coordination.operation.OperationRejectedException.Reason.UNKNOWN_DEPENDENCY;

import io.coordination.operation.Admission.Accepted;
import io.coordination.operation.Admission.Refused;
import io.coordination.operation.DependencyOrder.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides which operation runs next. A pure state machine: the current time is passed
 * in.
 */
final class OperationScheduler {

    final OperationRegistry registry;
    private final SchedulingRules rules;
    private final OperationQueue queue;
    final DependencyResolver dependencyResolver;
    private final QueueCapacity capacity;

    int occupiedSlots;
    private int occupiedNonCriticalSlots;

    OperationScheduler(SchedulingRules rules) {
        this.rules = rules;
        registry = new OperationRegistry(rules);
        queue = registry.queue;
        dependencyResolver = new DependencyResolver(registry);
        capacity = new QueueCapacity(registry, dependencyResolver);
    }

    /** Admits either all of the given operations to the queue or none. */
    Admission admit(List<? extends OperationTask> tasks, @Nullable OperationTask enclosing, long now) {
        // Most operations are submitted individually and need no batch map.
        boolean isBatch = tasks.size() > 1;
        Map<String, OperationTask> batch = isBatch ? new LinkedHashMap<>() : Map.of();
        for (OperationTask task : tasks) {
            if (isIdInUse(task) || isBatch && batch.put(task.id, task) != null) {
                return new Refused(task, DUPLICATE, List.of());
            }
        }
        for (OperationTask task : tasks) {
            Refused refused = validateDependencies(task, batch, enclosing, now);
            if (refused != null) {
                return refused;
            }
        }
        List<String> cycle = isBatch
                ? DependencyOrder.findCycle(tasks.stream()
                        .map(task -> new Node(task.id, task.dependencies))
                        .toList())
                : List.of();
        if (!cycle.isEmpty()) {
            return new Refused(Objects.requireNonNull(batch.get(cycle.get(0))), CYCLE, cycle);
        }
        OperationTask firstRejected = !isBatch && canBegin(tasks.get(0)) ? null : capacity.reserveCapacity(tasks, now);
        if (firstRejected != null) {
            return new Refused(firstRejected, QUEUE_FULL, List.of());
        }
        tasks.forEach(task -> register(task, now));
        tasks.forEach(task -> linkDependencies(task, now));
        return new Accepted();
    }

    private boolean isIdInUse(OperationTask task) {
        OperationTask other = registry.find(task.id);
        return other != null && !task.replaces(other);
    }

    /** Returns the rejection if the operation cannot wait for its dependencies, otherwise null. */
    @Nullable
    Refused validateDependencies(
            OperationTask task, Map<String, OperationTask> batch, @Nullable OperationTask enclosing, long now) {
        for (Dependency dependency : task.dependencies) {
            String id = dependency.id();
            if (id.equals(task.id)) {
                return new Refused(task, CYCLE, List.of(id, id));
            }
            for (OperationTask outer = enclosing; outer != null; outer = outer.outer) {
                if (outer.id.equals(id) && !outer.requireRun().commit.isSucceeding()) {
                    return new Refused(task, CYCLE, List.of(task.id, id, task.id));
                }
            }
            if (!batch.containsKey(id) && !registry.isKnownTo(task, id, now)) {
                return new Refused(task, UNKNOWN_DEPENDENCY, List.of(task.id, id));
            }
        }
        return null;
    }

    /** Whether the dependency is met, or may yet be met, by an operation of this executor. */
    boolean mayBeMet(Dependency dependency, OperationTask task, long now) {
        return registry.isKnownTo(task, dependency.id(), now) && findSkipCause(dependency, task, now) == null;
    }

    /** Whether the operation can start immediately and therefore needs no queue capacity. */
    private boolean canBegin(OperationTask task) {
        OperationTask next = queue.first();
        return task.dependencies.isEmpty()
                && hasSlotFor(task)
                && (next == null || !hasSlotFor(next))
                && queue.of(task.key).isFree();
    }

    private void register(OperationTask task, long now) {
        OperationTask other = registry.find(task.id);
        if (other != null) {
            registry.drop(other, createReplacedCompletion(other, now));
            dependencyResolver.onFinished(other, new Completion(OperationOutcome.CANCELLED, null, now));
        }
        registry.register(task);
    }

    static Completion createReplacedCompletion(OperationTask task, long now) {
        Throwable cause =
                new OperationCancelledException(task, "it was replaced by another operation with the same id");
        return new Completion(OperationOutcome.CANCELLED, cause, now);
    }

    private void linkDependencies(OperationTask task, long now) {
        SkipCause skipCause = findSkipCause(task, now);
        if (skipCause != null) {
            dependencyResolver.skip(skipCause);
            return;
        }
        for (Dependency dependency : task.dependencies) {
            OperationTask other = registry.find(dependency.id());
            if (other != null) {
                task.waitFor(other, needsSuccess(dependency));
                registry.raisePriority(other, task.priority);
            }
        }
        if (task.unmetDependencies == 0) {
            registry.enqueue(task);
        }
    }

    private static boolean needsSuccess(Dependency dependency) {
        return dependency.requirement() == Dependency.Requirement.SUCCEEDED;
    }

    /**
     * Returns null unless the operation requires this dependency to succeed and the dependency has failed or is no
     * longer retained.
     */
    @Nullable
    SkipCause findSkipCause(Dependency dependency, OperationTask task, long now) {
        OperationTask other = registry.find(dependency.id());
        OperationOutcome outcome = other == null ? registry.finishedIds.outcome(dependency.id(), now) : null;
        boolean maySucceed = other == null ? outcome == OperationOutcome.SUCCEEDED : !other.hasFailed();
        if (maySucceed || !needsSuccess(dependency)) {
            return null;
        }
        Completion completion = new Completion(outcome == null ? OperationOutcome.FAILED : outcome, null, now);
        return new SkipCause(task, null, dependency.id(), completion);
    }

    /**
     * Grants an execution slot to the next operation and returns that operation. Returns null if no operation is ready
     * or no slot is available for it.
     */
    @Nullable
    OperationTask grantNext() {
        OperationTask next = queue.first();
        if (next == null || !hasSlotFor(next)) {
            return null;
        }
        begin(next);
        occupySlot(next);
        return next;
    }

    void occupySlot(OperationTask task) {
        task.hasSlot = true;
        task.hasCriticalSlot = task.priority == Priority.CRITICAL;
        occupiedSlots++;
        occupiedNonCriticalSlots += task.hasCriticalSlot ? 0 : 1;
    }

    boolean hasSlotFor(OperationTask task) {
        return occupiedSlots < rules.concurrency()
                && (task.priority == Priority.CRITICAL || occupiedNonCriticalSlots < rules.nonCriticalSlots());
    }

    /** Starts a queued operation in the execution slot of {@code lender}, which is waiting for that operation. */
    void lend(OperationTask task, OperationTask lender) {
        task.lender = lender;
        task.leaseOwner.nestIn(lender.leaseOwner);
        begin(task);
    }

    private void begin(OperationTask task) {
        registry.markStarted(task);
        task.state = OperationTask.State.STARTED;
        queue.enter(task);
        task.prerequisites.clear();
    }

    /**
     * Starts a nested operation. Its dependencies must have finished, and it must be its turn to have its key.
     */
    void beginNested(OperationTask task, OperationTask outer) {
        registry.markNestedStarted(task);
        task.state = OperationTask.State.STARTED;
        task.outer = outer;
        task.leaseOwner.nestIn(outer.leaseOwner);
        queue.enter(task);
    }

    /** Returns the rejection if the operation must not be nested in {@code outer}, otherwise null. */
    @Nullable
    Refused validateNested(OperationTask task, OperationTask outer, long now) {
        return registry.find(task.id) != null
                ? new Refused(task, DUPLICATE, List.of())
                : validateDependencies(task, Map.of(), outer, now);
    }

    /** Returns a dependency that must finish before a nested operation can start, or null if there is none. */
    @Nullable
    OperationTask findUnmetDependency(OperationTask task, OperationTask outer) {
        for (Dependency dependency : task.dependencies) {
            OperationTask other = registry.find(dependency.id());
            if (other != null
                    && !hasSucceededWithin(outer, other)
                    && !(other.hasFailed() && needsSuccess(dependency))) {
                return other;
            }
        }
        return null;
    }

    /** Returns the reason for skipping an operation, or null if its dependencies are met or may yet be. */
    @Nullable
    SkipCause findSkipCause(OperationTask task, long now) {
        for (Dependency dependency : task.dependencies) {
            SkipCause skipCause = findSkipCause(dependency, task, now);
            if (skipCause != null) {
                return skipCause;
            }
        }
        return null;
    }

    /**
     * Returns whether {@code other} has succeeded within the same outermost operation. Such a success is visible early,
     * because it is rolled back together with all operations that depend on it. So is that of an operation whose
     * transaction calls back.
     */
    private static boolean hasSucceededWithin(OperationTask outer, OperationTask other) {
        return outer.outermostOperation().adopted.contains(other)
                || outer.isWithin(other) && other.requireRun().commit.isSucceeding();
    }

    void endUnstarted(OperationTask task, Completion completion) {
        registry.drop(task, completion);
        dependencyResolver.onFinished(task, completion);
    }

    /**
     * Called when the caller has been notified but its transaction is still open. Releases the execution slot and the
     * id, but not the keys. Dependents proceed, because they may belong to the same transaction.
     */
    void awaitTransaction(OperationTask task, Completion completion) {
        task.awaitsTransaction = true;
        if (tryAdopt(task, completion)) {
            return;
        }
        releaseSlot(task);
        for (OperationTask finished : task.withAdopted()) {
            registry.unregister(finished, finished.toDependents(completion));
            dependencyResolver.onFinished(finished, finished.toDependents(completion));
        }
    }

    /**
     * Attaches a successful nested operation to its outermost operation. Returns false if the operation is not nested
     * or did not succeed. The nested operation may still be rolled back, so outside dependents must wait until the
     * outermost operation finishes.
     */
    private boolean tryAdopt(OperationTask task, Completion completion) {
        if (task.outer == null || !completion.isSuccess()) {
            return false;
        }
        if (registry.find(task.id) == task) {
            task.outermostOperation().adopted.add(task);
        }
        return true;
    }

    /** Finishes an operation and releases its execution slot. */
    void finish(OperationTask task, Completion completion) {
        if (task.state == OperationTask.State.FINISHED) {
            return;
        }
        queue.releaseKeys(task);
        if (tryAdopt(task, completion)) {
            return;
        }
        // Success may have been reported to the caller before its transaction was rolled back
        task.outermostOperation().adopted.remove(task);
        end(task, completion);
        task.adopted.forEach(nested -> end(nested, nested.toDependents(completion)));
        task.adopted.clear();
    }

    /** Frees the id of a successful nested operation that has been rolled back. */
    void onRolledBack(OperationTask nested, Completion completion) {
        if (nested.outermostOperation().adopted.remove(nested)) {
            end(nested, completion);
            registry.retainOutcome(nested, completion);
        }
    }

    private void end(OperationTask task, Completion completion) {
        task.state = OperationTask.State.FINISHED;
        registry.unregister(task, completion);
        releaseSlot(task);
        dependencyResolver.onFinished(task, completion);
    }

    void releaseSlot(OperationTask task) {
        if (task.hasSlot) {
            task.hasSlot = false;
            occupiedSlots--;
            occupiedNonCriticalSlots -= task.hasCriticalSlot ? 0 : 1;
        }
    }

    /** Releases the keys of an operation that is still running, and those of its steps. */
    void releaseKeys(OperationTask task) {
        queue.releaseKeys(task);
        task.nested.forEach(this::releaseKeys);
    }

    /** Whether some queued operations can never start while the given operations keep their execution slots. */
    boolean isQueueBlockedBy(List<OperationTask> stuckOperations) {
        long held = stuckOperations.stream().filter(task -> task.hasSlot).count();
        long heldNonCritical = stuckOperations.stream()
                .filter(task -> task.hasSlot && !task.hasCriticalSlot)
                .count();
        int critical = queue.size(Priority.CRITICAL);
        boolean allSlotsHeld = held >= rules.concurrency();
        return allSlotsHeld && critical > 0
                || (allSlotsHeld || heldNonCritical >= rules.nonCriticalSlots()) && registry.queuedCount > critical;
    }
}
