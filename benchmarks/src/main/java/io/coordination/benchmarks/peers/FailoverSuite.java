package io.coordination.benchmarks.peers;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.loopback.ChildProcess;
import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.benchmarks.loopback.Redis;
import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.Latencies;
import io.coordination.benchmarks.report.ResultPage;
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
    private static final int ECHO_COUNT = 5_000;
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
    enum ElectionImplementation {
        ELECTION("**election**"),
        LATCH("Curator's `LeaderLatch`, three ZooKeepers"),
        INITIATOR("Spring Integration's `LockRegistryLeaderInitiator`, one Redis");

        private final String label;

        ElectionImplementation(String label) {
            this.label = label;
        }
    }

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        ResultPage page = new ResultPage("How long there is no leader");
        page.addList(List.of(
                "Three processes on one machine, one of which leads, with a lease, session or lock of "
                        + ElectionProcess.LEASE.toSeconds() + " s. All other settings are the defaults.",
                "Killed: the time from `kill -9` until another process is notified that it leads."
                        + " The lease may have been renewed shortly before or long before the kill.",
                "Steps down: the time from the call until another process is notified."
                        + " No work is in progress that would have to stop first.",
                "The former leader is replaced before the next round."));
        double roundTrip = measureRoundTripMillis();
        Map<ElectionImplementation, List<Double>> killed = new EnumMap<>(ElectionImplementation.class);
        Map<ElectionImplementation, List<Double>> steppedDown = new EnumMap<>(ElectionImplementation.class);
        try (ZooKeeperEnsemble zooKeepers = new ZooKeeperEnsemble((int) ElectionProcess.LEASE.toMillis() / 4);
                Redis redis = new Redis()) {
            for (ElectionImplementation implementation : ElectionImplementation.values()) {
                String address = switch (implementation) {
                    case ELECTION -> freePorts();
                    case LATCH -> zooKeepers.address();
                    case INITIATOR -> Integer.toString(redis.port());
                };
                try (Members members = new Members(implementation, address)) {
                    killed.put(implementation, members.measure(rounds, true));
                    steppedDown.put(implementation, members.measure(rounds, false));
                }
                System.out.println(implementation + ": killed " + killed.get(implementation) + ", stepped down "
                        + steppedDown.get(implementation));
            }
        }
        List<List<String>> rows = new ArrayList<>();
        killed.forEach((implementation, times) -> rows.add(List.of(
                implementation.label,
                Spread.of(times).format(),
                Spread.of(steppedDown.getOrDefault(implementation, List.of())).format())));
        page.addTable("Milliseconds until another process leads", List.of("", "killed", "steps down"), rows);
        page.addParagraph("A bare round trip takes " + Spread.formatNumber(roundTrip) + " ms here.");
        double limit = ElectionProcess.LEASE.toMillis() + 5 * roundTrip;
        new GoalTable()
                .addUpperBound(
                        "ms until another process leads after a kill: the lease plus 5 round trips",
                        limit,
                        Spread.of(killed.getOrDefault(ElectionImplementation.ELECTION, List.of())))
                .addTo(page);
        return page;
    }

    private static String freePorts() throws IOException {
        List<String> freePorts = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            freePorts.add(Integer.toString(Loopback.freePort()));
        }
        return String.join(",", freePorts);
    }

    private static double measureRoundTripMillis() throws Exception {
        try (RawEcho echo = new RawEcho()) {
            Locks.Client client = echo.client(0);
            Latencies latencies = new Latencies();
            for (int i = 0; i < ECHO_COUNT; i++) {
                long startedAt = System.nanoTime();
                client.acquire("");
                if (i >= ECHO_COUNT / 2) {
                    latencies.add(System.nanoTime() - startedAt);
                }
            }
            return Latencies.quantileMicros(List.of(latencies), 0.5) / 1_000;
        }
    }

    /** The three processes of one election implementation. */
    private static final class Members implements AutoCloseable {

        private final ElectionImplementation implementation;
        private final String address;
        private final List<ChildProcess> processes = new ArrayList<>();

        Members(ElectionImplementation implementation, String address) throws IOException, InterruptedException {
            this.implementation = implementation;
            this.address = address;
            // Start the processes concurrently, because voters that start for the first time wait for each other.
            List<Thread> starterThreads = new ArrayList<>();
            ChildProcess[] started = new ChildProcess[MEMBERS];
            for (int i = 0; i < MEMBERS; i++) {
                int processIndex = i;
                Thread thread = new Thread(() -> started[processIndex] = start(processIndex, true));
                thread.start();
                starterThreads.add(thread);
            }
            for (Thread thread : starterThreads) {
                thread.join();
            }
            processes.addAll(List.of(started));
        }

        private ChildProcess start(int processIndex, boolean isFirstStart) {
            try {
                return new ChildProcess(
                        List.of(),
                        ElectionProcess.class,
                        List.of(
                                implementation.name(),
                                Integer.toString(processIndex),
                                Boolean.toString(isFirstStart),
                                address));
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException("Failed to start a member.", e);
            }
        }

        List<Double> measure(int rounds, boolean shouldKill) throws IOException, InterruptedException {
            List<Double> millis = new ArrayList<>();
            long lastFailoverAt = Long.MIN_VALUE;
            for (int round = 0; round < rounds; round++) {
                long previousFailoverAt = lastFailoverAt;
                Await.until(() -> findLeader().lastPrintedAt("LEADS") > previousFailoverAt, "a process leads");
                // Wait until all processes know the leader, and vary the point within its lease in each round.
                Thread.sleep(1_500 + 170L * round);
                ChildProcess currentLeader = findLeader();
                int processIndex = processes.indexOf(currentLeader);
                long startedAt = System.nanoTime();
                if (shouldKill) {
                    currentLeader.kill();
                } else {
                    currentLeader.sendLine();
                }
                processes.remove(currentLeader);
                Await.until(() -> findLeader().lastPrintedAt("LEADS") > startedAt, "another process leads");
                lastFailoverAt = startedAt;
                long end = findLeader().lastPrintedAt("LEADS");
                millis.add((end - (shouldKill ? startedAt : currentLeader.lastPrintedAt("STOPS"))) / NANOS_PER_MILLI);
                currentLeader.close();
                processes.add(processIndex, start(processIndex, false));
            }
            return millis;
        }

        private ChildProcess findLeader() {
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
