package io.coordination.benchmarks.operation;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/** Runs bodies one at a time on a dedicated thread. Any thread may submit. */
interface WorkerQueue extends AutoCloseable {

    /** The timeout for a body, for implementations that support one. Equal to the default of the operation executor. */
    Duration TIMEOUT = Duration.ofSeconds(30);

    Future<?> submit(Supplier<?> body);

    @Override
    void close();
}
