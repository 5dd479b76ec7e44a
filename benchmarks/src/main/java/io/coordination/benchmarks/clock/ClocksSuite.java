package io.coordination.benchmarks.clock;

import io.coordination.benchmarks.report.Comparison;
import io.coordination.benchmarks.report.ComparisonResult;
import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Setting;
import io.coordination.benchmarks.report.Subject;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.runner.RunnerException;

/** Compares vector clocks with plain arrays of counts. */
public final class ClocksSuite {

    private static final List<Integer> MEMBER_COUNTS = List.of(3, 16, 128);

    private final Comparison comparison;
    private final ResultPage page = new ResultPage("Comparing and merging vector clocks");
    private final GoalTable goals = new GoalTable();

    public ClocksSuite(Comparison comparison) {
        this.comparison = comparison;
    }

    public ResultPage run() throws RunnerException {
        page.addList(List.of(
                "Pekko " + Machine.version(org.apache.pekko.cluster.VectorClock.class)
                        + ". Its clock is a sorted map from names to counts, and is internal to its cluster"
                        + " module.",
                "The arrays show the best that the machine can achieve: they have no names, so the"
                        + " caller must know that both cover the same members."
                        + " In every subject, merging allocates a new array or clock.",
                "The clocks derive from one clock created for these members, like the clocks of a"
                        + " single manager. A deserialized clock has its own names, which must then be compared"
                        + " as well."));
        for (String method : List.of("compare", "merge")) {
            for (int members : MEMBER_COUNTS) {
                measure(method, members);
            }
        }
        goals.addTo(page);
        return page;
    }

    private void measure(String method, int members) throws RunnerException {
        Subject array = subject(method, "Arrays", "`long[]` (reference)");
        Subject clock = subject(method, "", "**`VectorClock`**");
        Subject pekko = subject(method, "Pekko", "Pekko's `VectorClock`");
        String label = "`" + method + "` on clocks of " + members + " members";
        ComparisonResult result = comparison.addTo(
                page,
                List.of(array, clock, pekko),
                new Setting(label, 1, Map.of("members", Integer.toString(members))));
        goals.addLowerBound(
                "throughput relative to the array, " + method + ", " + members + " members",
                0.5,
                result.relativeThroughput(clock));
    }

    private static Subject subject(String method, String suffix, String label) {
        return new Subject(ClockBenchmark.class, method + suffix, label, method + "Arrays");
    }
}
