package io.coordination.benchmarks.peers;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.loopback.ChildProcess;
import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.benchmarks.loopback.Redis;
import io.coordination.benchmarks.report.Goals;
import io.coordination.benchmarks.report.Latencies;
import io.coordination.benchmarks.report.Page;
import io.coordination.benchmarks.report.Spread;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Measures the leader failover time after the leader is killed or steps down. */
public final class FailoverSuite {

    private static final int MEMBERS = 3;
    private static final int ECHOES = 5_000;
    private static final double NANOS_PER_MILLI = 1e6;

    private final int rounds;

    /**
     * Creates the suite.
     *
     * @param rounds how many times a leader is killed, and how many times it steps down
     */
    public FailoverSuite(int rounds) {
        this.rounds = rounds;
    }

    /** The leader election implementations that are compared. */
    enum Contestant {
        ELECTION("**election**"),
        LATCH("Curator's `LeaderLatch`, three ZooKeepers"),
        INITIATOR("Spring Integration's `LockRegistryLeaderInitiator`, one Redis");

        private final String label;

        Contestant(String label) {
            this.label = label;
        }
    }

    public Page run() throws Exception {
        LogSilencer.silence();
        Page page = new Page("How long there is no leader");
        page.list(List.of(
                "Three processes on one machine, one of which leads, with a lease, session or lock of "
                        + ElectionProcess.LEASE.toSeconds() + " s. All other settings are the defaults.",
                "Killed: the time from `kill -9` until another process is notified that it leads."
                        + " The lease may have been renewed shortly before or long before the kill.",
                "Steps down: the time from the call until another process is notified."
                        + " No work is in progress that would have to stop first.",
                "The former leader is replaced before the next round."));
        double roundTrip = roundTripMillis();
        Map<Contestant, List<Double>> killed = new EnumMap<>(Contestant.class);
        Map<Contestant, List<Double>> steppedDown = new EnumMap<>(Contestant.class);
        try (ZooKeeperEnsemble zooKeepers = new ZooKeeperEnsemble((int) ElectionProcess.LEASE.toMillis() / 4);
                Redis redis = new Redis()) {
            for (Contestant contestant : Contestant.values()) {
                String address = switch (contestant) {
                    case ELECTION -> ports();
                    case LATCH -> zooKeepers.address();
                    case INITIATOR -> Integer.toString(redis.port());
                };
                try (Members members = new Members(contestant, address)) {
                    killed.put(contestant, members.measure(rounds, true));
                    steppedDown.put(contestant, members.measure(rounds, false));
                }
                System.out.println(contestant + ": killed " + killed.get(contestant) + ", stepped down "
                        + steppedDown.get(contestant));
            }
        }
        List<List<String>> rows = new ArrayList<>();
        killed.forEach((contestant, times) -> rows.add(List.of(
                contestant.label,
                Spread.of(times).format(),
                Spread.of(steppedDown.getOrDefault(contestant, List.of())).format())));
        page.table("Milliseconds until another process leads", List.of("", "killed", "steps down"), rows);
        page.paragraph("A bare round trip takes " + Spread.number(roundTrip) + " ms here.");
        double limit = ElectionProcess.LEASE.toMillis() + 5 * roundTrip;
        new Goals()
                .atMost(
                        "ms until another process leads after a kill: the lease plus 5 round trips",
                        limit,
                        Spread.of(killed.getOrDefault(Contestant.ELECTION, List.of())))
                .addTo(page);
        return page;
    }

    private static String ports() throws IOException {
        List<String> ports = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            ports.add(Integer.toString(Loopback.freePort()));
        }
        return String.join(",", ports);
    }

    private static double roundTripMillis() throws Exception {
        try (RawEcho echo = new RawEcho()) {
            Locks.Client client = echo.client(0);
            Latencies latencies = new Latencies();
            for (int i = 0; i < ECHOES; i++) {
                long startedAt = System.nanoTime();
                client.acquire("");
                if (i >= ECHOES / 2) {
                    latencies.add(System.nanoTime() - startedAt);
                }
            }
            return Latencies.micros(List.of(latencies), 0.5) / 1_000;
        }
    }

    /** The three processes of one election implementation. */
    private static final class Members implements AutoCloseable {

        private final Contestant contestant;
        private final String address;
        private final List<ChildProcess> processes = new ArrayList<>();

        Members(Contestant contestant, String address) throws IOException, InterruptedException {
            this.contestant = contestant;
            this.address = address;
            // Start them concurrently, because voters that are all new wait for each other.
            List<Thread> starting = new ArrayList<>();
            ChildProcess[] started = new ChildProcess[MEMBERS];
            for (int i = 0; i < MEMBERS; i++) {
                int number = i;
                Thread thread = new Thread(() -> started[number] = start(number, true));
                thread.start();
                starting.add(thread);
            }
            for (Thread thread : starting) {
                thread.join();
            }
            processes.addAll(List.of(started));
        }

        private ChildProcess start(int number, boolean fresh) {
            try {
                return new ChildProcess(
                        List.of(),
                        ElectionProcess.class,
                        List.of(contestant.name(), Integer.toString(number), Boolean.toString(fresh), address));
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException("Failed to start a member.", e);
            }
        }

        List<Double> measure(int rounds, boolean shouldKill) throws IOException, InterruptedException {
            List<Double> millis = new ArrayList<>();
            long since = Long.MIN_VALUE;
            for (int round = 0; round < rounds; round++) {
                long last = since;
                Await.until(() -> leader().lastPrintedAt("LEADS") > last, "a process leads");
                // Wait until all processes know the leader, and vary the point within its lease in each round.
                Thread.sleep(1_500 + 170L * round);
                ChildProcess currentLeader = leader();
                int number = processes.indexOf(currentLeader);
                long startedAt = System.nanoTime();
                if (shouldKill) {
                    currentLeader.kill();
                } else {
                    currentLeader.sendLine();
                }
                processes.remove(currentLeader);
                Await.until(() -> leader().lastPrintedAt("LEADS") > startedAt, "another process leads");
                since = startedAt;
                long end = leader().lastPrintedAt("LEADS");
                millis.add((end - (shouldKill ? startedAt : currentLeader.lastPrintedAt("STOPS"))) / NANOS_PER_MILLI);
                currentLeader.close();
                processes.add(number, start(number, false));
            }
            return millis;
        }

        private ChildProcess leader() {
            return processes.stream()
                    .max(Comparator.comparingLong(member -> member.lastPrintedAt("LEADS")))
                    .orElseThrow();
        }

        @Override
        public void close() {
            processes.forEach(ChildProcess::close);
        }
    }
}
