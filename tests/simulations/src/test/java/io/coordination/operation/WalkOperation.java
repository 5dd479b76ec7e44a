package io.coordination.operation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An operation of a walk: its turn, its run, and what an observer knows of both without asking them. */
final class WalkOperation extends Turn {

    /** What a body does, one after the other. */
    sealed interface Deed {

        record Work(long nanos) implements Deed {}

        /** @param isAwaited whether the body goes on only when that one is over */
        record Nest(WalkOperation operation, boolean isAwaited) implements Deed {}

        record AwaitItself() implements Deed {}

        record Await(WalkOperation operation) implements Deed {}

        /** Writes the success to a journal, which takes some time. */
        record Commit(long nanos) implements Deed {}

        record End(boolean succeeds) implements Deed {}

        /** Stays inside until the walk is healed. */
        record Hang() implements Deed {}
    }

    final boolean heedsStops;
    final Priority given;

    List<List<Deed>> attempts = List.of();
    /** The operations that its dependencies meant when it was taken. */
    final Map<Dependency, WalkOperation> comesAfter = new HashMap<>();

    boolean inside;
    boolean undoing;
    boolean isCommitting;
    /** Ran within another one, succeeded, and was undone with it. */
    boolean undone;

    boolean awaitsNested;
    boolean stopped;
    boolean slotReleased;
    boolean keysReleased;
    /** Runs in a turn that was lent to it. */
    boolean lent;

    /** A step that a weakened machine has taken by itself. */
    @Nullable
    Step early;

    /** Those that take part in the transaction in which its body runs, the one that was called in it first; null if there is none, or none any more. */
    @Nullable
    List<WalkOperation> transaction;

    /** As {@link #transaction}, also after its end. */
    @Nullable
    List<WalkOperation> tookPartIn;

    /** Has left its body, and waits for the transaction. */
    boolean left;
    /** Its transaction was rolled back, or what ran around it has failed since. */
    boolean lost;

    @Nullable
    Runnable afterEnd;

    int told;
    int settled;

    @Nullable
    OperationOutcome outcome;
    /** Grows with each thing that happens to the body, so that what was planned before is void. */
    int epoch;

    int deed;
    int attempt;
    /** What its body waits for. */
    @Nullable
    WalkOperation awaits;

    @Nullable
    String wantsKey;

    @Nullable
    WalkOperation nestedNow;

    @Nullable
    WalkOperation lentTo;
    /** Those that succeeded within it, or within what succeeded within it; the last one last. */
    final List<WalkOperation> toUndo = new ArrayList<>();

    WalkOperation(
            String id,
            @Nullable String key,
            List<Dependency> dependencies,
            OperationOptions options,
            boolean hasRollback,
            boolean heedsStops,
            boolean boundToThread,
            long now) {
        super(
                operation(id, key, dependencies, hasRollback),
                id,
                key,
                options,
                boundToThread,
                OperationSurroundings.Surrounding.NONE,
                now);
        this.heedsStops = heedsStops;
        this.given = options.priority();
    }

    private static Operation<?> operation(
            String id, @Nullable String key, List<Dependency> dependencies, boolean hasRollback) {
        Operation<String> operation =
                Operation.of("walk", context -> "result").withId(id).dependsOn(dependencies);
        operation = key == null ? operation : operation.withKey(key);
        return hasRollback ? operation.withRollback(context -> {}) : operation;
    }

    /** The same for a caller whose transaction has the key. */
    WalkOperation withoutKey() {
        WalkOperation copy = new WalkOperation(
                id,
                null,
                operation.dependencies(),
                options,
                operation.rollback() != null,
                heedsStops,
                boundToThread,
                submittedAt);
        copy.attempts = attempts;
        return copy;
    }

    boolean hasSucceeded() {
        return outcome == OperationOutcome.SUCCEEDED;
    }

    WalkOperation outermost() {
        return (WalkOperation) top();
    }
}
