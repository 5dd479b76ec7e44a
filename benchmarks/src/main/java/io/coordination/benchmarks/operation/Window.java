package io.coordination.benchmarks.operation;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;

/** The tasks that one thread has submitted but not yet awaited. */
@State(Scope.Thread)
public class Window {

    private final Queue<Future<?>> pending = new ArrayDeque<>();
    private int size = 1;

    /** Divides the window among the threads, so that the total in flight does not depend on the thread count. */
    @Setup
    public void computeSize(BenchmarkParams params) {
        size = Math.max(1, SubmitBenchmark.IN_FLIGHT / params.getThreads());
    }

    /**
     * Submits a new task and awaits the oldest pending task. The first call of an iteration fills the window, so that
     * each counted call corresponds to one completed task.
     */
    void advance(WorkerQueue queue, Body body) throws InterruptedException, ExecutionException {
        while (pending.size() < size) {
            pending.add(queue.submit(body));
        }
        pending.remove().get();
    }

    /** Awaits the pending tasks, which would otherwise spill over into the next iteration and be counted there. */
    @TearDown(Level.Iteration)
    public void awaitAll() throws InterruptedException, ExecutionException {
        while (!pending.isEmpty()) {
            pending.remove().get();
        }
    }
}
