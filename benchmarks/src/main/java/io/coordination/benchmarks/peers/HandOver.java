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
    private final int turns;
    private final Latencies latencies = new Latencies();
    private final List<Semaphore> mayAcquire = List.of(new Semaphore(0), new Semaphore(0));
    private volatile long calledAt;

    HandOver(List<? extends Client> clients, int turns) {
        this.clients = clients;
        this.turns = turns;
    }

    /** Measures the time from one client's release call until the other client's acquire call returns. */
    Latencies run() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            Future<?> first = threads.submit(() -> turns(0));
            Future<?> second = threads.submit(() -> turns(1));
            first.get();
            second.get();
        } finally {
            threads.shutdownNow();
        }
        return latencies;
    }

    private @org.jspecify.annotations.Nullable Void turns(int index) throws Exception {
        Client client = clients.get(index);
        if (index == 0) {
            client.acquire(Contest.NAME);
        }
        for (int turn = 0; turn < turns; turn++) {
            if (turn % 2 == index) {
                mayAcquire.get(1 - index).release();
                TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
                calledAt = System.nanoTime();
                client.release();
            } else {
                mayAcquire.get(index).acquire();
                client.acquire(Contest.NAME);
                latencies.add(System.nanoTime() - calledAt);
            }
        }
        if (turns % 2 == index) {
            client.release();
        }
        return null;
    }

    /** Measures a single call made after the same pause. */
    static Latencies measureBaseline(Client client, int turns) throws Exception {
        Latencies latencies = new Latencies();
        for (int turn = 0; turn < turns; turn++) {
            TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
            long startedAt = System.nanoTime();
            client.acquire(Contest.NAME);
            latencies.add(System.nanoTime() - startedAt);
            client.release();
        }
        return latencies;
    }
}
