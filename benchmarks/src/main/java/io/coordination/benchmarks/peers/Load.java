package io.coordination.benchmarks.peers;

import io.coordination.benchmarks.peers.Locks.Client;
import io.coordination.benchmarks.report.Latencies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A set of clients, each on its own thread, that repeatedly acquire one of several locks and release it immediately.
 */
final class Load {

    private static final double NANOS_PER_SECOND = 1e9;

    private final List<? extends Client> clients;
    private final String[] names;

    Load(List<? extends Client> clients, int nameCount) {
        this.clients = clients;
        this.names = new String[nameCount];
        for (int i = 0; i < nameCount; i++) {
            this.names[i] = lockName(i);
        }
    }

    private static String lockName(int number) {
        return number == 0 ? LockComparison.LOCK_NAME : LockComparison.LOCK_NAME + "-" + number;
    }

    Trial run(Duration duration) throws Exception {
        List<Latencies> acquireLatencies = new ArrayList<>();
        List<Latencies> releaseLatencies = new ArrayList<>();
        List<Future<?>> futures = new ArrayList<>();
        ExecutorService executor = Executors.newFixedThreadPool(clients.size());
        long start = System.nanoTime();
        try {
            for (Client client : clients) {
                Latencies acquireTimes = new Latencies();
                Latencies releaseTimes = new Latencies();
                acquireLatencies.add(acquireTimes);
                releaseLatencies.add(releaseTimes);
                futures.add(executor.submit(() -> {
                    runLoop(client, start + duration.toNanos(), acquireTimes, releaseTimes);
                    return null;
                }));
            }
            for (Future<?> future : futures) {
                future.get();
            }
        } finally {
            executor.shutdownNow();
        }
        return Trial.of((System.nanoTime() - start) / NANOS_PER_SECOND, acquireLatencies, releaseLatencies);
    }

    private void runLoop(Client client, long endNanos, Latencies acquireTimes, Latencies releaseTimes)
            throws Exception {
        long releasedAt = System.nanoTime();
        do {
            long startedAt = releasedAt;
            client.acquire(
                    names.length == 1
                            ? names[0]
                            : names[ThreadLocalRandom.current().nextInt(names.length)]);
            long acquiredAt = System.nanoTime();
            client.release();
            releasedAt = System.nanoTime();
            acquireTimes.add(acquiredAt - startedAt);
            releaseTimes.add(releasedAt - acquiredAt);
        } while (releasedAt - endNanos < 0);
    }
}
