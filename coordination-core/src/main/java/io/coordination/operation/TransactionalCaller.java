package io.coordination.operation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A calling thread that runs operations inside its transactions. The keys of these operations remain
 * held until the transactions have completed. Later operations on the same thread share these keys, and operations on
 * other threads wait for them. Guarded by the executor's lock.
 */
final class TransactionalCaller {

    int openOperations;

    /** The operation that the thread most recently waited for, or inside which it most recently waited. */
    @Nullable
    OperationTask awaitedOperation;

    private final Set<OperationTask> runningOperations = new HashSet<>();

    /** For each key, the number of operations whose body has returned and that still hold the key. */
    private final Map<String, Integer> heldKeyCounts = new HashMap<>();

    void enter(OperationTask task) {
        openOperations++;
        runningOperations.add(task);
    }

    /** Records that the body has returned and the operation is waiting for its transaction to complete. */
    void markAwaitingTransaction(OperationTask task) {
        String key = task.operation.key();
        if (runningOperations.remove(task) && key != null) {
            heldKeyCounts.merge(key, 1, Integer::sum);
        }
    }

    /** Records that the operation or its transaction has ended. */
    void leave(OperationTask task) {
        String key = task.operation.key();
        openOperations--;
        if (!runningOperations.remove(task) && key != null) {
            heldKeyCounts.computeIfPresent(key, (sameKey, count) -> count == 1 ? null : count - 1);
        }
    }

    boolean isHoldingKey(String key) {
        return heldKeyCounts.containsKey(key);
    }

    /**
     * Whether the body of an operation with the given key is running outside the thread's current top-level operation.
     */
    boolean isRunning(String key, @Nullable OperationTask enclosing) {
        return runningOperations.stream()
                .anyMatch(
                        task -> key.equals(task.operation.key()) && (enclosing == null || task.root != enclosing.root));
    }
}
