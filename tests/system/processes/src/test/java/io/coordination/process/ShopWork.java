package io.coordination.process;

import io.coordination.process.RecordedSteps.Row;
import io.coordination.process.RecordedSteps.Step;
import io.coordination.process.RecordedSteps.Work;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the steps that {@link ShopLoad} records, and adds each violation to the history. Not thread-safe. */
final class ShopWork {

    /** The second rise shows that all instances have cached the first, and the third that all have evicted it. */
    private static final int PRICE_RISES = 3;

    private final Cluster cluster;
    private final RecordedSteps steps;

    ShopWork(Cluster cluster) {
        this.cluster = cluster;
        this.steps = new RecordedSteps(cluster);
    }

    /** Waits until each instance has made a deposit with its timer, and has evicted a price from all caches. */
    void awaitProgress() {
        List<Row> before = steps.rows(Step.TIMER_SET, Step.PRICE_SET);
        for (String node : cluster.nodes) {
            cluster.await(node + " has made a deposit", () -> countSince(before, Step.TIMER_SET, node) > 0);
            cluster.await(
                    "all instances have the current price of " + node + " in their caches",
                    () -> countSince(before, Step.PRICE_SET, node) >= PRICE_RISES);
        }
    }

    private long countSince(List<Row> before, Step step, String node) {
        return steps.rows(step).stream()
                .filter(row -> row.work().key().equals(node) && !before.contains(row))
                .count();
    }

    /** Checks all work so far, after the last instance has been replaced. Returns a summary. */
    String check(Product running) {
        steps.rows(Step.UNFENCED)
                .forEach(row -> steps.report("A deposit of " + row.work().key() + " with " + row.product()
                        + " was not fenced: its lock must have one fence row, with the token of its lease."));
        steps.awaitAll(steps.works(Step.TIMER_SET), "timers are still pending or lost", Step.TIMER_FIRED);
        steps.reportRepeated("The timer %s fired twice.", Step.TIMER_FIRED);
        checkTimersOfOtherVersion(running);
        steps.reportRepeated("An update was lost: two deposits wrote %s.", Step.DEPOSITED);
        return "%d deposits, %d timers fired, %d prices evicted so far"
                .formatted(
                        steps.rows(Step.DEPOSITED).size(),
                        steps.rows(Step.TIMER_FIRED).size(),
                        steps.rows(Step.PRICE_SET).size());
    }

    private void checkTimersOfOtherVersion(Product running) {
        Set<Work> setByOtherVersion = steps.rows(Step.TIMER_SET).stream()
                .filter(row -> !row.product().equals(running.name()))
                .map(Row::work)
                .collect(Collectors.toSet());
        if (steps.rows(Step.TIMER_FIRED).stream()
                .noneMatch(row -> row.product().equals(running.name()) && setByOtherVersion.contains(row.work()))) {
            steps.report("No instance of " + running.name() + " has handled a timer that the other version set.");
        }
    }
}
