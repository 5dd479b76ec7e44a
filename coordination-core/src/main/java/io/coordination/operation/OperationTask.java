package io.coordination.operation;

import io.coordination.ContextPropagator;
import io.coordination.lock.LockSet;
import io.coordination.lock.LockSets;
import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.runtime.LogText;
import io.coordination.time.Alarm;
import io.coordination.work.internal.CallerContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The executor's internal record of one operation: its queue position, what it waits for and what it holds. Guarded by
 * the executor's lock.
 */
class OperationTask {

    enum State {
        WAITING,
        /** Waiting for an execution slot or for its key. */
        QUEUED,
        /** Has an execution slot, or runs in the slot of another operation. */
        STARTED,
        FINISHED
    }

    record DependencyEdge(OperationTask waiting, boolean needsSuccess) {}

    final Operation<?> operation;
    final OperationOptions options;
    final String id;
    /** The key to acquire; null if none is needed or the caller's thread already holds it. */
    final @Nullable String key;
    /** Whether the operation must run on the thread that submitted it. */
    final boolean boundToThread;

    final Surrounding surrounding;

    /** Set before the task is admitted. */
    CallerContext callerContext = CallerContext.NONE;

    final long submittedAt;
    final long expiresAt;

    /** The operation's own priority, or the higher priority of an operation that depends on it. */
    Priority priority;

    /** Whether the id has been exposed, so that other operations may depend on it later. */
    volatile boolean isIdKnown;

    State state = State.WAITING;
    long sequence;
    int unmetDependencies;

    /** The dependencies that the scheduler decides. Set before the task is admitted, like the next field. */
    List<Dependency> dependencies;

    /** Runs before the body, and throws if the journal does not satisfy the other dependencies. */
    @Nullable
    Runnable dependencyCheck;

    /** Whether each attempt so far has ended with an exception of {@link Operation#noRollbackFor}. */
    volatile boolean needsNoRollback;

    /** The operations that must finish first, including those that already have. */
    List<OperationTask> prerequisites = List.of();
    /** Operations that wait for this one. */
    List<DependencyEdge> dependents = List.of();

    int finishedDependentCount;

    /** Null until the operation starts. */
    @Nullable
    OperationRun run;
    /** The first step for the executing thread once the operation may start; null after that step has started. */
    @Nullable
    Step firstStep;
    /** Null until the operation has finished. */
    @Nullable
    OperationReport report;

    /**
     * The operation whose execution slot this operation uses: this operation itself, unless it is nested or runs in a
     * borrowed slot.
     */
    OperationTask root = this;
    /** The enclosing operation; null if this operation has its own execution slot or a borrowed one. */
    @Nullable
    OperationTask outer;
    /** The operation with which this one is rolled back: the enclosing one, unless that has ended or is being undone. */
    @Nullable
    OperationTask saga;
    /** The operation that lent its execution slot to this operation and is waiting for it; null if there is none. */
    @Nullable
    OperationTask lender;

    List<OperationTask> nested = List.of();
    /** Whether a rollback of the outer operation started this operation. */
    boolean isForRollback;

    /** Whether the body rolls back an operation of another process. */
    boolean isRollback;
    /** The waits that block the operation's thread. */
    List<Wait> waits = List.of();

    /** The thread whose transaction the operation participates in; null if there is none. */
    @Nullable
    TransactionalCaller caller;
    /** Whether the body has exited while that transaction is still open. */
    boolean awaitsTransaction;

    /** Whether the {@link #root} operation acquired the key on behalf of this operation. */
    boolean acquiredKey;

    boolean hasSlot;
    boolean hasCriticalSlot;

    /** Whether {@link LockWaits} must be told when the operation has acquired its lock. */
    volatile boolean mayLoseSlot;
    /** The keys that this operation holds, if it is a root operation. */
    List<String> keys = List.of();
    /** The other operations that run in this root operation's execution slot, and have a key or a lock. */
    private List<OperationTask> keyedOperations = List.of();
    /** Successful nested operations with an id that other operations may depend on. */
    Set<OperationTask> adopted = Collections.emptySet();

    OperationTask(
            Operation<?> operation,
            String id,
            @Nullable String key,
            OperationOptions options,
            boolean boundToThread,
            Surrounding surrounding,
            long now) {
        this.operation = operation;
        this.id = id;
        this.dependencies = operation.dependencies();
        this.key = key;
        this.options = options;
        this.boundToThread = boundToThread;
        this.surrounding = surrounding;
        this.submittedAt = now;
        this.expiresAt = Math.min(Alarm.after(now, options.queueTimeout()), Alarm.after(now, options.deadline()));
        this.priority = options.priority();
        this.isIdKnown = operation.id() != null;
    }

    boolean isPending() {
        return state == State.WAITING || state == State.QUEUED;
    }

    /** Whether this operation replaces the given one, which has the same id. */
    boolean replaces(OperationTask duplicate) {
        return options.whenDuplicate() == WhenDuplicate.REPLACE && duplicate.isPending() && isOfSameTenant(duplicate);
    }

    boolean isOfSameTenant(OperationTask other) {
        return !callerContext.hasOtherTenantThan(other.callerContext.tenant());
    }

    /** Returns the only tenant that may depend on this operation, or null if all may. */
    @Nullable
    String owningTenant() {
        return operation.interceptor() == null ? null : callerContext.tenant();
    }

    OperationRun requireRun() {
        return Objects.requireNonNull(run);
    }

    /** Returns the outermost enclosing operation, with which this one succeeds or is rolled back. */
    OperationTask outermostOperation() {
        return outer == null ? this : outer.outermostOperation();
    }

    /** Whether this operation is part of a rollback, at any nesting depth. */
    boolean isWithinRollback() {
        return isForRollback || outer != null && outer.isWithinRollback();
    }

    /** Whether this operation or one of its sagas has failed, even if the rollback has yet to run. */
    boolean hasFailed() {
        return run != null && run.hasFailed() || saga != null && saga.hasFailed();
    }

    boolean hasNested(Predicate<OperationTask> condition) {
        for (int i = 0; i < nested.size(); i++) {
            if (condition.test(nested.get(i))) {
                return true;
            }
        }
        return false;
    }

    void waitFor(OperationTask other, boolean needsSuccess) {
        prerequisites = addTo(prerequisites, other);
        other.dependents = addTo(other.dependents, new DependencyEdge(this, needsSuccess));
        unmetDependencies++;
    }

    List<DependencyEdge> takeDependents() {
        List<DependencyEdge> taken = dependents;
        dependents = List.of();
        return taken;
    }

    /**
     * Stops waiting for dependencies. To keep removal cheap, the edges of finished dependents are purged only when they
     * make up more than half of a list.
     */
    void clearPrerequisites() {
        for (OperationTask other : prerequisites) {
            List<DependencyEdge> edges = other.dependents;
            if (!edges.isEmpty() && ++other.finishedDependentCount > edges.size() / 2) {
                edges.removeIf(edge -> edge.waiting().state == State.FINISHED);
                other.finishedDependentCount = 0;
            }
        }
        prerequisites = List.of();
    }

    /** Starts running in the execution slot of the given operation, which may be this operation itself. */
    void enter(OperationTask other) {
        root = other;
        if ((key != null || operation.lock() != null) && other != this) {
            other.keyedOperations = addTo(other.keyedOperations, this);
        }
    }

    void leave() {
        root.keyedOperations = removeFrom(root.keyedOperations, this);
    }

    /**
     * Returns an operation that runs with the given key in the same execution slot and is not waiting for this
     * operation, or null if there is none. The root operation holds the key for all operations in its slot, but two
     * operations with the same key never run concurrently.
     */
    @Nullable
    OperationTask findConcurrentWithKey(String requestedKey) {
        for (OperationTask other : root.keyedOperations) {
            if (requestedKey.equals(other.key) && !isWithin(other)) {
                return other;
            }
        }
        return null;
    }

    /** Returns a running step that has one of these locks. Its saga may keep that lock, so a wait for the lock would not end. */
    @Nullable
    OperationTask findConcurrentWithLock(@Nullable LockSet locks) {
        if (locks == null) {
            return null;
        }
        for (OperationTask other : root.keyedOperations) {
            if (!other.awaitsTransaction && !isWithin(other) && LockSets.waitsFor(locks, other.operation.lock())) {
                return other;
            }
        }
        return null;
    }

    /**
     * Whether this operation only waits for a transaction on the thread of the blocked operation. Operations that run
     * on that thread share its key.
     */
    boolean isAwaitingTransactionOf(OperationTask blocked) {
        return awaitsTransaction && caller != null && caller.awaitedOperation == blocked;
    }

    /**
     * Whether this operation runs within the given operation or in an execution slot borrowed from it, at any nesting
     * depth.
     */
    boolean isWithin(OperationTask other) {
        OperationTask enclosing = outer != null ? outer : lender;
        return this == other || enclosing != null && enclosing.isWithin(other);
    }

    void adopt(OperationTask nestedOperation) {
        adopted = adopted.isEmpty() ? new LinkedHashSet<>() : adopted;
        adopted.add(nestedOperation);
    }

    List<OperationTask> withAdopted() {
        List<OperationTask> tasks = new ArrayList<>(adopted);
        tasks.add(this);
        return tasks;
    }

    /** Returns what dependents learn when this operation or its outermost one has completed in the given way. */
    Completion toDependents(Completion completion) {
        return completion.isSuccess() && hasFailed()
                ? new Completion(OperationOutcome.FAILED, null, completion.endedAt())
                : completion;
    }

    /** Adds an element and returns the list. The list is allocated lazily, because most operations never need one. */
    static <E> List<E> addTo(@Nullable List<E> list, E added) {
        List<E> result = list == null || list.isEmpty() ? new ArrayList<>(2) : list;
        result.add(added);
        return result;
    }

    static <E> List<E> removeFrom(List<E> list, E removed) {
        if (!list.isEmpty()) {
            list.remove(removed);
        }
        return list;
    }

    @Override
    public String toString() {
        return LogText.of(operation.name() + " (" + id + ")");
    }

    /** The interceptor of a durable operation restores the context itself, as the journal has stored it. */
    @SuppressWarnings("try") // the scope exists only to be closed
    Rollback inCallerContext(Rollback rollback) {
        if (operation.interceptor() != null) {
            return rollback;
        }
        return context -> {
            try (ContextPropagator.Scope scope = callerContext.enter()) {
                rollback.undo(context);
            }
        };
    }
}
