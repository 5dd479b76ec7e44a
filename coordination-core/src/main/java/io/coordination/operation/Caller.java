package io.coordination.operation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A thread whose transactions operations participate in. Their keys remain held until the transactions have completed.
 * Later operations on the same thread share these keys, and operations on other threads wait for them. Guarded by the
 * executor's lock.
 */
final class Caller {

    int open;

    /** The operation that the thread most recently waited for or waited within. */
    @Nullable
    Turn awaits;

    private final Set<Turn> inside = new HashSet<>();

    /** For each key, the number of operations whose body has returned and that still hold the key. */
    private final Map<String, Integer> keys = new HashMap<>();

    void enters(Turn turn) {
        open++;
        inside.add(turn);
    }

    /** Records that the body has returned and the operation is waiting for its transaction to complete. */
    void awaits(Turn turn) {
        String key = turn.operation.key();
        if (inside.remove(turn) && key != null) {
            keys.merge(key, 1, Integer::sum);
        }
    }

    /** Records that the operation or its transaction has ended. */
    void leaves(Turn turn) {
        String key = turn.operation.key();
        open--;
        if (!inside.remove(turn) && key != null) {
            keys.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1);
        }
    }

    boolean has(String key) {
        return keys.containsKey(key);
    }

    /** Whether the body of an operation with the given key is running outside the thread's current turn. */
    boolean isAtWork(String key, @Nullable Turn within) {
        return inside.stream()
                .anyMatch(turn -> key.equals(turn.operation.key()) && (within == null || turn.root != within.root));
    }
}
