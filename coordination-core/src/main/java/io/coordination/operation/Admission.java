package io.coordination.operation;

import java.util.List;

/** The result of submitting one or more operations to the executor. */
sealed interface Admission {

    /** The operations were queued, or the nested operation was started or skipped. */
    record Accepted() implements Admission {}

    /** No operation was submitted, because the new operation has the same id as {@code other} and shares its result. */
    record Joined(OperationHandle<?> other) implements Admission {}

    /**
     * A nested operation cannot start until the given blocker, a key or another operation, is released or has finished.
     */
    record Blocked(Blocker blocker) implements Admission {}

    /**
     * The submission was refused and nothing changed.
     *
     * @param task the scheduling state of the refused operation
     * @param path the ids along a cycle or, for an unknown dependency, the ids of the operation and of that dependency
     */
    record Refused(OperationTask task, OperationRejectedException.Reason reason, List<String> path)
            implements Admission {}
}
