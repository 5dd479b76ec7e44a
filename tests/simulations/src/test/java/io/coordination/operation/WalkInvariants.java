package io.coordination.operation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The invariants of every walk, checked from outside the state machines. */
final class WalkInvariants {

    private final TurnWalk walk;
    private final Map<WalkOperation, WalkOperation> undoing = new HashMap<>();
    private final Map<WalkOperation, Boolean> ownUndone = new HashMap<>();

    WalkInvariants(TurnWalk walk) {
        this.walk = walk;
    }

    void that(boolean holds, String violation, @Nullable Object... who) {
        if (!holds) {
            throw new IllegalStateException(String.format(violation, who));
        }
    }

    void check() {
        int slots = 0;
        int slotsOfAll = 0;
        Map<String, List<WalkOperation>> keys = new HashMap<>();
        for (WalkOperation operation : walk.begun) {
            boolean hasOwnTurn = operation.outer == null && !operation.lent && !operation.slotReleased;
            slots += hasOwnTurn ? 1 : 0;
            slotsOfAll += hasOwnTurn && !operation.slotOfCritical ? 1 : 0;
            if (operation.key != null && !((WalkOperation) operation.root).keysReleased) {
                List<WalkOperation> others = keys.computeIfAbsent(operation.key, unused -> new ArrayList<>());
                for (WalkOperation other : others) {
                    that(
                            isWithin(operation, other)
                                    || isWithin(other, operation)
                                    || operation.tookPartIn != null && operation.tookPartIn == other.tookPartIn,
                            "two at a time have the key %s: %s, %s",
                            operation.key,
                            other,
                            operation);
                }
                others.add(operation);
            }
            that(!(operation.inside && operation.undoing), "a rollback runs while its body is still running: %s", operation);
        }
        that(slots <= walk.rules.concurrency(), "more run than there are slots");
        that(slotsOfAll <= walk.rules.slotsForAll(), "the slot for critical operations was taken by another one");
        for (WalkOperation operation : walk.all) {
            if (operation.state == Turn.State.WAITING
                    && operation.outer == null
                    && walk.turns.book.find(operation.id) == operation) {
                checkWaiting(operation);
            }
        }
    }

    /** Whether the first operation runs within the other one or in a turn lent by it, at any depth. */
    private static boolean isWithin(WalkOperation one, WalkOperation other) {
        WalkOperation at = one;
        while (at != null && at != other) {
            at = (WalkOperation) (at.outer != null ? at.outer : at.lender);
        }
        return at == other;
    }

    private void checkWaiting(WalkOperation operation) {
        boolean isMissing = false;
        for (Map.Entry<Dependency, WalkOperation> entry : operation.comesAfter.entrySet()) {
            WalkOperation other = entry.getValue();
            boolean isOver = isOverFor(operation, other);
            isMissing |= !isOver;
            that(
                    !(needsSuccess(entry.getKey()) && other.settled > 0 && !other.hasSucceeded()),
                    "%s waits for %s, which did not succeed",
                    operation,
                    other);
        }
        that(isMissing, "%s waits for nothing", operation);
    }

    private static boolean needsSuccess(Dependency dependency) {
        return dependency.requirement() == Dependency.Requirement.SUCCEEDED;
    }

    /**
     * A successful nested operation counts as finished only when the outermost one does, except for operations that
     * share its outcome.
     */
    private static boolean isOverFor(WalkOperation operation, WalkOperation other) {
        boolean sharesFate = operation.outer != null && other.outermost() == operation.outermost();
        return hasReturned(other)
                && (other.outer == null
                        || sharesFate
                        || !other.hasSucceeded()
                        || hasReturned(other.outermost())
                        || other.undone
                        || other.lost && other.settled > 0);
    }

    /** A dependent may come from the same transaction, so it does not wait for the transaction to complete. */
    private static boolean hasReturned(WalkOperation operation) {
        return operation.settled > 0 || operation.left;
    }

    void checkGrant(WalkOperation granted) {
        for (Turn turn : walk.turns.book.unbegun()) {
            WalkOperation other = (WalkOperation) turn;
            boolean isReady = other.state == Turn.State.QUEUED
                    && (other.key == null || walk.turns.book.queue.holder(other.key) == null);
            if (isReady) {
                that(mayComeBefore(granted, other), "%s came before %s", granted, other);
            }
        }
    }

    /**
     * Checks the guaranteed order: one priority level equals the aging interval, and critical operations come first.
     */
    private boolean mayComeBefore(WalkOperation one, WalkOperation other) {
        int level = one.priority.compareTo(other.priority);
        if (walk.rules.agingNanos() == 0 || one.priority == Priority.CRITICAL || other.priority == Priority.CRITICAL) {
            return level < 0 || level == 0 && one.sequence < other.sequence;
        }
        long overtakes = one.submittedAt - other.submittedAt;
        long bound = -(long) level * walk.rules.agingNanos();
        return overtakes < bound || overtakes == bound && one.sequence < other.sequence;
    }

    void checkNoTurnIsLost() {
        for (Turn turn : walk.turns.book.unbegun()) {
            if (turn.state == Turn.State.QUEUED
                    && (turn.key == null || walk.turns.book.queue.holder(turn.key) == null)
                    && runningSlots(false) < walk.rules.concurrency()
                    && (turn.priority == Priority.CRITICAL || runningSlots(true) < walk.rules.slotsForAll())) {
                that(false, "a slot is free and %s is ready, but has no turn", turn);
            }
        }
    }

    private int runningSlots(boolean notCritical) {
        int slots = 0;
        for (WalkOperation operation : walk.begun) {
            boolean counts = operation.outer == null && !operation.lent && !operation.slotReleased;
            slots += counts && !(notCritical && operation.slotOfCritical) ? 1 : 0;
        }
        return slots;
    }

    /** Checks that all prerequisites of an attempt have finished. */
    void checkAttempt(WalkOperation operation) {
        that(!operation.inside && !operation.undoing, "a body begins while it is already running: %s", operation);
        that(operation.told == 0 && operation.settled == 0, "a body begins after its caller was told: %s", operation);
        operation.comesAfter.forEach((dependency, other) -> {
            that(isOverFor(operation, other), "%s began before %s had finished", operation, other);
            boolean succeeded = other.hasSucceeded()
                    && (!other.undone || other.outermost().left)
                    && (other.outer == null || other.outermost().hasSucceeded() || other.outermost().settled == 0);
            that(!needsSuccess(dependency) || succeeded, "%s began although %s did not succeed", operation, other);
        });
    }

    void checkUndo(WalkOperation operation, Step.Undo undo) {
        WalkOperation undoes = (WalkOperation) undo.undoes();
        undoing.put(operation, undoes);
        that(!operation.inside, "a rollback runs while its body is still running: %s", operation);
        that(
                operation.transaction == null || operation.attempt <= operation.options.retries(),
                "a rollback runs in the transaction of its caller: %s",
                operation);
        for (WalkOperation other : walk.begun) {
            that(
                    !(other.inside && other.outer == operation),
                    "a rollback runs while a nested operation is still running: %s",
                    operation);
        }
        if (undoes == operation) {
            that(!ownUndone.containsKey(operation), "%s is undone twice", operation);
        } else {
            int last = operation.toUndo.size() - 1;
            that(last >= 0 && operation.toUndo.get(last) == undoes, "%s is undone out of order", undoes);
        }
    }

    WalkOperation undoing(WalkOperation operation) {
        return Objects.requireNonNull(undoing.get(operation));
    }

    void undone(WalkOperation operation, WalkOperation undoes) {
        if (undoes == operation) {
            ownUndone.put(operation, true);
        } else {
            operation.toUndo.remove(operation.toUndo.size() - 1);
            undoes.undone = true;
        }
    }

    void told(WalkOperation operation) {
        that(operation.told == 1, "%s was told twice", operation);
        that(!operation.isCommitting, "%s was %s during its commit", operation, operation.outcome);
    }

    void settled(WalkOperation operation, OperationReport report) {
        that(operation.settled == 1, "%s was settled twice", operation);
        that(
                report.outcome() == operation.outcome,
                "%s was told %s, then %s",
                operation,
                operation.outcome,
                report.outcome());
        boolean began = report.body() == BodyOutcome.SUCCEEDED || report.body() == BodyOutcome.FAILED;
        boolean counts = operation.hasSucceeded() && !operation.lost;
        that(
                counts
                        || !began
                        || operation.operation.rollback() == null
                        || ownUndone.containsKey(operation)
                        || !report.rollbacks().isEmpty(),
                "%s was not undone",
                operation);
    }

    void checkNeverBegun(WalkOperation operation, OperationOutcome outcome, List<WalkOperation> by) {
        if (outcome == OperationOutcome.EVICTED) {
            checkEvicted(operation, by);
        } else if (outcome == OperationOutcome.SKIPPED) {
            boolean hasReason = operation.operation.dependencies().stream().anyMatch(WalkInvariants::needsSuccess);
            that(hasReason, "%s was skipped although it needs nobody's success", operation);
        }
    }

    /** An operation may be evicted only for a more urgent one. */
    private void checkEvicted(WalkOperation evicted, List<WalkOperation> by) {
        that(
                by.stream().anyMatch(operation -> operation.given.compareTo(evicted.priority) < 0),
                "%s was evicted although no submitted operation is more urgent",
                evicted);
        that(
                by.stream().noneMatch(operation -> needs(operation, evicted)),
                "%s was evicted by one that needs it",
                evicted);
    }

    private static boolean needs(WalkOperation operation, WalkOperation other) {
        return operation.comesAfter.values().stream()
                .anyMatch(first -> first == other || first.settled == 0 && needs(first, other));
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
                        find(batch, dependency.id()) == null && !walk.lastOfId.containsKey(dependency.id()));
    }

    /**
     * The number of waiting operations must not exceed the capacity, less the part reserved for critical operations.
     */
    void checkRoom(List<WalkOperation> batch) {
        that(walk.turns.book.unbegunCount() <= walk.rules.capacity(), "more wait than there are places");
        boolean hasOthers = batch.stream()
                .anyMatch(operation ->
                        operation.given != Priority.CRITICAL && operation.hasNotBegun() && operation.told == 0);
        long others = walk.turns.book.unbegun().stream()
                .filter(turn -> ((WalkOperation) turn).given != Priority.CRITICAL)
                .count();
        that(
                !hasOthers || others <= walk.rules.capacity() - walk.rules.reservedForCritical(),
                "a place for critical operations was taken by another one");
    }

    /** Checks that every operation has finished and that no state is left behind. */
    void checkEnd() {
        for (WalkOperation operation : walk.all) {
            that(operation.told == 1 && operation.settled == 1, "%s never came to its end", operation);
        }
        that(walk.turns.book.unbegunCount() == 0, "queued turns are left over");
        that(walk.turns.slotsTaken() == 0, "a slot is left taken");
        for (int i = 0; i < 3; i++) {
            that(
                    walk.turns.book.queue.holder("k" + i) == null,
                    "k%s is left taken by %s",
                    i,
                    walk.turns.book.queue.holder("k" + i));
        }
        that(walk.turns.book.queue.keys() == 0, "a key is left taken");
        that(walk.turns.book.active.isEmpty(), "an id is left in use");
        that(walk.turns.book.ended.size() <= walk.rules.remembered(), "more ids are remembered than the limit allows");
    }
}
