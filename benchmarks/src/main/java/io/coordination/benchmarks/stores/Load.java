package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.Latencies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A set of threads that each repeat a call without pausing. */
public final class Load {

    public interface Call {
        void run() throws Exception;
    }

    private final List<Call> calls;

    /** @param callFactory creates the call for a zero-based thread number */
    public Load(int threads, IntFunction<Call> callFactory) {
        this.calls = IntStream.range(0, threads).mapToObj(callFactory).toList();
    }

    /**
     * Runs the load for the given duration. Each thread makes at least one call, and the trial lasts until the last
     * call has returned.
     */
    public Trial run(Duration duration) throws InterruptedException {
        Run run = new Run(calls.size(), duration);
        List<Latencies> latencies = new ArrayList<>();
        for (Call call : calls) {
            Latencies threadLatencies = new Latencies();
            latencies.add(threadLatencies);
            Thread thread = new Thread(() -> run.repeat(call, threadLatencies), "load");
            thread.setDaemon(true);
            thread.start();
        }
        run.finished.await();
        double seconds = (System.nanoTime() - run.start) / 1e9;
        long failureCount = run.failureCount.get();
        return new Trial(
                latencies.stream().mapToLong(Latencies::count).sum() - failureCount,
                failureCount,
                seconds,
                Latencies.quantileMicros(latencies, 0.5) / 1_000,
                Latencies.quantileMicros(latencies, 0.99) / 1_000);
    }

    /** The state that the threads of one trial share. */
    private static final class Run {

        private final long durationNanos;
        private final Phaser ready;
        private final CountDownLatch finished;
        private final AtomicLong failureCount = new AtomicLong();
        private volatile long start;

        Run(int threads, Duration duration) {
            this.durationNanos = duration.toNanos();
            this.finished = new CountDownLatch(threads);
            // The clock starts when all threads exist, because creating thousands of them is slow
            this.ready = new Phaser(threads) {
                @Override
                protected boolean onAdvance(int phase, int parties) {
                    start = System.nanoTime();
                    return true;
                }
            };
        }

        void repeat(Call call, Latencies latencies) {
            try {
                ready.arriveAndAwaitAdvance();
                long now = System.nanoTime();
                do {
                    long before = now;
                    runCountingFailures(call);
                    now = System.nanoTime();
                    latencies.add(now - before);
                } while (now - start < durationNanos);
            } finally {
                finished.countDown();
            }
        }

        private void runCountingFailures(Call call) {
            try {
                call.run();
            } catch (Exception e) {
                if (failureCount.incrementAndGet() == 1) {
                    System.err.println("A call failed. Further failures of this trial are only counted: " + e);
                }
            }
        }
    }
}
