package io.coordination.operation;

import java.util.Map;

/**
 * The number of operations in each state.
 *
 * @param queued the operations waiting for an execution slot, by effective priority
 * @param waiting the operations waiting for their dependencies
 * @param running the operations that occupy an execution slot, excluding abandoned and nested ones
 * @param abandoned the operations whose body has not returned after cancellation
 * @param blocked whether operations are queued while abandoned ones occupy all slots, or all slots for non-critical
 *     operations
 * @param remaining the remaining queue capacity, including the capacity reserved for critical operations
 * @param remembered the retained ids of finished operations, on which others may still depend
 */
public record OperationCounts(
        Map<Priority, Integer> queued,
        int waiting,
        int running,
        int abandoned,
        boolean blocked,
        int remaining,
        int remembered) {

    public OperationCounts {
        queued = Map.copyOf(queued);
    }
}
