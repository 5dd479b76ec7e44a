package io.coordination.benchmarks.operation;

import io.coordination.operation.Priority;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/** A queue that orders tasks by priority, and by submission order within a priority. */
interface PrioritizedQueue extends WorkerQueue {

    Future<?> submit(Priority priority, Supplier<?> body);

    @Override
    default Future<?> submit(Supplier<?> body) {
        return submit(Priority.MEDIUM, body);
    }
}
