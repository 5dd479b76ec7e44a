package io.coordination.process;

import io.coordination.process.RecordedSteps.Row;
import io.coordination.process.RecordedSteps.Step;
import io.coordination.process.RecordedSteps.Work;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the steps that {@link DurableLoad} records, and adds each violation to the history. Not thread-safe. */
final class DurableWork {

    private final Cluster cluster;
    private final RecordedSteps steps;

    DurableWork(Cluster cluster) {
        this.cluster = cluster;
        this.steps = new RecordedSteps(cluster);
    }

    /** Waits until the instance has an open operation and a backlog, and until the job has run again. */
    void awaitWorkInProgress(String node) {
        int ticks = steps.rows(Step.TICK).size();
        cluster.await(
                node + " has an open operation", () -> steps.works(Step.BEGUN).contains(leftOpen(node)));
        cluster.await("the job runs again", () -> steps.rows(Step.TICK).size() > ticks);
        cluster.await(node + " has published messages that are not handled yet", () -> {
            Set<Work> backlog = steps.works(Step.COMPLETED);
            backlog.removeAll(steps.works(Step.HANDLED));
            return backlog.stream().anyMatch(sale -> sale.key().equals(node));
        });
    }

    /** Checks all work so far, after the last instance has been replaced. Returns a summary. */
    String check(Product running) {
        int ticks = steps.rows(Step.TICK).size();
        Set<Work> begun = steps.works(Step.BEGUN);
        cluster.nodes.forEach(node -> begun.remove(leftOpen(node)));
        steps.awaitAll(begun, "operations are neither completed nor undone", Step.COMPLETED, Step.UNDONE);
        steps.awaitAll(steps.works(Step.COMPLETED), "committed messages are not handled", Step.HANDLED);
        cluster.await(
                "the job runs with " + running.name(),
                () -> steps.rows(Step.TICK).size() > ticks);

        steps.reportRepeated("The operation %s was completed or undone more than once.", Step.COMPLETED, Step.UNDONE);
        steps.reportRepeated("The message %s was handled twice.", Step.HANDLED);
        steps.reportRepeated("The tick %s ran twice.", Step.TICK);
        checkMessages();
        checkTakeover(running);
        return "%d operations completed, %d undone, %d durable messages handled, %d ticks so far"
                .formatted(
                        steps.rows(Step.COMPLETED).size(),
                        steps.rows(Step.UNDONE).size(),
                        steps.rows(Step.HANDLED).size(),
                        steps.rows(Step.TICK).size());
    }

    private void checkMessages() {
        List<Row> handled = steps.rows(Step.HANDLED);
        Set<Work> committed = steps.works(Step.COMPLETED);
        Map<String, Work> latest = new HashMap<>();
        for (Row row : handled) {
            Work message = row.work();
            Work previous = latest.put(message.key(), message);
            if (previous != null && previous.number() > message.number()) {
                steps.report("The message " + message + " was handled after the later message " + previous + ".");
            }
            if (!committed.contains(message)) {
                steps.report("The message " + message + " was handled although its transaction was rolled back.");
            }
        }
    }

    /** Only the running version can have undone the operation that the last replaced instance left open. */
    private void checkTakeover(Product running) {
        Set<Work> leftByOtherVersion = steps.rows(Step.BEGUN).stream()
                .filter(row -> row.work().number() == DurableLoad.LEFT_OPEN)
                .filter(row -> !row.product().equals(running.name()))
                .map(Row::work)
                .collect(Collectors.toSet());
        if (steps.rows(Step.UNDONE).stream()
                .noneMatch(row -> row.product().equals(running.name()) && leftByOtherVersion.contains(row.work()))) {
            steps.report(
                    "No instance of " + running.name() + " has undone an operation that the other version left open.");
        }
    }

    private Work leftOpen(String node) {
        return new Work(cluster.child(node).run().toString(), DurableLoad.LEFT_OPEN);
    }
}
