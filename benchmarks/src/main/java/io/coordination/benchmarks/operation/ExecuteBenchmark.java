package io.coordination.benchmarks.operation;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadConfig;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Measures waiting for the execution slot and then running a task on the calling thread. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ExecuteBenchmark {

    /** On two cores, 64 threads may wait a long time, and the benchmark must not fail with a timeout. */
    private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(5);

    private static final int CAPACITY = 1024;

    private final Body body = Body.NOTHING;
    private final Semaphore semaphore = new Semaphore(1, true);
    private final OperationQueue metered = OperationQueue.withMeters(CAPACITY);
    private final OperationQueue unmetered = OperationQueue.withoutMeters(CAPACITY);
    private final Bulkhead bulkhead = Bulkhead.of(
            "benchmark",
            BulkheadConfig.custom()
                    .maxConcurrentCalls(1)
                    .maxWaitDuration(WAIT_TIMEOUT)
                    .fairCallHandlingStrategyEnabled(true)
                    .build());
    private final FailsafeExecutor<Object> failsafe = Failsafe.with(
            dev.failsafe.Bulkhead.builder(1).withMaxWaitTime(WAIT_TIMEOUT).build());

    @TearDown
    public void close() {
        metered.close();
        unmetered.close();
    }

    @Benchmark
    public Object fairSemaphore() throws InterruptedException {
        semaphore.acquire();
        try {
            return body.get();
        } finally {
            semaphore.release();
        }
    }

    @Benchmark
    public Object operations() throws InterruptedException {
        return metered.execute(body);
    }

    @Benchmark
    public Object operationsWithoutMeters() throws InterruptedException {
        return unmetered.execute(body);
    }

    @Benchmark
    public Object resilience4j() {
        return bulkhead.executeSupplier(body);
    }

    @Benchmark
    public Object failsafe() {
        return failsafe.get(body::get);
    }
}
