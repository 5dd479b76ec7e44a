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
final class Contest implements Closeable {

    static final String NAME = "seat";

    private static final int CLIENTS = 8;
    private static final int TURNS = 200;

    /**
     * The number of iterations before the first round. Acquiring a lease takes twice as long until the JIT compiler has
     * warmed up, which takes about ten seconds.
     */
    private static final int WARM_UP_ITERATIONS = 10;

    private final int rounds;
    private final Duration iteration;
    private final Map<Contestant, Locks> locksByContestant = new LinkedHashMap<>();
    private final Map<Contestant, List<Client>> clients = new HashMap<>();

    /** Starts all implementations. */
    Contest(int rounds, Duration iteration) throws Exception {
        this.rounds = rounds;
        this.iteration = iteration;
        for (Contestant contestant : Contestant.values()) {
            Locks locks = contestant.start();
            locksByContestant.put(contestant, locks);
            List<Client> contestantClients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                contestantClients.add(locks.client(i % Locks.INSTANCES));
            }
            clients.put(contestant, contestantClients);
        }
    }

    /** Returns each implementation's trial for each round. */
    Map<Contestant, List<Trial>> measureLoad(int clientCount, int nameCount) throws Exception {
        for (int i = 0; i < WARM_UP_ITERATIONS; i++) {
            for (Contestant contestant : locksByContestant.keySet()) {
                new Load(clientsOf(contestant).subList(0, clientCount), nameCount).run(iteration);
            }
        }
        Map<Contestant, List<Trial>> results = new LinkedHashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (Contestant contestant : locksByContestant.keySet()) {
                Trial trial = new Load(clientsOf(contestant).subList(0, clientCount), nameCount)
                        .run(iteration.multipliedBy(3));
                results.computeIfAbsent(contestant, key -> new ArrayList<>()).add(trial);
                System.out.println(clientCount + " clients, " + nameCount + " names: " + contestant + " " + trial);
            }
        }
        return results;
    }

    /**
     * Returns each implementation's handover latencies between two instances for each round. For the baseline, it
     * measures a round trip after the same pause.
     */
    Map<Contestant, List<Latencies>> measureHandOver() throws Exception {
        Map<Contestant, List<Latencies>> results = new LinkedHashMap<>();
        for (int round = 0; round <= rounds; round++) {
            for (Contestant contestant : locksByContestant.keySet()) {
                List<Client> pair = clientsOf(contestant).subList(0, 2);
                Latencies latencies = contestant == Contestant.LIMIT
                        ? HandOver.measureBaseline(pair.get(0), TURNS)
                        : new HandOver(pair, TURNS).run();
                if (round > 0) {
                    results.computeIfAbsent(contestant, key -> new ArrayList<>())
                            .add(latencies);
                }
            }
        }
        return results;
    }

    private List<Client> clientsOf(Contestant contestant) {
        return clients.getOrDefault(contestant, List.of());
    }

    @Override
    public void close() throws IOException {
        for (Locks locks : locksByContestant.values()) {
            locks.close();
        }
    }
}
