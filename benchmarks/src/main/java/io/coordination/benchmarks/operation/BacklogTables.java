package io.coordination.benchmarks.operation;

import io.coordination.benchmarks.operation.BacklogBenchmark.Cost;
import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.JvmLauncher;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/** Compares the cost of queuing an additional task as the queue grows, for the baseline pool and for operations. */
final class BacklogTables {

    /**
     * Enough for a million operations and their associated objects, plus the same again as garbage collection headroom.
     */
    private static final List<String> HEAP_OPTIONS = List.of("-Xms3g", "-Xmx3g");

    private static final int SHORT_QUEUE = 1_000;
    private static final int LONG_QUEUE = 1_000_000;

    private final List<Map<Integer, Cost>> poolCosts = new ArrayList<>();
    private final List<Map<Integer, Cost>> operationCosts = new ArrayList<>();

    BacklogTables(int rounds) throws IOException, InterruptedException {
        for (int round = 0; round < rounds; round++) {
            poolCosts.add(run(true));
            operationCosts.add(run(false));
            System.out.println("Backlog, round " + (round + 1) + ": " + poolCosts.get(round) + " vs. "
                    + operationCosts.get(round));
        }
    }

    void addTo(ResultPage page, GoalTable goals) {
        addTable(page, "Time to enqueue one more, with mixed priorities, in nanoseconds", Cost::enqueueNanos);
        addTable(page, "Time to dequeue and run the next one, with an empty body, in nanoseconds", Cost::dequeueNanos);
        page.addParagraph("Each runs in its own JVM with 3 GiB of heap, with meters."
                + " The only turn is held while the queue grows, and then the queue drains."
                + " Values are the median of five samples of 1,000 at each length.");
        // With logarithmic growth, the cost at a million is twice the cost at a thousand
        goals.addUpperBound(
                "enqueue cost at length 1,000,000 relative to length 1,000 (logarithmic growth)",
                2,
                Spread.ofPairs(
                        values(operationCosts, LONG_QUEUE, Cost::enqueueNanos),
                        values(operationCosts, SHORT_QUEUE, Cost::enqueueNanos),
                        (longQueueCost, shortQueueCost) -> longQueueCost / shortQueueCost));
    }

    private void addTable(ResultPage page, String heading, ToDoubleFunction<Cost> metric) {
        List<List<String>> rows = new ArrayList<>();
        for (int queued : BacklogBenchmark.QUEUE_LENGTHS) {
            List<Double> baseline = values(poolCosts, queued, metric);
            List<Double> measured = values(operationCosts, queued, metric);
            rows.add(List.of(
                    String.format(Locale.ROOT, "%,d queued", queued),
                    Spread.of(baseline).format(),
                    Spread.of(measured).format(),
                    Spread.ofPairs(measured, baseline, (measuredCost, baselineCost) -> measuredCost / baselineCost)
                            .format()));
        }
        page.addTable(heading, List.of("", "pool (reference)", "**operations**", "relative to the reference"), rows);
    }

    private static List<Double> values(List<Map<Integer, Cost>> roundCosts, int queued, ToDoubleFunction<Cost> metric) {
        return roundCosts.stream()
                .map(costs -> metric.applyAsDouble(Objects.requireNonNull(costs.get(queued))))
                .toList();
    }

    private static Map<Integer, Cost> run(boolean baseline) throws IOException, InterruptedException {
        return BacklogBenchmark.parse(JvmLauncher.run(
                System.getProperty("java.class.path"),
                HEAP_OPTIONS,
                BacklogBenchmark.class,
                Boolean.toString(baseline)));
    }
}
