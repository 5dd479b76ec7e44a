package io.coordination.operation;

import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.time.Alarm;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One operation in the state machines: its place in the queue, what it waits for, what it holds. Read and
 * written under the lock of the executor.
 */
class Turn {

    enum State {
        WAITING,
        /** Waits for a slot, or for its key. */
        QUEUED,
        /** Has a slot, or runs in the turn of another operation. */
        TAKEN,
        OVER
    }

    record Edge(Turn waiting, boolean needsSuccess) {}

    final Operation<?> operation;
    final OperationOptions options;
    final String id;
    /** The key to take; null if it needs none, or if the thread of its caller has it. */
    final @Nullable String key;
    /** Only the thread that submitted it can run it. */
    final boolean boundToThread;

    final Surrounding surrounding;
    final long submittedAt;
    final long expiresAt;

    /** Its own priority, or that of a more urgent operation that depends on it. */
    Priority priority;

    /** Whether others can know the id, and so depend on it later. */
    volatile boolean isIdKnown;

    State state = State.WAITING;
    long sequence;
    int missing;
    /** Operations that have to end first, ended ones included. */
    List<Turn> prerequisites = List.of();
    /** Operations that wait for this one. */
    List<Edge> dependents = List.of();

    int deadDependents;
    /** Its caller was told that it failed: dependents that need its success do not wait for its end. */
    boolean failed;

    /** Null until its turn comes. */
    @Nullable
    Run run;
    /** The first step of its thread when the turn has come; null once that has begun. */
    @Nullable
    Step next;
    /** Null until it is over. */
    @Nullable
    OperationReport report;

    /** The turn in whose slot this one runs: itself, unless it is nested or was lent a turn. */
    Turn root = this;
    /** The operation in which it is nested; null if it has its own turn, or was lent one. */
    @Nullable
    Turn outer;
    /** The operation that has lent it its turn, and waits for it; null if none has. */
    @Nullable
    Turn lender;

    List<Turn> nested = List.of();
    /** A rollback of the outer operation has started it: the cancellation of the outer body does not concern it. */
    boolean isForRollback;

    /** Its body undoes an operation of another process. */
    boolean isRollback;
    /** The waits that block its thread. */
    List<Wait> waits = List.of();

    /** The thread in whose transaction it takes part; null if in none. */
    @Nullable
    Caller caller;
    /** Its body has left, and that transaction has not ended. */
    boolean awaitsTransaction;

    /** Whether its root got the key because of it. */
    boolean tookKey;

    boolean hasSlot;
    boolean slotOfCritical;
    /** For a root: the keys that it holds. */
    List<String> keys = List.of();
    /** For a root: the others that run in its turn and have a key. */
    private List<Turn> keyed = List.of();
    /** Nested operations that succeeded, and have an id on which others may depend. */
    @Nullable
    Set<Turn> adopted;

    Turn(
            Operation<?> operation,
            String id,
            @Nullable String key,
            OperationOptions options,
            boolean boundToThread,
            Surrounding surrounding,
            long now) {
        this.operation = operation;
        this.id = id;
        this.key = key;
        this.options = options;
        this.boundToThread = boundToThread;
        this.surrounding = surrounding;
        this.submittedAt = now;
        this.expiresAt = Math.min(Alarm.after(now, options.queueTimeout()), Alarm.after(now, options.deadline()));
        this.priority = options.priority();
        this.isIdKnown = operation.id() != null;
    }

    boolean hasNotBegun() {
        return state == State.WAITING || state == State.QUEUED;
    }

    /** Whether it takes the place of an operation with the same id that has not begun. */
    boolean replaces() {
        return options.whenDuplicate() == WhenDuplicate.REPLACE;
    }

    Run begun() {
        return Objects.requireNonNull(run);
    }

    /** The outermost operation in which it is nested: with that one it succeeds or is undone. */
    Turn top() {
        Turn turn = this;
        while (turn.outer != null) {
            turn = turn.outer;
        }
        return turn;
    }

    /** Whether it is a part of undoing something, at whatever depth. */
    boolean isWithinRollback() {
        return isForRollback || outer != null && outer.isWithinRollback();
    }

    boolean hasNested(Predicate<Turn> wanted) {
        for (int i = 0; i < nested.size(); i++) {
            if (wanted.test(nested.get(i))) {
                return true;
            }
        }
        return false;
    }

    void waitFor(Turn other, boolean needsSuccess) {
        prerequisites = with(prerequisites, other);
        other.dependents = with(other.dependents, new Edge(this, needsSuccess));
        missing++;
    }

    List<Edge> takeDependents() {
        List<Edge> taken = dependents;
        dependents = List.of();
        return taken;
    }

    /** No longer waits for its dependencies. Dead edges stay until they are half of a list, so that removing one is cheap. */
    void waitForNothing() {
        for (Turn other : prerequisites) {
            List<Edge> edges = other.dependents;
            if (!edges.isEmpty() && ++other.deadDependents > edges.size() / 2) {
                edges.removeIf(edge -> edge.waiting().state == State.OVER);
                other.deadDependents = 0;
            }
        }
        prerequisites = List.of();
    }

    void blockedBy(Wait wait) {
        waits = with(waits, wait);
    }

    void unblocked(Wait wait) {
        waits = without(waits, wait);
    }

    /** Begins to run in the turn of another operation, or in its own. */
    void enter(Turn other) {
        root = other;
        if (key != null && other != this) {
            other.keyed = with(other.keyed, this);
        }
    }

    void leave() {
        root.keyed = without(root.keyed, this);
    }

    /**
     * An operation that runs with the key in the same turn, and does not wait for this one; null if there is none. The
     * turn has the key for all operations that run in it, but two of one key never run at the same time.
     */
    @Nullable
    Turn besideWith(String wanted) {
        for (Turn other : root.keyed) {
            if (wanted.equals(other.key) && !isWithin(other)) {
                return other;
            }
        }
        return null;
    }

    /** Whether it only waits for a transaction of the thread that is blocked: operations that run there have its key. */
    boolean isInHandsOf(Turn blocked) {
        return awaitsTransaction && caller != null && caller.awaits == blocked;
    }

    /** Whether it runs within that operation, or in the turn that that one has lent: at whatever depth. */
    private boolean isWithin(Turn other) {
        Turn at = this;
        while (at != null && at != other) {
            at = at.outer != null ? at.outer : at.lender;
        }
        return at != null;
    }

    void adopt(Turn success) {
        if (adopted == null) {
            adopted = new LinkedHashSet<>();
        }
        adopted.add(success);
    }

    /** The list with one more element; a new list if there was none, as most operations have none. */
    static <E> List<E> with(@Nullable List<E> list, E added) {
        List<E> some = list == null || list.isEmpty() ? new ArrayList<>(2) : list;
        some.add(added);
        return some;
    }

    static <E> List<E> without(List<E> list, E removed) {
        if (!list.isEmpty()) {
            list.remove(removed);
        }
        return list;
    }

    @Override
    public String toString() {
        return operation.name() + " (" + id + ")";
    }
}
