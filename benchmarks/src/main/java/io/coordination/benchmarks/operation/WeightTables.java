package io.coordination.benchmarks.operation;

import io.coordination.benchmarks.report.Page;
import io.coordination.benchmarks.report.Spread;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Reports the memory and time that queued operations and their dependencies cost. */
final class WeightTables {

    private static final int CAPACITY = 200_000;

    /** A pass has only 10,000 operations, so the JIT needs many passes to compile everything. */
    private static final int WARM_UP = 40;

    private static final int PASSES = 15;

    private WeightTables() {}

    static void addTo(Page page) throws InterruptedException {
        page.table(
                "Heap bytes per queued body, with 100,000 queued",
                List.of("", "single priority", "mixed priorities"),
                List.of(
                        List.of(
                                "a `FutureTask` in a `PriorityBlockingQueue` (reference)",
                                Spread.number(QueueWeight.ofOnePriority(new PriorityPool(CAPACITY))),
                                Spread.number(QueueWeight.ofMixedPriorities(new PriorityPool(CAPACITY)))),
                        List.of(
                                "**operation**",
                                Spread.number(QueueWeight.ofOnePriority(Operations.withMeters(CAPACITY))),
                                Spread.number(QueueWeight.ofMixedPriorities(Operations.withMeters(CAPACITY))))));
        edges(page, false, "Dependencies, submitted one by one");
        edges(page, true, "Dependencies, submitted together");
        page.paragraph("10,001 operations with ids, and 10,000 dependencies between them."
                + " The figures per dependency are the extra cost compared with independent operations."
                + " Bytes include the operations themselves, which list their dependencies.");
    }

    private static void edges(Page page, boolean together, String heading) throws InterruptedException {
        Map<Edges, List<Edges.Cost>> all = new EnumMap<>(Edges.class);
        for (int pass = 0; pass < WARM_UP + PASSES; pass++) {
            Edges.Cost baseline = Edges.NONE.measure(together);
            for (Edges shape : Edges.values()) {
                Edges.Cost cost = shape == Edges.NONE
                        ? baseline.perOperation()
                        : shape.measure(together).perEdge(baseline);
                if (pass >= WARM_UP) {
                    all.computeIfAbsent(shape, key -> new ArrayList<>()).add(cost);
                }
            }
        }
        List<List<String>> rows = new ArrayList<>();
        all.forEach((shape, costs) -> rows.add(List.of(
                shape.label() + (shape == Edges.NONE ? ", per operation" : ", per dependency"),
                format(costs, Edges.Cost::submitting),
                format(costs, Edges.Cost::running),
                format(costs, Edges.Cost::bytes))));
        page.table(heading, List.of("", "ns to submit", "ns to run", "bytes of heap"), rows);
    }

    private static String format(List<Edges.Cost> costs, ToDoubleFunction<Edges.Cost> value) {
        return Spread.of(costs.stream().mapToDouble(value).boxed().toList()).format();
    }
}
