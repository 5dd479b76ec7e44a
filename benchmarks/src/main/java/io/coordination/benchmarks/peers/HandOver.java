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

    private final List<? extends Client> two;
    private final int turns;
    private final Latencies latencies = new Latencies();
    private final List<Semaphore> mayAsk = List.of(new Semaphore(0), new Semaphore(0));
    private volatile long calledAt;

    HandOver(List<? extends Client> two, int turns) {
        this.two = two;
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

    private @org.jspecify.annotations.Nullable Void turns(int own) throws Exception {
        Client client = two.get(own);
        if (own == 0) {
            client.take(Contest.NAME);
        }
        for (int turn = 0; turn < turns; turn++) {
            if (turn % 2 == own) {
                mayAsk.get(1 - own).release();
                TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
                calledAt = System.nanoTime();
                client.giveBack();
            } else {
                mayAsk.get(own).acquire();
                client.take(Contest.NAME);
                latencies.add(System.nanoTime() - calledAt);
            }
        }
        if (turns % 2 == own) {
            client.giveBack();
        }
        return null;
    }

    /** Measures a single call made after the same pause. */
    static Latencies alone(Client client, int turns) throws Exception {
        Latencies latencies = new Latencies();
        for (int turn = 0; turn < turns; turn++) {
            TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
            long called = System.nanoTime();
            client.take(Contest.NAME);
            latencies.add(System.nanoTime() - called);
            client.giveBack();
        }
        return latencies;
    }
}
