package io.coordination.operation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The invariants that every {@link OperationWalk} must satisfy, checked from outside the state machines. */
final class WalkInvariants {

    private final OperationWalk walk;
    private final Map<WalkOperation, WalkOperation> rollbackTargets = new HashMap<>();
    private final Map<WalkOperation, Boolean> ownRollbackFinished = new HashMap<>();

    WalkInvariants(OperationWalk walk) {
        this.walk = walk;
    }

    void require(boolean condition, String violation, @Nullable Object... arguments) {
        if (!condition) {
            throw new IllegalStateException(String.format(violation, arguments));
        }
    }

    void check() {
        int slots = 0;
        int nonCriticalSlots = 0;
        Map<String, List<WalkOperation>> keys = new HashMap<>();
        for (WalkOperation operation : walk.startedOperations) {
            boolean hasOwnSlot = operation.outer == null && !operation.isInLentSlot && !operation.slotReleased;
            slots += hasOwnSlot ? 1 : 0;
            nonCriticalSlots += hasOwnSlot && !operation.hasCriticalSlot ? 1 : 0;
            if (operation.key != null && !operation.outermost().keysReleased) {
                List<WalkOperation> competitors = keys.computeIfAbsent(operation.key, unused -> new ArrayList<>());
                for (WalkOperation other : competitors) {
                    require(
                            isWithin(operation, other)
                                    || isWithin(other, operation)
                                    || operation.joinedTransaction != null
                                            && operation.joinedTransaction == other.joinedTransaction,
                            "two operations hold the key %s at the same time: %s, %s",
                            operation.key,
                            other,
                            operation);
                }
                competitors.add(operation);
            }
            require(
                    !(operation.isBodyRunning && operation.isRollingBack),
                    "a rollback runs while its body is still running: %s",
                    operation);
        }
        require(slots <= walk.rules.concurrency(), "more operations are running than there are slots");
        require(
                nonCriticalSlots <= walk.rules.nonCriticalSlots(),
                "the slot for critical operations was taken by a non-critical operation");
        for (WalkOperation operation : walk.operations) {
            if (operation.state == OperationTask.State.WAITING
                    && operation.outer == null
                    && walk.scheduler.registry.find(operation.id) == operation) {
                checkWaiting(operation);
            }
        }
    }

    /** Whether the first operation runs within the other operation or in an execution slot lent by it, at any depth. */
    private static boolean isWithin(WalkOperation first, WalkOperation other) {
        WalkOperation current = first;
        while (current != null && current != other) {
            current = (WalkOperation) (current.outer != null ? current.outer : current.lender);
        }
        return current == other;
    }

    private void checkWaiting(WalkOperation operation) {
        boolean hasUnfinishedDependency = false;
        for (Map.Entry<Dependency, WalkOperation> entry : operation.prerequisites.entrySet()) {
            WalkOperation other = entry.getValue();
            boolean isFinished = isFinishedFor(operation, other);
            hasUnfinishedDependency |= !isFinished;
            require(
                    !(needsSuccess(entry.getKey()) && other.settledCount > 0 && !other.hasSucceeded()),
                    "%s waits for %s, which did not succeed",
                    operation,
                    other);
        }
        require(hasUnfinishedDependency, "%s waits for nothing", operation);
    }

    private static boolean needsSuccess(Dependency dependency) {
        return dependency.requirement() == Dependency.Requirement.SUCCEEDED;
    }

    /**
     * A successful nested operation counts as finished only when its outermost operation has finished, except for
     * operations that share its outcome.
     */
    private static boolean isFinishedFor(WalkOperation operation, WalkOperation other) {
        boolean sharesOutcome = operation.outer != null && other.outermost() == operation.outermost();
        return hasReturned(other)
                && (other.outer == null
                        || sharesOutcome
                        || !other.hasSucceeded()
                        || hasReturned(other.outermost())
                        || other.isUndone
                        || other.isSuccessInvalidated && other.settledCount > 0);
    }

    /** A dependent may come from the same transaction, so it does not wait for the transaction to complete. */
    private static boolean hasReturned(WalkOperation operation) {
        return operation.settledCount > 0 || operation.isAwaitingTransactionEnd;
    }

    void checkGrant(WalkOperation granted) {
        for (OperationTask task : walk.scheduler.registry.listUnstarted()) {
            WalkOperation other = (WalkOperation) task;
            boolean isReady = other.state == OperationTask.State.QUEUED
                    && walk.scheduler.registry.queue.of(other.key).isFree();
            if (isReady) {
                require(mayComeBefore(granted, other), "%s came before %s", granted, other);
            }
        }
    }

    /**
     * Checks the guaranteed order: one priority level equals the aging interval, and critical operations come first.
     */
    private boolean mayComeBefore(WalkOperation first, WalkOperation other) {
        int levelDifference = first.priority.compareTo(other.priority);
        if (walk.rules.agingNanos() == 0
                || first.priority == Priority.CRITICAL
                || other.priority == Priority.CRITICAL) {
            return levelDifference < 0 || levelDifference == 0 && first.sequence < other.sequence;
        }
        long submissionGap = first.submittedAt - other.submittedAt;
        long bound = -(long) levelDifference * walk.rules.agingNanos();
        return submissionGap < bound || submissionGap == bound && first.sequence < other.sequence;
    }

    void checkNoSlotIsIdle() {
        for (OperationTask task : walk.scheduler.registry.listUnstarted()) {
            if (task.state == OperationTask.State.QUEUED
                    && walk.scheduler.registry.queue.of(task.key).isFree()
                    && countOccupiedSlots(false) < walk.rules.concurrency()
                    && (task.priority == Priority.CRITICAL
                            || countOccupiedSlots(true) < walk.rules.nonCriticalSlots())) {
                require(false, "a slot is free and %s is ready, but has not started", task);
            }
        }
    }

    private int countOccupiedSlots(boolean nonCriticalOnly) {
        int slots = 0;
        for (WalkOperation operation : walk.startedOperations) {
            boolean occupiesSlot = operation.outer == null && !operation.isInLentSlot && !operation.slotReleased;
            slots += occupiesSlot && !(nonCriticalOnly && operation.hasCriticalSlot) ? 1 : 0;
        }
        return slots;
    }

    /** Checks that all prerequisites of an attempt have finished. */
    void checkAttempt(WalkOperation operation) {
        require(
                !operation.isBodyRunning && !operation.isRollingBack,
                "a body begins while it is already running: %s",
                operation);
        require(
                operation.notificationCount == 0 && operation.settledCount == 0,
                "a body begins after its caller was notified: %s",
                operation);
        operation.prerequisites.forEach((dependency, other) -> {
            require(isFinishedFor(operation, other), "%s began before %s had finished", operation, other);
            boolean succeeded = other.hasSucceeded()
                    && (!other.isUndone || other.outermost().isAwaitingTransactionEnd)
                    && (other.outer == null || other.outermost().hasSucceeded() || other.outermost().settledCount == 0);
            require(!needsSuccess(dependency) || succeeded, "%s began although %s did not succeed", operation, other);
        });
    }

    void checkUndo(WalkOperation operation, Step.Undo undo) {
        WalkOperation target = (WalkOperation) undo.target();
        rollbackTargets.put(operation, target);
        require(!operation.isBodyRunning, "a rollback runs while its body is still running: %s", operation);
        require(
                operation.transaction == null || operation.attempt <= operation.options.retries(),
                "a rollback runs in the transaction of its caller: %s",
                operation);
        for (WalkOperation other : walk.startedOperations) {
            require(
                    !(other.isBodyRunning && other.outer == operation),
                    "a rollback runs while a nested operation is still running: %s",
                    operation);
        }
        if (target == operation) {
            require(!ownRollbackFinished.containsKey(operation), "%s is undone twice", operation);
        } else {
            int last = operation.nestedToRollBack.size() - 1;
            require(last >= 0 && operation.nestedToRollBack.get(last) == target, "%s is undone out of order", target);
        }
    }

    WalkOperation rollbackTarget(WalkOperation operation) {
        return Objects.requireNonNull(rollbackTargets.get(operation));
    }

    void onRolledBack(WalkOperation operation, WalkOperation target) {
        if (target == operation) {
            ownRollbackFinished.put(operation, true);
        } else {
            operation.nestedToRollBack.remove(operation.nestedToRollBack.size() - 1);
            target.isUndone = true;
        }
    }

    void checkNotification(WalkOperation operation) {
        require(operation.notificationCount == 1, "the caller of %s was notified twice", operation);
        require(!operation.isCommitting, "%s was %s during its commit", operation, operation.outcome);
    }

    void onSettled(WalkOperation operation, OperationReport report) {
        require(operation.settledCount == 1, "%s was settled twice", operation);
        require(
                report.outcome() == operation.outcome,
                "%s was reported as %s, then %s",
                operation,
                operation.outcome,
                report.outcome());
        boolean hasRun = report.body() == BodyOutcome.SUCCEEDED || report.body() == BodyOutcome.FAILED;
        boolean isValidSuccess = operation.hasSucceeded() && !operation.isSuccessInvalidated;
        require(
                isValidSuccess
                        || !hasRun
                        || operation.operation.rollback() == null
                        || ownRollbackFinished.containsKey(operation)
                        || !report.rollbacks().isEmpty(),
                "%s was not undone",
                operation);
    }

    void checkNeverStarted(WalkOperation operation, OperationOutcome outcome, List<WalkOperation> submitted) {
        if (outcome == OperationOutcome.EVICTED) {
            checkEvicted(operation, submitted);
        } else if (outcome == OperationOutcome.SKIPPED) {
            boolean hasReason = operation.operation.dependencies().stream().anyMatch(WalkInvariants::needsSuccess);
            require(hasReason, "%s was skipped although it does not require any dependency to succeed", operation);
        }
    }

    /** An operation may be evicted only in favor of an operation with a higher priority. */
    private void checkEvicted(WalkOperation evicted, List<WalkOperation> submitted) {
        require(
                submitted.stream().anyMatch(operation -> operation.requestedPriority.compareTo(evicted.priority) < 0),
                "%s was evicted although no submitted operation is more urgent",
                evicted);
        require(
                submitted.stream().noneMatch(operation -> dependsOn(operation, evicted)),
                "%s was evicted by an operation that depends on it",
                evicted);
    }

    private static boolean dependsOn(WalkOperation operation, WalkOperation other) {
        return operation.prerequisites.values().stream()
                .anyMatch(prerequisite ->
                        prerequisite == other || prerequisite.settledCount == 0 && dependsOn(prerequisite, other));
    }

    boolean hasCycle(List<WalkOperation> batch) {
        Set<String> ids = new HashSet<>();
        batch.forEach(operation -> ids.add(operation.id));
        for (WalkOperation start : batch) {
            Set<String> seen = new HashSet<>();
            if (reaches(start, start.id, batch, seen)) {
                return true;
            }
        }
        return false;
    }

    private boolean reaches(WalkOperation from, String id, List<WalkOperation> batch, Set<String> seen) {
        for (Dependency dependency : from.operation.dependencies()) {
            if (dependency.id().equals(id)) {
                return true;
            }
            WalkOperation next = find(batch, dependency.id());
            if (next != null && seen.add(next.id) && reaches(next, id, batch, seen)) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable WalkOperation find(List<WalkOperation> batch, String id) {
        return batch.stream().filter(other -> other.id.equals(id)).findFirst().orElse(null);
    }

    boolean dependsOnUnknown(WalkOperation operation, List<WalkOperation> batch) {
        return operation.operation.dependencies().stream()
                .anyMatch(dependency ->
                        find(batch, dependency.id()) == null && !walk.latestById.containsKey(dependency.id()));
    }

    /**
     * The number of waiting operations must not exceed the capacity, less the part reserved for critical operations.
     */
    void checkCapacity(List<WalkOperation> batch) {
        require(walk.scheduler.registry.unstartedCount() <= walk.rules.capacity(), "the queue capacity is exceeded");
        boolean hasNonCritical = batch.stream()
                .anyMatch(operation -> operation.requestedPriority != Priority.CRITICAL
                        && operation.isPending()
                        && operation.notificationCount == 0);
        long nonCriticalCount = walk.scheduler.registry.listUnstarted().stream()
                .filter(task -> ((WalkOperation) task).requestedPriority != Priority.CRITICAL)
                .count();
        require(
                !hasNonCritical || nonCriticalCount <= walk.rules.capacity() - walk.rules.reservedForCritical(),
                "queue capacity reserved for critical operations was taken by a non-critical operation");
    }

    /** Checks that every operation has finished and that no state is left behind. */
    void checkEnd() {
        for (WalkOperation operation : walk.operations) {
            require(operation.notificationCount == 1 && operation.settledCount == 1, "%s never finished", operation);
        }
        require(walk.scheduler.registry.unstartedCount() == 0, "queued operations are left over");
        require(walk.scheduler.occupiedSlots == 0, "a slot was not released");
        require(walk.scheduler.registry.queue.byKey.isEmpty(), "a key was not released");
        require(walk.scheduler.registry.active.isEmpty(), "an id is still in use");
        require(
                walk.scheduler.registry.finishedIds.size() <= walk.rules.maxRetainedIds(),
                "more ids are remembered than the limit allows");
    }
}
