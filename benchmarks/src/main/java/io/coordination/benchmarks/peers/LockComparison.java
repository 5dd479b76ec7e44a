package io.coordination.benchmarks.peers;

import io.coordination.benchmarks.peers.Locks.Client;
import io.coordination.benchmarks.report.Latencies;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs all lock implementations in this JVM. They run one after another within each round, so that a slowdown of the
 * machine affects all of them equally. Only one implementation is active at a time.
 */
final class LockComparison implements Closeable {

    static final String LOCK_NAME = "seat";

    private static final int CLIENTS = 8;
    private static final int HANDOVERS = 200;

    /**
     * The number of iterations before the first round. Acquiring a lease takes twice as long until the JIT compiler has
     * warmed up, which takes about ten seconds.
     */
    private static final int WARM_UP_ITERATIONS = 10;

    private final int rounds;
    private final Duration iterationDuration;
    private final Map<LockImplementation, Locks> locksByImplementation = new LinkedHashMap<>();
    private final Map<LockImplementation, List<Client>> clients = new HashMap<>();

    /** Starts all implementations. */
    LockComparison(int rounds, Duration iterationDuration) throws Exception {
        this.rounds = rounds;
        this.iterationDuration = iterationDuration;
        for (LockImplementation implementation : LockImplementation.values()) {
            Locks locks = implementation.start();
            locksByImplementation.put(implementation, locks);
            List<Client> implementationClients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                implementationClients.add(locks.client(i % Locks.INSTANCES));
            }
            clients.put(implementation, implementationClients);
        }
    }

    /** Returns each implementation's trial for each round. */
    Map<LockImplementation, List<Trial>> measureLoad(int clientCount, int nameCount) throws Exception {
        for (int i = 0; i < WARM_UP_ITERATIONS; i++) {
            for (LockImplementation implementation : locksByImplementation.keySet()) {
                new Load(getClients(implementation).subList(0, clientCount), nameCount).run(iterationDuration);
            }
        }
        Map<LockImplementation, List<Trial>> results = new LinkedHashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (LockImplementation implementation : locksByImplementation.keySet()) {
                Trial trial = new Load(getClients(implementation).subList(0, clientCount), nameCount)
                        .run(iterationDuration.multipliedBy(3));
                results.computeIfAbsent(implementation, key -> new ArrayList<>())
                        .add(trial);
                System.out.println(clientCount + " clients, " + nameCount + " names: " + implementation + " " + trial);
            }
        }
        return results;
    }

    /**
     * Returns each implementation's handover latencies between two instances for each round. For the baseline, it
     * measures a round trip after the same pause.
     */
    Map<LockImplementation, List<Latencies>> measureHandOver() throws Exception {
        Map<LockImplementation, List<Latencies>> results = new LinkedHashMap<>();
        for (int round = 0; round <= rounds; round++) {
            for (LockImplementation implementation : locksByImplementation.keySet()) {
                List<Client> pair = getClients(implementation).subList(0, 2);
                Latencies latencies = implementation == LockImplementation.BASELINE
                        ? HandOver.measureBaseline(pair.get(0), HANDOVERS)
                        : new HandOver(pair, HANDOVERS).run();
                if (round > 0) {
                    results.computeIfAbsent(implementation, key -> new ArrayList<>())
                            .add(latencies);
                }
            }
        }
        return results;
    }

    private List<Client> getClients(LockImplementation implementation) {
        return clients.getOrDefault(implementation, List.of());
    }

    @Override
    public void close() throws IOException {
        for (Locks locks : locksByImplementation.values()) {
            locks.close();
        }
    }
}
