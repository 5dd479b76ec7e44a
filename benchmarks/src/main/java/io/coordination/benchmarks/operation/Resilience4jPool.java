package io.coordination.benchmarks.operation;

import io.github.resilience4j.bulkhead.ThreadPoolBulkhead;
import io.github.resilience4j.bulkhead.ThreadPoolBulkheadConfig;
import io.github.resilience4j.timelimiter.TimeLimiter;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Supplier;

/** A single-threaded Resilience4j bulkhead with a time limiter. */
final class Resilience4jPool implements WorkerQueue {

    private final ThreadPoolBulkhead bulkhead;
    private final TimeLimiter limiter = TimeLimiter.of(TIMEOUT);
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);

    Resilience4jPool(int capacity) {
        bulkhead = ThreadPoolBulkhead.of(
                "benchmark",
                ThreadPoolBulkheadConfig.custom()
                        .coreThreadPoolSize(1)
                        .maxThreadPoolSize(1)
                        .queueCapacity(capacity)
                        .build());
        // Otherwise, the timeouts of all tasks that finished in the last 30 s would fill the heap
        timer.setRemoveOnCancelPolicy(true);
    }

    @Override
    public Future<?> submit(Supplier<?> body) {
        return limiter.executeCompletionStage(timer, () -> bulkhead.executeSupplier(body))
                .toCompletableFuture();
    }

    @Override
    public void close() {
        try {
            bulkhead.close();
        } catch (Exception e) {
            throw new IllegalStateException("Failed to close the bulkhead.", e);
        } finally {
            timer.shutdownNow();
        }
    }
}
