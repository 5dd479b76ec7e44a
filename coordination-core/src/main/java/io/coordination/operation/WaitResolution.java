package io.coordination.operation;

import java.util.List;

/** The ways to resolve a wait by an operation that occupies an execution slot. */
sealed interface WaitResolution {

    /** Lend the execution slot to the given queued operation. */
    record Lend(OperationTask task) implements WaitResolution {}

    record Await() implements WaitResolution {}

    /** Fail, because the thread would wait for itself. */
    record Deadlock(List<String> path) implements WaitResolution {}
}
