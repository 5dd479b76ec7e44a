package io.coordination.benchmarks.operation;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Measures submitting tasks that run one at a time on another thread, and awaiting their results. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SubmitBenchmark {

    /**
     * The number of tasks submitted but not yet awaited, across all threads. This is below the capacity of every queue.
     */
    static final int IN_FLIGHT = 64;

    private static final int CAPACITY = 1024;

    @Param("NOTHING")
    public Body body = Body.NOTHING;

    private final WorkerQueue pool = new PriorityPool(CAPACITY);
    private final WorkerQueue metered = OperationQueue.withMeters(CAPACITY);
    private final WorkerQueue unmetered = OperationQueue.withoutMeters(CAPACITY);
    private final WorkerQueue bulkhead = new Resilience4jPool(CAPACITY);
    private final WorkerQueue failsafe = new FailsafePool();

    /**
     * Drains and closes the queues. One thread runs this while other threads may still be awaiting their tasks. Tasks
     * run in order, so those tasks finish before the final task submitted here.
     */
    @TearDown
    public void close() throws InterruptedException, ExecutionException {
        for (WorkerQueue queue : List.of(pool, metered, unmetered, bulkhead, failsafe)) {
            queue.submit(Body.NOTHING).get();
            queue.close();
        }
    }

    @Benchmark
    public void priorityPool(Window window) throws InterruptedException, ExecutionException {
        window.advance(pool, body);
    }

    @Benchmark
    public void operations(Window window) throws InterruptedException, ExecutionException {
        window.advance(metered, body);
    }

    @Benchmark
    public void operationsWithoutMeters(Window window) throws InterruptedException, ExecutionException {
        window.advance(unmetered, body);
    }

    @Benchmark
    public void resilience4j(Window window) throws InterruptedException, ExecutionException {
        window.advance(bulkhead, body);
    }

    @Benchmark
    public void failsafe(Window window) throws InterruptedException, ExecutionException {
        window.advance(failsafe, body);
    }
}
