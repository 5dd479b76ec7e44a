package io.coordination.benchmarks.messages;

import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.report.EnumVariables;
import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.jgroups.JChannel;

/**
 * Measures messaging between instances, and its overhead beyond the payloads. The environment variable {@code MESSAGES}
 * selects the {@linkplain Part parts} to run.
 */
public final class MessagesSuite {

    private static final int SMALL_GROUP = 3;
    private static final int LARGE_GROUP = 8;
    private static final List<Integer> PAYLOAD_SIZES = List.of(100, 4 << 10);
    private static final List<Integer> OVERHEAD_MEMBER_COUNTS = List.of(3, 8, 32);

    private static final List<Integer> SCALING_MEMBER_COUNTS = List.of(3, 8, 20, 50);

    /** The number of iterations needed for the JIT to compile the message path. */
    private static final int FIRST_WARM_UP_ITERATIONS = 20;

    private static final int WARM_UP_ITERATIONS = 5;

    private static final List<String> COLUMNS = List.of(
            "",
            "messages per second",
            "throughput vs. baseline",
            "throughput vs. JGroups",
            "median latency, µs",
            "99th percentile",
            "latency vs. baseline",
            "latency vs. JGroups");

    private final int rounds;
    private final Duration iterationTime;
    private final Set<Part> parts;
    private final ResultPage page = new ResultPage("Messages between instances");
    private final RatioTable ratios = new RatioTable();

    public MessagesSuite(int rounds, Duration iterationTime, Map<String, String> environment) {
        this.rounds = rounds;
        this.iterationTime = iterationTime;
        this.parts = parts(environment);
    }

    /** Whether all parts are selected. */
    public static boolean isComplete(Map<String, String> environment) {
        return parts(environment).size() == Part.values().length;
    }

    private static Set<Part> parts(Map<String, String> environment) {
        return EnumVariables.parse(environment, "MESSAGES", Part.class);
    }

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        page.addList(notes());
        if (parts.contains(Part.THREE)) {
            measureUnencrypted(SMALL_GROUP, FIRST_WARM_UP_ITERATIONS);
        }
        if (parts.contains(Part.EIGHT)) {
            measureUnencrypted(LARGE_GROUP, parts.contains(Part.THREE) ? WARM_UP_ITERATIONS : FIRST_WARM_UP_ITERATIONS);
        }
        if (parts.contains(Part.MEMORY)) {
            measureOverhead();
            measureScaling();
        }
        if (parts.contains(Part.ENCRYPTED)) {
            measureEncrypted();
        }
        ratios.addTo(page);
        return page;
    }

    private void measureUnencrypted(int members, int firstWarmUp) throws Exception {
        try (MessagingComparison comparison = MessagingComparison.startUnencrypted(members)) {
            for (int bytes : PAYLOAD_SIZES) {
                String setting = setting(members, bytes);
                Map<Implementation, List<Trial>> trials = measure(comparison, bytes, firstWarmUp);
                page.addTable(setting, COLUMNS, rows(trials, Implementation.JGROUPS));

                if (members == SMALL_GROUP) {
                    addTailLatencyRatio(trials, Implementation.CAUSAL, Implementation.JGROUPS, setting);
                }
            }
            if (members == SMALL_GROUP) {
                measureUnderLoad(comparison);
            }
        }
    }

    private void measureEncrypted() throws Exception {
        try (MessagingComparison comparison = MessagingComparison.startEncrypted(SMALL_GROUP)) {
            for (int bytes : PAYLOAD_SIZES) {
                String setting = setting(SMALL_GROUP, bytes) + ", encrypted";
                Map<Implementation, List<Trial>> trials = measure(comparison, bytes, FIRST_WARM_UP_ITERATIONS);
                page.addTable(setting, COLUMNS, rows(trials, Implementation.JGROUPS_TLS));
                addTailLatencyRatio(trials, Implementation.CAUSAL_ENCRYPTED, Implementation.JGROUPS_TLS, setting);
            }
        }
        page.addList(
                List.of(
                        "Encrypted: `Discovery` with its defaults and direct links."
                                + " The instances register in memory, because the store plays no part in these"
                                + " messages. The baseline is not encrypted.",
                        "JGroups over TLS: its `tcp.xml` with TLS 1.3 sockets, `" + JGroupsTls.CIPHER_SUITE
                                + "` and certificates at both ends. Its `SYM_ENCRYPT` cannot use the JDK's AES-GCM, so it would not authenticate messages."));
    }

    private static String setting(int members, int bytes) {
        return members + " members, " + Spread.formatNumber(bytes) + " bytes";
    }

    private Map<Implementation, List<Trial>> measure(MessagingComparison comparison, int bytes, int firstWarmUp)
            throws Exception {
        comparison.warmUp(bytes, bytes == PAYLOAD_SIZES.get(0) ? firstWarmUp : WARM_UP_ITERATIONS, iterationTime);
        return comparison.run(bytes, rounds, iterationTime);
    }

    private void addTailLatencyRatio(
            Map<Implementation, List<Trial>> trials, Implementation subject, Implementation jgroups, String setting) {

        ratios.add(
                "99th percentile latency relative to JGroups, " + setting, ratio(trials, subject, jgroups, Trial::p99));
    }

    private static List<String> notes() {
        return List.of(
                "JGroups " + Machine.version(JChannel.class)
                        + ". All members run in one JVM, and all traffic uses the loopback interface.",
                "Messages per second: each member publishes to all others, with at most " + SaturationLoad.WINDOW
                        + " messages in flight to the slowest receiver."
                        + " The figure is the total received by all members.",
                "Latency: a single member publishes " + SteadyLoad.MESSAGES_PER_SECOND
                        + " messages per second. Latency is measured from the publish call until another"
                        + " member's handler is called, across all receivers.",
                "Baseline: the starter's links, with a secret and without TLS."
                        + " Each message is sent over every link. There is no ordering across senders, and"
                        + " messages lost on a broken link are not resent.",
                "Causal order: `CrossInstanceSynchronizer` with its defaults over the same links."
                        + " Messages are retained until all members have handled them."
                        + " Members also receive their own messages, which are not counted."
                        + " Handlers read payloads in place, as the JGroups handlers do.",
                "JGroups offers a weaker guarantee: reliable delivery in per-sender order, with no"
                        + " ordering across senders. It uses its `tcp.xml`, with `TCP_NODELAY`.",
                "Values are the median of the rounds, with the minimum and maximum in brackets."
                        + " Ratios compare values from the same round.");
    }

    private static List<List<String>> rows(Map<Implementation, List<Trial>> trials, Implementation jgroups) {
        List<List<String>> rows = new ArrayList<>();
        trials.forEach((implementation, implementationTrials) -> rows.add(List.of(
                implementation.label(),
                Spread.of(values(implementationTrials, Trial::perSecond)).format(),
                ratio(trials, implementation, Implementation.BASELINE, Trial::perSecond)
                        .format(),
                ratio(trials, implementation, jgroups, Trial::perSecond).format(),
                Spread.of(values(implementationTrials, Trial::median)).format(),
                Spread.formatNumber(
                        Spread.of(values(implementationTrials, Trial::p99)).median()),
                ratio(trials, implementation, Implementation.BASELINE, Trial::median)
                        .format(),
                ratio(trials, implementation, jgroups, Trial::median).format())));
        return rows;
    }

    private void measureOverhead() throws InterruptedException {
        List<List<String>> rows = new ArrayList<>();

        for (int members : OVERHEAD_MEMBER_COUNTS) {
            Overhead overhead = Overhead.of(members);

            rows.add(List.of(
                    members + " members",
                    Spread.formatNumber(overhead.perMessage()),
                    Spread.formatNumber(overhead.perReport())));
        }
        page.addTable(
                "Overhead in bytes, with two members publishing and the others only receiving",
                List.of("", "per message to one member", "per progress report"),
                rows);
        page.addParagraph("A message lists only the members from which its sender has received something since"
                + " its previous message (one member here), and omits idle members."
                + " Progress reports list all members. They are sent to each member 0.1 s after a"
                + " message was handled (0.5 s with 50 members), or after every 1,024 messages from one sender."
                + " That sender gets one after every 256.");
    }

    private void measureUnderLoad(MessagingComparison comparison) throws Exception {
        List<List<String>> rows = new ArrayList<>();
        for (int rate : List.of(
                SteadyLoad.MESSAGES_PER_SECOND,
                10 * SteadyLoad.MESSAGES_PER_SECOND,
                100 * SteadyLoad.MESSAGES_PER_SECOND)) {
            List<String> row = new ArrayList<>(List.of(Spread.formatNumber(rate) + " per second"));
            for (Implementation implementation : List.of(Implementation.CAUSAL, Implementation.JGROUPS)) {
                Trial trial =
                        comparison.runAtRate(implementation, PAYLOAD_SIZES.get(0), rate, iterationTime.multipliedBy(2));
                row.add(Spread.formatNumber(trial.median()));
                row.add(Spread.formatNumber(trial.p99()));
            }
            rows.add(row);
        }
        page.addTable(
                "One of 3 members publishes 100 bytes at an increasing rate",
                List.of("", "median latency, µs", "99th percentile", "JGroups, µs", "JGroups, 99th percentile"),
                rows);
    }

    private void measureScaling() throws Exception {
        List<List<String>> rows = new ArrayList<>();
        for (int members : SCALING_MEMBER_COUNTS) {
            ScalingCost cost = ScalingCost.of(members, iterationTime);
            rows.add(List.of(
                    members + " members", Spread.formatNumber(cost.micros()), Spread.formatNumber(cost.bytes())));
        }
        page.addTable(
                "All members publish 100 bytes concurrently, in memory",
                List.of("", "CPU time per message and receiver, µs", "overhead in bytes, including progress reports"),
                rows);
    }

    /** Computes the ratio for each round. */
    private static Spread ratio(
            Map<Implementation, List<Trial>> trials,
            Implementation numerator,
            Implementation denominator,
            ToDoubleFunction<Trial> value) {
        return Spread.ofPairs(
                values(Objects.requireNonNull(trials.get(numerator)), value),
                values(Objects.requireNonNull(trials.get(denominator)), value),
                (numeratorValue, denominatorValue) -> numeratorValue / denominatorValue);
    }

    private static List<Double> values(List<Trial> trials, ToDoubleFunction<Trial> value) {
        return trials.stream().mapToDouble(value).boxed().toList();
    }
}
