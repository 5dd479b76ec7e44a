package io.coordination.benchmarks.operation;

import dev.failsafe.Bulkhead;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import dev.failsafe.Timeout;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/** A Failsafe bulkhead with one permit around a Failsafe timeout, running on a single thread. */
final class FailsafePool implements WorkerQueue {

    private final ExecutorService threads = Executors.newFixedThreadPool(1);
    private final FailsafeExecutor<Object> failsafe = Failsafe.with(
                    Bulkhead.builder(1).withMaxWaitTime(Duration.ofMinutes(5)).build(), Timeout.of(TIMEOUT))
            .with(threads);

    @Override
    public Future<?> submit(Supplier<?> body) {
        return failsafe.getAsync(body::get);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
