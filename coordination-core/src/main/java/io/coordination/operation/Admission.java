package io.coordination.operation;

import java.util.List;

/** The answer to a submission. */
sealed interface Admission {

    /** The operations are queued, or the nested one has begun or was skipped. */
    record Entered() implements Admission {}

    /** No operation is submitted, as an operation with the id of {@code other} joins that one. */
    record Joined(OperationHandle<?> other) implements Admission {}

    /** A nested operation cannot begin before this wait has ended. */
    record Blocked(Wait by) implements Admission {}

    /** Nothing has changed. The path has the ids along a cycle, or the two ids of an unknown dependency. */
    record Refused(Turn turn, OperationRejectedException.Reason reason, List<String> path) implements Admission {}
}
