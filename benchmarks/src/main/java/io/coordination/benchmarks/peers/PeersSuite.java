package io.coordination.benchmarks.peers;

import com.hazelcast.core.Hazelcast;
import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.report.Goals;
import io.coordination.benchmarks.report.Latencies;
import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.Page;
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

/** Runs the lock comparison, and measures the product's network traffic and memory use. */
public final class PeersSuite {

    private static final int ALL_CLIENTS = 8;
    private static final int MANY_NAMES = 1_000;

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
    private final Duration iteration;

    public PeersSuite(int rounds, Duration iteration) {
        this.rounds = rounds;
        this.iteration = iteration;
    }

    public Page run() throws Exception {
        LogSilencer.silence();
        Page page = new Page("Locks between instances");
        page.list(notes());
        try (Contest contest = new Contest(rounds, iteration)) {
            Map<Contestant, List<Trial>> uncontended = contest.measureLoad(1, 1);
            Map<Contestant, List<Trial>> contended = contest.measureLoad(ALL_CLIENTS, 1);
            Map<Contestant, List<Trial>> spread = contest.measureLoad(ALL_CLIENTS, MANY_NAMES);
            Map<Contestant, List<Latencies>> handOver = contest.measureHandOver();
            page.table("One client, one name", COLUMNS, rows(uncontended));
            page.table("8 clients of 3 instances, one name", COLUMNS, rows(contended));
            page.table("8 clients of 3 instances, 1,000 names", COLUMNS, rows(spread));
            page.table(
                    "From the release call on one instance until the acquire call returns on another",
                    List.of("", "µs", "99th percentile", "round trips"),
                    handOverRows(handOver));
            new Goals()
                    .atMost(
                            "acquire, one client, in round trips",
                            2,
                            acquireInRoundTrips(uncontended, Contestant.LEASE))
                    .atLeast("of Curator's throughput, one client", 3, throughputRatio(uncontended, Contestant.CURATOR))
                    .atLeast("of Curator's throughput, contended", 5, throughputRatio(contended, Contestant.CURATOR))
                    .atLeast("of Redisson's throughput, contended", 1, throughputRatio(contended, Contestant.REDISSON))
                    .atMost("hand-over, in round trips", 2, inRoundTrips(handOver, Contestant.LEASE))
                    .addTo(page);
        }
        addTrafficTable(page);
        page.table(
                "Heap bytes, summed over all instances",
                List.of("", "bytes"),
                List.of(
                        List.of("a held lease: its holder and three voters", Spread.number(HeapFootprint.perLease())),
                        List.of("a link: both ends", Spread.number(HeapFootprint.perLink()))));
        return page;
    }

    private static List<String> notes() {
        return List.of(
                "ZooKeeper " + Machine.version(ZooKeeper.class) + ", Curator "
                        + Machine.version(InterProcessMutex.class) + ", Redisson " + Machine.version(Redisson.class)
                        + ", Hazelcast " + Machine.version(Hazelcast.class)
                        + ". All run in one JVM on the loopback interface, except Redis, which runs as a"
                        + " separate process.",
                "A round trip is one message of " + RawEcho.BYTES
                        + " bytes, the size of a lock request as a STOMP frame, from the JDK's WebSocket client"
                        + " to Tomcat and back.",
                "The lease is a 10 s grant from a majority of three fully linked voters, with a secret"
                        + " and without TLS. It includes fencing tokens, renewal and a first-come, first-served"
                        + " queue.",
                "When several clients of one instance are waiting, the lease is handed from one to the"
                        + " next without a message, each with its own token, up to eight times before another"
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

    private static List<List<String>> rows(Map<Contestant, List<Trial>> trials) {
        List<List<String>> rows = new ArrayList<>();
        trials.forEach((contestant, subject) -> rows.add(List.of(
                contestant.label(),
                formatSpread(subject, Trial::perSecond),
                formatMedian(subject, Trial::acquireMedian),
                formatMedian(subject, Trial::acquireP99),
                formatMedian(subject, Trial::releaseMedian),
                formatMedian(subject, Trial::releaseP99),
                acquireInRoundTrips(trials, contestant).format(),
                throughputRatio(trials, contestant).format())));
        return rows;
    }

    private static List<List<String>> handOverRows(Map<Contestant, List<Latencies>> results) {
        List<List<String>> rows = new ArrayList<>();
        results.forEach((contestant, subject) -> rows.add(List.of(
                contestant == Contestant.LIMIT ? "one bare round trip after the same pause" : contestant.label(),
                formatSpread(subject, round -> Latencies.micros(List.of(round), 0.5)),
                formatMedian(subject, round -> Latencies.micros(List.of(round), 0.99)),
                inRoundTrips(results, contestant).format())));
        return rows;
    }

    private void addTrafficTable(Page page) throws Exception {
        List<Traffic.Totals> sums = new Traffic(iteration.multipliedBy(60)).measure();
        List<String> labels = List.of(
                "per minute without any lock", "one client, per lock", "8 clients contending for one name, per lock");
        List<List<String>> rows = new ArrayList<>();
        for (int i = 0; i < sums.size(); i++) {
            Traffic.Totals sum = sums.get(i);
            rows.add(List.of(
                    labels.get(i),
                    Spread.number(sum.frames()),
                    Spread.number(sum.messages()),
                    Spread.number(sum.bytes())));
        }
        page.table(
                "Traffic between three voters, over all links and in both directions",
                List.of("", "STOMP frames", "WebSocket messages", "bytes over TCP"),
                rows);
        page.paragraph("Frames and messages are counted where a pipe writes them, and bytes by a relay in"
                + " front of each port. Idle traffic is subtracted from the per-lock figures.");
    }

    private static Spread acquireInRoundTrips(Map<Contestant, List<Trial>> results, Contestant subject) {
        return ratios(results, subject, Contestant.LIMIT, Trial::acquireMedian);
    }

    private static Spread throughputRatio(Map<Contestant, List<Trial>> results, Contestant peer) {
        return ratios(results, Contestant.LEASE, peer, Trial::perSecond);
    }

    private static Spread inRoundTrips(Map<Contestant, List<Latencies>> results, Contestant subject) {
        return ratios(results, subject, Contestant.LIMIT, round -> Latencies.micros(List.of(round), 0.5));
    }

    /** Computes the ratio separately for each round. */
    private static <T> Spread ratios(
            Map<Contestant, List<T>> results, Contestant first, Contestant second, ToDoubleFunction<T> value) {
        return Spread.ofPairs(
                values(Objects.requireNonNull(results.get(first)), value),
                values(Objects.requireNonNull(results.get(second)), value),
                (numerator, denominator) -> numerator / denominator);
    }

    private static <T> String formatSpread(List<T> results, ToDoubleFunction<T> value) {
        return Spread.of(values(results, value)).format();
    }

    private static <T> String formatMedian(List<T> results, ToDoubleFunction<T> value) {
        return Spread.number(Spread.of(values(results, value)).median());
    }

    private static <T> List<Double> values(List<T> results, ToDoubleFunction<T> value) {
        return results.stream().mapToDouble(value).boxed().toList();
    }
}
