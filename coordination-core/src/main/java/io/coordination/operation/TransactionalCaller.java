package io.coordination.operation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A calling thread that runs operations ({@link Turn}s) inside its transactions. The keys of these operations remain
 * held until the transactions have completed. Later operations on the same thread share these keys, and operations on
 * other threads wait for them. Guarded by the executor's lock.
 */
final class TransactionalCaller {

    int openOperations;

    /** The operation that the thread most recently waited for, or inside which it most recently waited. */
    @Nullable
    Turn awaitedOperation;

    private final Set<Turn> runningOperations = new HashSet<>();

    /** For each key, the number of operations whose body has returned and that still hold the key. */
    private final Map<String, Integer> heldKeyCounts = new HashMap<>();

    void enter(Turn turn) {
        openOperations++;
        runningOperations.add(turn);
    }

    /** Records that the body has returned and the operation is waiting for its transaction to complete. */
    void markAwaitingTransaction(Turn turn) {
        String key = turn.operation.key();
        if (runningOperations.remove(turn) && key != null) {
            heldKeyCounts.merge(key, 1, Integer::sum);
        }
    }

    /** Records that the operation or its transaction has ended. */
    void leave(Turn turn) {
        String key = turn.operation.key();
        openOperations--;
        if (!runningOperations.remove(turn) && key != null) {
            heldKeyCounts.computeIfPresent(key, (sameKey, count) -> count == 1 ? null : count - 1);
        }
    }

    boolean isHoldingKey(String key) {
        return heldKeyCounts.containsKey(key);
    }

    /**
     * Whether the body of an operation with the given key is running outside the thread's current top-level operation.
     */
    boolean isRunning(String key, @Nullable Turn enclosing) {
        return runningOperations.stream()
                .anyMatch(
                        turn -> key.equals(turn.operation.key()) && (enclosing == null || turn.root != enclosing.root));
    }
}
