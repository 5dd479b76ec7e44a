package io.coordination.journal;

import java.util.Set;

/**
 * The end record of a step. Each step has at most one, and the first to be committed wins. The end of the root is the
 * verdict on the attempt.
 *
 * @param isSuccess false if the step was aborted and can no longer succeed
 * @param result the result as JSON; empty if there is none or it is not needed
 * @param excluded for a success verdict, the ids of the steps that must still be undone
 */
public record End(String stepId, boolean isSuccess, String result, Set<String> excluded) {

    static End success(String stepId, String result) {
        return new End(stepId, true, result, Set.of());
    }

    static End abort(String stepId, String result) {
        return new End(stepId, false, result, Set.of());
    }

    /** Whether this verdict keeps the given step. */
    boolean keeps(String step) {
        return isSuccess && !excluded.contains(step);
    }
}
