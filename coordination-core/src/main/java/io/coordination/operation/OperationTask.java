package io.coordination.operation;

import io.coordination.ContextPropagator;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.runtime.LogText;
import io.coordination.time.Alarm;
import io.coordination.work.internal.CallerContext;
import java.util.ArrayList;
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
    /** The key to wait for; null if there is none, or the caller's transaction already holds it. */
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
    final List<OperationTask> prerequisites = new ArrayList<>();
    /** Operations that wait for this one. */
    List<DependencyEdge> dependents = new ArrayList<>();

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

    /** The enclosing operation; null if this operation has its own execution slot or a borrowed one. */
    @Nullable
    OperationTask outer;
    /** The operation with which this one is rolled back: the enclosing one, unless that has ended or is being undone. */
    @Nullable
    OperationTask saga;
    /** The operation that lent its execution slot to this operation and is waiting for it; null if there is none. */
    @Nullable
    OperationTask lender;

    final List<OperationTask> nested = new ArrayList<>();
    /** Whether a rollback of the outer operation started this operation. */
    boolean isForRollback;

    /** Whether the body rolls back an operation of another process. */
    boolean isRollback;
    /** The operation in the record of holders and waiters. */
    final LeaseOwner leaseOwner = new LeaseOwner();

    /** The thread whose transaction the operation participates in; null if there is none. */
    @Nullable
    LeaseOwner transactionThread;
    /** Whether the body has exited while that transaction is still open. */
    boolean awaitsTransaction;

    boolean hasSlot;
    boolean hasCriticalSlot;

    /** Whether {@link LockWaits} must be told when the operation has acquired its lock. */
    volatile boolean mayLoseSlot;
    /** The keys that this operation keeps, if it is an outermost one. */
    final List<@Nullable String> keysOfSteps = new ArrayList<>();
    /** Successful nested operations with an id that other operations may depend on. */
    final Set<OperationTask> adopted = new LinkedHashSet<>();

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

    /** Returns the owners whose waits keep the operation from ending, and optionally its caller's transaction. */
    List<LeaseOwner> findOwners(boolean withTransaction) {
        return withTransaction && transactionThread != null
                ? List.of(leaseOwner, transactionThread)
                : List.of(leaseOwner);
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
        return nested.stream().anyMatch(condition);
    }

    void waitFor(OperationTask other, boolean needsSuccess) {
        prerequisites.add(other);
        other.dependents.add(new DependencyEdge(this, needsSuccess));
        unmetDependencies++;
    }

    List<DependencyEdge> takeDependents() {
        List<DependencyEdge> taken = dependents;
        dependents = new ArrayList<>();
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
        prerequisites.clear();
    }

    /**
     * Whether this operation runs within the given operation or in an execution slot borrowed from it, at any nesting
     * depth.
     */
    boolean isWithin(OperationTask other) {
        OperationTask enclosing = outer != null ? outer : lender;
        return this == other || enclosing != null && enclosing.isWithin(other);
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
