package io.coordination.operation;

import io.coordination.lock.internal.LeaseOwner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An operation in an {@link OperationWalk}. It adds the simulated execution and the externally observed state to the
 * scheduling state in {@link OperationTask}.
 */
final class WalkOperation extends OperationTask {

    /** One of the actions that a body performs in sequence. */
    sealed interface Action {

        record Work(long nanos) implements Action {}

        /** @param isAwaited whether the body waits for the nested operation to finish before continuing */
        record Nest(WalkOperation operation, boolean isAwaited) implements Action {}

        record AwaitSelf() implements Action {}

        record Await(WalkOperation operation) implements Action {}

        /** Writes the operation's success record to a journal, which takes some time. */
        record Commit(long nanos) implements Action {}

        record End(boolean succeeds) implements Action {}

        /** Blocks until the walk stops injecting faults. */
        record Hang() implements Action {}
    }

    private final LeaseOwner ownThread = new LeaseOwner();

    final boolean respondsToStop;
    final Priority requestedPriority;

    List<List<Action>> attempts = List.of();
    /** The operations that its dependencies referred to when it was accepted. */
    final Map<Dependency, WalkOperation> prerequisites = new HashMap<>();

    boolean isBodyRunning;
    boolean isRollingBack;
    boolean isCommitting;
    /** Whether it ran nested in another operation, succeeded, and was rolled back with that operation. */
    boolean isUndone;

    boolean isAwaitingNested;
    boolean isStopped;
    boolean slotReleased;
    boolean keysReleased;
    /** Whether it runs in an execution slot that was lent to it. */
    boolean isInLentSlot;

    /** A step that a mutated state machine has started on its own. */
    @Nullable
    Step earlyStep;

    /**
     * The operations that participate in the transaction in which its body runs, starting with the first one called in
     * it. Null if there is no transaction or it has completed.
     */
    @Nullable
    List<WalkOperation> transaction;

    /** Like {@link #transaction}, but retained after the transaction has completed. */
    @Nullable
    List<WalkOperation> joinedTransaction;

    /** Whether its body has returned and it is waiting for the transaction. */
    boolean isAwaitingTransactionEnd;
    /** Whether its transaction was rolled back, or an enclosing operation has since failed. */
    boolean isSuccessInvalidated;

    @Nullable
    Runnable afterEnd;

    int notificationCount;
    int settledCount;

    @Nullable
    OperationOutcome outcome;
    /** Incremented on each event of the body, which invalidates previously scheduled events. */
    int epoch;

    int actionIndex;
    int attempt;
    /** The operation that its body is waiting for. */
    @Nullable
    WalkOperation awaitedOperation;

    @Nullable
    WalkOperation stepAwaitingKey;

    @Nullable
    OperationWait currentWait;

    @Nullable
    WalkOperation currentNested;

    @Nullable
    WalkOperation lentTo;
    /**
     * The successful operations nested in it, directly or through other successful operations, in order of completion.
     */
    final List<WalkOperation> nestedToRollBack = new ArrayList<>();

    WalkOperation(
            String id,
            @Nullable String key,
            List<Dependency> dependencies,
            OperationOptions options,
            boolean hasRollback,
            boolean respondsToStop,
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
        this.respondsToStop = respondsToStop;
        this.requestedPriority = options.priority();
    }

    private static Operation<?> operation(
            String id, @Nullable String key, List<Dependency> dependencies, boolean hasRollback) {
        Operation<String> operation =
                Operation.of("walk", context -> "result").withId(id).dependsOn(dependencies);
        operation = key == null ? operation : operation.withKey(key);
        return hasRollback ? operation.withRollback(context -> {}) : operation;
    }

    /** The operations of a transaction share its thread. Any other has one of its own. */
    LeaseOwner thread() {
        return transactionThread == null ? ownThread : transactionThread;
    }

    void endWait() {
        if (currentWait != null) {
            currentWait.close();
        }
    }

    boolean hasSucceeded() {
        return outcome == OperationOutcome.SUCCEEDED;
    }

    WalkOperation outermost() {
        return (WalkOperation) outermostOperation();
    }
}
