package io.coordination.benchmarks.peers;

import io.coordination.benchmarks.peers.Locks.Client;
import io.coordination.benchmarks.report.Latencies;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Two clients on different instances that hand a lock back and forth. Each is already waiting for the lock when the
 * other releases it.
 */
final class HandOver {

    /** Long enough for the waiter to start waiting and for all other activity to settle. */
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final List<? extends Client> clients;
    private final int handOverCount;
    private final Latencies latencies = new Latencies();
    private final List<Semaphore> acquireSignals = List.of(new Semaphore(0), new Semaphore(0));
    private volatile long releaseCalledAt;

    HandOver(List<? extends Client> clients, int handOverCount) {
        this.clients = clients;
        this.handOverCount = handOverCount;
    }

    /** Measures the time from one client's release call until the other client's acquire call returns. */
    Latencies run() throws Exception {
        ExecutorService executor = Executors.newFixedThreadPool(2);
        try {
            Future<?> first = executor.submit(() -> runClient(0));
            Future<?> second = executor.submit(() -> runClient(1));
            first.get();
            second.get();
        } finally {
            executor.shutdownNow();
        }
        return latencies;
    }

    private @org.jspecify.annotations.Nullable Void runClient(int index) throws Exception {
        Client client = clients.get(index);
        if (index == 0) {
            client.acquire(LockComparison.LOCK_NAME);
        }
        for (int handOver = 0; handOver < handOverCount; handOver++) {
            if (handOver % 2 == index) {
                acquireSignals.get(1 - index).release();
                TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
                releaseCalledAt = System.nanoTime();
                client.release();
            } else {
                acquireSignals.get(index).acquire();
                client.acquire(LockComparison.LOCK_NAME);
                latencies.add(System.nanoTime() - releaseCalledAt);
            }
        }
        if (handOverCount % 2 == index) {
            client.release();
        }
        return null;
    }

    /** Measures a single call made after the same pause. */
    static Latencies measureBaseline(Client client, int handOverCount) throws Exception {
        Latencies latencies = new Latencies();
        for (int handOver = 0; handOver < handOverCount; handOver++) {
            TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
            long startedAt = System.nanoTime();
            client.acquire(LockComparison.LOCK_NAME);
            latencies.add(System.nanoTime() - startedAt);
            client.release();
        }
        return latencies;
    }
}
