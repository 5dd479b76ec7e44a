package io.coordination.benchmarks.operation;

import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Reports the memory and time cost of queued operations and their dependencies. */
final class FootprintTables {

    private static final int CAPACITY = 200_000;

    /** A pass has only 10,000 operations, so the JIT needs many passes to compile everything. */
    private static final int WARM_UP_PASSES = 40;

    private static final int PASSES = 15;

    private FootprintTables() {}

    static void addTo(ResultPage page) throws InterruptedException {
        page.addTable(
                "Heap bytes per queued body, with 100,000 queued",
                List.of("", "single priority", "mixed priorities"),
                List.of(
                        List.of(
                                "a `FutureTask` in a `PriorityBlockingQueue` (reference)",
                                Spread.formatNumber(QueueFootprint.measureSinglePriority(new PriorityPool(CAPACITY))),
                                Spread.formatNumber(QueueFootprint.measureMixedPriorities(new PriorityPool(CAPACITY)))),
                        List.of(
                                "**operation**",
                                Spread.formatNumber(
                                        QueueFootprint.measureSinglePriority(OperationQueue.withMeters(CAPACITY))),
                                Spread.formatNumber(
                                        QueueFootprint.measureMixedPriorities(OperationQueue.withMeters(CAPACITY))))));
        addDependencyTable(page, false, "Dependencies, submitted one by one");
        addDependencyTable(page, true, "Dependencies, submitted together");
        page.addParagraph("10,001 operations with ids, and 10,000 dependencies between them."
                + " The figures per dependency are the extra cost compared with independent operations."
                + " Bytes include the operations themselves, which list their dependencies.");
    }

    private static void addDependencyTable(ResultPage page, boolean asBatch, String heading)
            throws InterruptedException {
        Map<DependencyShape, List<DependencyShape.Cost>> costsByShape = new EnumMap<>(DependencyShape.class);
        for (int pass = 0; pass < WARM_UP_PASSES + PASSES; pass++) {
            DependencyShape.Cost baseline = DependencyShape.NONE.measure(asBatch);
            for (DependencyShape shape : DependencyShape.values()) {
                DependencyShape.Cost cost = shape == DependencyShape.NONE
                        ? baseline.perOperation()
                        : shape.measure(asBatch).perDependency(baseline);
                if (pass >= WARM_UP_PASSES) {
                    costsByShape
                            .computeIfAbsent(shape, key -> new ArrayList<>())
                            .add(cost);
                }
            }
        }
        List<List<String>> rows = new ArrayList<>();
        costsByShape.forEach((shape, costs) -> rows.add(List.of(
                shape.label() + (shape == DependencyShape.NONE ? ", per operation" : ", per dependency"),
                format(costs, DependencyShape.Cost::submitNanos),
                format(costs, DependencyShape.Cost::runNanos),
                format(costs, DependencyShape.Cost::bytes))));
        page.addTable(heading, List.of("", "ns to submit", "ns to run", "bytes of heap"), rows);
    }

    private static String format(List<DependencyShape.Cost> costs, ToDoubleFunction<DependencyShape.Cost> metric) {
        return Spread.of(costs.stream().mapToDouble(metric).boxed().toList()).format();
    }
}
