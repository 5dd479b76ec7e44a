package io.coordination.benchmarks.peers;

import com.hazelcast.core.Hazelcast;
import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.report.Latencies;
import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.ZooKeeper;
import org.redisson.Redisson;

/** Runs the lock comparison, and measures the starter's network traffic and memory use. */
public final class PeersSuite {

    private static final int CLIENT_COUNT = 8;
    private static final int LOCK_NAME_COUNT = 1_000;

    private static final List<String> COLUMNS = List.of(
            "",
            "operations per second",
            "acquire, µs",
            "99th percentile",
            "release, µs",
            "99th percentile",
            "acquire, in round trips",
            "lease throughput ratio");

    private final int rounds;
    private final Duration iterationDuration;

    public PeersSuite(int rounds, Duration iterationDuration) {
        this.rounds = rounds;
        this.iterationDuration = iterationDuration;
    }

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        ResultPage page = new ResultPage("Locks between instances");
        page.addList(notes());
        try (LockComparison comparison = new LockComparison(rounds, iterationDuration)) {
            Map<LockImplementation, List<Trial>> uncontended = comparison.measureLoad(1, 1);
            Map<LockImplementation, List<Trial>> contended = comparison.measureLoad(CLIENT_COUNT, 1);
            Map<LockImplementation, List<Trial>> manyNames = comparison.measureLoad(CLIENT_COUNT, LOCK_NAME_COUNT);
            Map<LockImplementation, List<Latencies>> handOver = comparison.measureHandOver();
            page.addTable("One client, one name", COLUMNS, rows(uncontended));
            page.addTable("8 clients of 3 instances, one name", COLUMNS, rows(contended));
            page.addTable("8 clients of 3 instances, 1,000 names", COLUMNS, rows(manyNames));
            page.addTable(
                    "From the release call on one instance until the acquire call returns on another",
                    List.of("", "µs", "99th percentile", "round trips"),
                    handOverRows(handOver));
        }
        addTrafficTable(page);
        page.addTable(
                "Heap bytes, summed over all instances",
                List.of("", "bytes"),
                List.of(
                        List.of(
                                "a held lease: its holder and three voters",
                                Spread.formatNumber(HeapFootprint.measureBytesPerLease())),
                        List.of("a link: both ends", Spread.formatNumber(HeapFootprint.measureBytesPerLink()))));
        return page;
    }

    private static List<String> notes() {
        return List.of(
                "ZooKeeper " + Machine.version(ZooKeeper.class) + ", Curator "
                        + Machine.version(InterProcessMutex.class) + ", Redisson " + Machine.version(Redisson.class)
                        + ", Hazelcast " + Machine.version(Hazelcast.class)
                        + ". All run in one JVM on the loopback interface, except Redis, which runs as a"
                        + " separate process.",
                "A round trip is one message of " + RawEcho.MESSAGE_BYTES
                        + " bytes, the size of a lock request as a STOMP frame, from the JDK's WebSocket client"
                        + " to Tomcat and back.",
                "The lease is a 10 s grant from a majority of three fully linked voters, with a secret"
                        + " and without TLS. It includes fencing tokens, renewal and a first-come, first-served"
                        + " queue.",
                "When several clients of one instance are waiting, the lease is handed from one to the"
                        + " next without a message, each with its own token, up to 16 times before another"
                        + " waiting instance gets its turn. `RedisLockRegistry` lets only one client per"
                        + " instance contact the server; with the other implementations, each client sends its"
                        + " own requests.",
                "ZooKeeper does not wait for the disk. Like the voters, it confirms a write once a"
                        + " majority has it.",
                "A single Redis without replicas has an easier task: it needs no consensus, and the"
                        + " lock is lost if Redis fails.",
                "Hazelcast's map grants a lock through the partition owner and one backup, so the"
                        + " parts of a split cluster grant locks independently.",
                "The lock is released immediately. Values outside brackets are the median of the"
                        + " rounds; values in brackets are the minimum and maximum."
                        + " Ratios compare results from the same round.");
    }

    private static List<List<String>> rows(Map<LockImplementation, List<Trial>> trials) {
        List<List<String>> rows = new ArrayList<>();
        trials.forEach((implementation, measured) -> rows.add(List.of(
                implementation.label(),
                formatSpread(measured, Trial::perSecond),
                formatMedian(measured, Trial::acquireMedian),
                formatMedian(measured, Trial::acquireP99),
                formatMedian(measured, Trial::releaseMedian),
                formatMedian(measured, Trial::releaseP99),
                acquireInRoundTrips(trials, implementation).format(),
                throughputRatio(trials, implementation).format())));
        return rows;
    }

    private static List<List<String>> handOverRows(Map<LockImplementation, List<Latencies>> results) {
        List<List<String>> rows = new ArrayList<>();
        results.forEach((implementation, measured) -> rows.add(List.of(
                implementation == LockImplementation.BASELINE
                        ? "one bare round trip after the same pause"
                        : implementation.label(),
                formatSpread(measured, round -> Latencies.quantileMicros(List.of(round), 0.5)),
                formatMedian(measured, round -> Latencies.quantileMicros(List.of(round), 0.99)),
                inRoundTrips(results, implementation).format())));
        return rows;
    }

    private void addTrafficTable(ResultPage page) throws Exception {
        List<Traffic.Totals> trafficTotals = new Traffic(iterationDuration.multipliedBy(60)).measure();
        List<String> labels = List.of(
                "per minute without any lock", "one client, per lock", "8 clients contending for one name, per lock");
        List<List<String>> rows = new ArrayList<>();
        for (int i = 0; i < trafficTotals.size(); i++) {
            Traffic.Totals totals = trafficTotals.get(i);
            rows.add(List.of(
                    labels.get(i),
                    Spread.formatNumber(totals.frames()),
                    Spread.formatNumber(totals.messages()),
                    Spread.formatNumber(totals.bytes())));
        }
        page.addTable(
                "Traffic between three voters, over all links and in both directions",
                List.of("", "STOMP frames", "WebSocket messages", "bytes over TCP"),
                rows);
        page.addParagraph("Frames and messages are counted where a pipe writes them, and bytes by a relay in"
                + " front of each port. Idle traffic is subtracted from the per-lock figures.");
    }

    private static Spread acquireInRoundTrips(
            Map<LockImplementation, List<Trial>> results, LockImplementation measured) {
        return ratios(results, measured, LockImplementation.BASELINE, Trial::acquireMedian);
    }

    private static Spread throughputRatio(Map<LockImplementation, List<Trial>> results, LockImplementation competitor) {
        return ratios(results, LockImplementation.LEASE, competitor, Trial::perSecond);
    }

    private static Spread inRoundTrips(Map<LockImplementation, List<Latencies>> results, LockImplementation measured) {
        return ratios(
                results, measured, LockImplementation.BASELINE, round -> Latencies.quantileMicros(List.of(round), 0.5));
    }

    /** Computes the ratio separately for each round. */
    private static <T> Spread ratios(
            Map<LockImplementation, List<T>> results,
            LockImplementation first,
            LockImplementation second,
            ToDoubleFunction<T> metric) {
        return Spread.ofPairs(
                values(Objects.requireNonNull(results.get(first)), metric),
                values(Objects.requireNonNull(results.get(second)), metric),
                (numerator, denominator) -> numerator / denominator);
    }

    private static <T> String formatSpread(List<T> results, ToDoubleFunction<T> metric) {
        return Spread.of(values(results, metric)).format();
    }

    private static <T> String formatMedian(List<T> results, ToDoubleFunction<T> metric) {
        return Spread.formatNumber(Spread.of(values(results, metric)).median());
    }

    private static <T> List<Double> values(List<T> results, ToDoubleFunction<T> metric) {
        return results.stream().mapToDouble(metric).boxed().toList();
    }
}
