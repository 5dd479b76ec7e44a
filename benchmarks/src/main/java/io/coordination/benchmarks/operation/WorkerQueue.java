package io.coordination.benchmarks.operation;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/** Runs tasks one at a time on a dedicated thread. Any thread may submit a task. */
interface WorkerQueue extends AutoCloseable {

    /**
     * The timeout for a task, for implementations that support timeouts. Equal to the default of the operation
     * executor.
     */
    Duration TIMEOUT = Duration.ofSeconds(30);

    Future<?> submit(Supplier<?> body);

    @Override
    void close();
}
