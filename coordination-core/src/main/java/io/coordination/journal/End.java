package io.coordination.journal;

import java.util.Set;

/**
 * The end of a step. Each step has at most one, and the first one that is committed stays. The end of the root is the verdict on the attempt.
 *
 * @param isSuccess false if the step was aborted, so that it can no longer succeed
 * @param result JSON; empty if there is none, or nothing needs it
 * @param excluded in a verdict of success, the ids of the steps that must be undone nevertheless
 */
public record End(String stepId, boolean isSuccess, String result, Set<String> excluded) {

    static End success(String stepId, String result) {
        return new End(stepId, true, result, Set.of());
    }

    static End abort(String stepId, String result) {
        return new End(stepId, false, result, Set.of());
    }

    /** Whether this verdict lets a step stand. */
    boolean keeps(String step) {
        return isSuccess && !excluded.contains(step);
    }
}
