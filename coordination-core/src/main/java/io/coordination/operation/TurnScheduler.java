package io.coordination.operation;

import static io.coordination.operation.OperationRejectedException.Reason.CYCLE;
import static io.coordination.operation.OperationRejectedException.Reason.DUPLICATE;
import static io.coordination.operation.OperationRejectedException.Reason.QUEUE_FULL;
import static io.coordination.operation.OperationRejectedException.Reason.UNKNOWN_DEPENDENCY;

import io.coordination.operation.Admission.Accepted;
import io.coordination.operation.Admission.Refused;
import io.coordination.operation.DependencyOrder.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which operation, represented by a {@link Turn}, runs next. A pure state machine: the current time is passed
 * in.
 */
final class TurnScheduler {

    final OperationRegistry registry;
    private final TurnRules rules;
    private final TurnQueue queue;
    private final DependencyResolver dependencyResolver;
    private final QueueCapacity capacity;

    private int occupiedSlots;
    private int occupiedNonCriticalSlots;

    TurnScheduler(TurnRules rules) {
        this.rules = rules;
        registry = new OperationRegistry(rules);
        queue = registry.queue;
        dependencyResolver = new DependencyResolver(registry);
        capacity = new QueueCapacity(registry, dependencyResolver);
    }

    /** Admits either all of the given operations to the queue or none. */
    Admission admit(List<? extends Turn> turns, @Nullable Turn enclosing, long now) {
        // Most operations are submitted individually and need no batch map.
        boolean isBatch = turns.size() > 1;
        Map<String, Turn> batch = isBatch ? new LinkedHashMap<>() : Map.of();
        for (Turn turn : turns) {
            if (isIdInUse(turn) || isBatch && batch.put(turn.id, turn) != null) {
                return new Refused(turn, DUPLICATE, List.of());
            }
        }
        for (Turn turn : turns) {
            Refused refused = validateDependencies(turn, batch, enclosing, now);
            if (refused != null) {
                return refused;
            }
        }
        List<String> cycle = isBatch
                ? DependencyOrder.findCycle(turns.stream()
                        .map(turn -> new Node(turn.id, turn.operation.dependencies()))
                        .toList())
                : List.of();
        if (!cycle.isEmpty()) {
            return new Refused(Objects.requireNonNull(batch.get(cycle.get(0))), CYCLE, cycle);
        }
        Turn firstRejected = !isBatch && canBegin(turns.get(0)) ? null : capacity.reserveCapacity(turns, now);
        if (firstRejected != null) {
            return new Refused(firstRejected, QUEUE_FULL, List.of());
        }
        turns.forEach(turn -> register(turn, now));
        turns.forEach(turn -> linkDependencies(turn, now));
        return new Accepted();
    }

    private boolean isIdInUse(Turn turn) {
        Turn other = registry.find(turn.id);
        return other != null && !(turn.replacesDuplicate() && other.isPending());
    }

    /** Returns the rejection if the operation cannot wait for its dependencies, otherwise null. */
    @Nullable
    Refused validateDependencies(Turn turn, Map<String, Turn> batch, @Nullable Turn enclosing, long now) {
        for (Dependency dependency : turn.operation.dependencies()) {
            String id = dependency.id();
            if (id.equals(turn.id)) {
                return new Refused(turn, CYCLE, List.of(id, id));
            }
            for (Turn outer = enclosing; outer != null; outer = outer.outer) {
                if (outer.id.equals(id)) {
                    return new Refused(turn, CYCLE, List.of(turn.id, id, turn.id));
                }
            }
            if (registry.find(id) == null && !batch.containsKey(id) && registry.finishedIds.outcome(id, now) == null) {
                return new Refused(turn, UNKNOWN_DEPENDENCY, List.of(turn.id, id));
            }
        }
        return null;
    }

    /** Whether the operation can start immediately and therefore needs no queue capacity. */
    private boolean canBegin(Turn turn) {
        Turn next = queue.first();
        return turn.operation.dependencies().isEmpty()
                && hasSlotFor(turn)
                && (next == null || !hasSlotFor(next))
                && (turn.key == null || queue.holder(turn.key) == null);
    }

    private void register(Turn turn, long now) {
        Turn other = registry.find(turn.id);
        if (other != null) {
            registry.drop(other, createReplacedCompletion(other, now));
            dependencyResolver.onFinished(other, new Completion(OperationOutcome.CANCELLED, null, now));
        }
        registry.register(turn);
    }

    static Completion createReplacedCompletion(Turn turn, long now) {
        Throwable cause =
                new OperationCancelledException(turn, "it was replaced by another operation with the same id");
        return new Completion(OperationOutcome.CANCELLED, cause, now);
    }

    private void linkDependencies(Turn turn, long now) {
        for (Dependency dependency : turn.operation.dependencies()) {
            SkipCause skipCause = findSkipCause(dependency, turn, now);
            if (skipCause != null) {
                dependencyResolver.skip(skipCause);
                return;
            }
            Turn other = registry.find(dependency.id());
            if (other != null) {
                turn.waitFor(other, needsSuccess(dependency));
                registry.raisePriority(other, turn.priority);
            }
        }
        if (turn.unmetDependencies == 0) {
            registry.enqueue(turn);
        }
    }

    private static boolean needsSuccess(Dependency dependency) {
        return dependency.requirement() == Dependency.Requirement.SUCCEEDED;
    }

    /**
     * Returns null unless the operation requires this dependency to succeed and the dependency has failed or is no
     * longer retained.
     */
    private @Nullable SkipCause findSkipCause(Dependency dependency, Turn turn, long now) {
        Turn other = registry.find(dependency.id());
        OperationOutcome outcome = other == null ? registry.finishedIds.outcome(dependency.id(), now) : null;
        boolean maySucceed = other == null ? outcome == OperationOutcome.SUCCEEDED : !other.failed;
        if (maySucceed || !needsSuccess(dependency)) {
            return null;
        }
        Completion completion = new Completion(outcome == null ? OperationOutcome.FAILED : outcome, null, now);
        return new SkipCause(turn, null, dependency.id(), completion);
    }

    /**
     * Grants an execution slot to the next operation and returns that operation. Returns null if no operation is ready
     * or no slot is available for it.
     */
    @Nullable
    Turn grantNext() {
        Turn next = queue.first();
        if (next == null || !hasSlotFor(next)) {
            return null;
        }
        begin(next, next);
        next.hasSlot = true;
        next.hasCriticalSlot = next.priority == Priority.CRITICAL;
        occupiedSlots++;
        occupiedNonCriticalSlots += next.hasCriticalSlot ? 0 : 1;
        return next;
    }

    boolean hasSlotFor(Turn turn) {
        return occupiedSlots < rules.concurrency()
                && (turn.priority == Priority.CRITICAL || occupiedNonCriticalSlots < rules.nonCriticalSlots());
    }

    /** Starts a queued operation in the execution slot of {@code lender}, which is waiting for that operation. */
    void lend(Turn turn, Turn lender) {
        turn.lender = lender;
        begin(turn, lender.root);
    }

    private void begin(Turn turn, Turn root) {
        registry.markStarted(turn);
        turn.state = Turn.State.STARTED;
        turn.enter(root);
        turn.prerequisites = List.of();
        if (turn.key != null && queue.holder(turn.key) == null) {
            queue.acquire(turn.key, root);
            turn.acquiredKey = true;
        }
    }

    /**
     * Starts a nested operation. Its dependencies must have finished, and the operation that owns the execution slot
     * must hold its key.
     */
    void beginNested(Turn turn, Turn outer) {
        registry.markNestedStarted(turn);
        turn.state = Turn.State.STARTED;
        turn.outer = outer;
        turn.enter(outer.root);
    }

    /** Returns the rejection if the operation must not be nested in {@code outer}, otherwise null. */
    @Nullable
    Refused validateNested(Turn turn, Turn outer, long now) {
        return registry.find(turn.id) != null
                ? new Refused(turn, DUPLICATE, List.of())
                : validateDependencies(turn, Map.of(), outer, now);
    }

    /** Returns a dependency that must finish before a nested operation can start, or null if there is none. */
    @Nullable
    Turn findUnmetDependency(Turn turn, Turn outer) {
        for (Dependency dependency : turn.operation.dependencies()) {
            Turn other = registry.find(dependency.id());
            if (other != null && !hasSucceededWithin(outer, other) && !(other.failed && needsSuccess(dependency))) {
                return other;
            }
        }
        return null;
    }

    /** Returns the reason for skipping a nested operation whose dependencies have finished, or null if it can run. */
    @Nullable
    SkipCause findNestedSkipCause(Turn turn, long now) {
        for (Dependency dependency : turn.operation.dependencies()) {
            SkipCause skipCause = findSkipCause(dependency, turn, now);
            if (skipCause != null) {
                return skipCause;
            }
        }
        return null;
    }

    /**
     * Returns whether {@code other} has succeeded within the same outermost operation. Such a success is visible early,
     * because it is rolled back together with all operations that depend on it.
     */
    private static boolean hasSucceededWithin(Turn outer, Turn other) {
        Turn outermost = outer.outermostOperation();
        return outermost.adopted != null && outermost.adopted.contains(other);
    }

    /** Acquires a key for a nested operation. Returns null on success, or otherwise the event to wait for first. */
    @Nullable
    Wait tryAcquireKey(String key, Turn outer) {
        Turn holder = queue.holder(key);
        if (holder == null) {
            queue.acquire(key, outer.root);
            return null;
        }
        if (holder != outer.root) {
            return new Wait.OnKey(key);
        }
        Turn concurrent = outer.findConcurrentWithKey(key);
        return concurrent == null ? null : new Wait.OnTurn(concurrent);
    }

    /** Determines how the blocked operation can resolve the given wait. */
    WaitResolution resolveWait(Turn blocked, Wait wait) {
        return new WaitGraph(queue, blocked).search(wait);
    }

    /** Returns the path of a deadlock that prevents the operation from ever starting, or null if there is none. */
    @Nullable
    List<String> findDeadlock(Turn unstarted) {
        Stream<Wait> waits = unstarted.state == Turn.State.WAITING
                ? unstarted.prerequisites.stream().map(Wait.OnTurn::new)
                : Stream.ofNullable(unstarted.key).map(Wait.OnKey::new);
        for (Wait wait : waits.toList()) {
            if (resolveWait(unstarted, wait) instanceof WaitResolution.Deadlock deadlock) {
                return deadlock.path();
            }
        }
        return null;
    }

    void endUnstarted(Turn turn, Completion completion) {
        registry.drop(turn, completion);
        dependencyResolver.onFinished(turn, completion);
    }

    /**
     * Called when a failure has been reported to the caller. Skips the dependents that require the operation to
     * succeed.
     */
    void onFailure(Turn turn, Completion completion) {
        dependencyResolver.onFailure(turn, completion);
    }

    /**
     * Called when the caller has been notified but its transaction is still open. Releases the execution slot and the
     * id, but not the keys. Dependents proceed, because they may belong to the same transaction.
     */
    void awaitTransaction(Turn turn, Completion completion) {
        turn.awaitsTransaction = true;
        if (tryAdopt(turn, completion)) {
            return;
        }
        releaseSlot(turn);
        List<Turn> finishedTurns = new ArrayList<>(turn.adopted == null ? List.of() : turn.adopted);
        finishedTurns.add(turn);
        for (Turn finished : finishedTurns) {
            registry.unregister(finished, completion);
            dependencyResolver.onFinished(finished, completion);
        }
    }

    /**
     * Attaches a successful nested operation to its outermost operation. Returns false if the operation is not nested
     * or did not succeed. The nested operation may still be rolled back, so outside dependents must wait until the
     * outermost operation finishes.
     */
    private boolean tryAdopt(Turn turn, Completion completion) {
        if (turn.outer == null || !completion.isSuccess()) {
            return false;
        }
        if (registry.find(turn.id) == turn) {
            turn.outermostOperation().adopt(turn);
            turn.waits = Turn.addTo(null, new Wait.OnTurn(turn.outermostOperation()));
        }
        return true;
    }

    /** Finishes an operation and releases its execution slot. */
    void finish(Turn turn, Completion completion) {
        if (turn.state == Turn.State.FINISHED) {
            return;
        }
        turn.leave();
        if (tryAdopt(turn, completion)) {
            return;
        }
        if (turn.outer != null && turn.outermostOperation().adopted != null) {
            // Success was reported to the caller, but its transaction was then rolled back.
            turn.outermostOperation().adopted.remove(turn);
        }
        end(turn, completion);
        if (turn.adopted != null) {
            turn.adopted.forEach(nested -> end(nested, completion.isSuccess() ? completion : completion.asFailure()));
            turn.adopted = null;
        }
    }

    /** Frees the id of a successful nested operation that has been rolled back. */
    void onRolledBack(Turn nested, Completion completion) {
        Turn outermost = nested.outermostOperation();
        if (outermost.adopted != null && outermost.adopted.remove(nested)) {
            end(nested, completion);
            registry.retainOutcome(nested, completion);
        }
    }

    private void end(Turn turn, Completion completion) {
        turn.state = Turn.State.FINISHED;
        registry.unregister(turn, completion);
        if (turn.root == turn) {
            releaseSlot(turn);
            releaseKeys(turn);
        } else if (turn.acquiredKey && turn.key != null) {
            queue.release(turn.key, turn.root);
        }
        dependencyResolver.onFinished(turn, completion);
    }

    void releaseSlot(Turn turn) {
        if (turn.hasSlot) {
            turn.hasSlot = false;
            occupiedSlots--;
            occupiedNonCriticalSlots -= turn.hasCriticalSlot ? 0 : 1;
        }
    }

    void releaseKeys(Turn turn) {
        List.copyOf(turn.keys).forEach(key -> queue.release(key, turn));
    }

    /** Whether some queued operations can never start while the given operations keep their execution slots. */
    boolean isQueueBlockedBy(List<Turn> stuckOperations) {
        long held = stuckOperations.stream().filter(turn -> turn.hasSlot).count();
        long heldNonCritical = stuckOperations.stream()
                .filter(turn -> turn.hasSlot && !turn.hasCriticalSlot)
                .count();
        int critical = queue.size(Priority.CRITICAL);
        boolean allSlotsHeld = held >= rules.concurrency();
        return allSlotsHeld && critical > 0
                || (allSlotsHeld || heldNonCritical >= rules.nonCriticalSlots()) && registry.queuedCount > critical;
    }

    int occupiedSlots() {
        return occupiedSlots;
    }
}
