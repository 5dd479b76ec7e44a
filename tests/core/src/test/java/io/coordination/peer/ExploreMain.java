package io.coordination.peer;

import io.coordination.peer.Explorer.Reduction;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Runs the state space explorations that take too long for a build. Started by {@code scripts/simulate --explore}. */
final class ExploreMain {

    private ExploreMain() {}

    /**
     * Runs all explorations.
     *
     * @return whether all explorations of the unmodified code completed without a violation
     */
    static boolean run(ExecutorService executor) throws InterruptedException {
        long startedAt = System.nanoTime();
        List<Future<Boolean>> unmodified = new ArrayList<>();
        for (ExplorationBounds bounds : ExplorationSettings.largeBounds()) {
            unmodified.add(executor.submit(() -> {
                ExplorationResult result = exploreAndReport("unmodified", bounds);
                return result.complete() && result.violation() == null;
            }));
        }
        boolean hasPassed = allPassed(unmodified);
        System.out.printf("total: %,.0f s%n", (System.nanoTime() - startedAt) / 1e9);
        // Run sequentially, because a mutant applies to all threads
        Stream.concat(ExplorationSettings.weakened().stream(), ExplorationSettings.rarelyDetected().stream())
                .forEach(rule -> rule.mutation().mutant().run(() -> exploreAndReport(rule.toString(), rule.bounds())));
        return hasPassed;
    }

    private static boolean allPassed(List<Future<Boolean>> results) throws InterruptedException {
        boolean hasPassed = true;
        for (Future<Boolean> result : results) {
            try {
                hasPassed &= result.get();
            } catch (ExecutionException failure) {
                throw new IllegalStateException(failure.getCause());
            }
        }
        return hasPassed;
    }

    private static ExplorationResult exploreAndReport(String name, ExplorationBounds bounds) {
        long startedAt = System.nanoTime();
        long cpuAtStart = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        ExplorationResult result = new Explorer(bounds, Reduction.ALL).run();
        double seconds = (System.nanoTime() - startedAt) / 1e9;
        double cpuSeconds = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - cpuAtStart) / 1e9;
        StringBuilder text = new StringBuilder();
        text.append(String.format(
                "%s: %s%n    %s after %,d rows, %,.1f s (CPU time %,.1f s), %,d moves%n",
                name,
                bounds.describe(),
                result.violation() == null ? "complete without a violation" : result.violation(),
                result.rows(),
                seconds,
                cpuSeconds,
                result.moves()));
        if (result.violation() == null) {
            text.append(String.format(
                    "    %,d retained rows represent %.2g states; %,d node states; the lease is held"
                            + " in %,d rows; acquired %,d times, %,d of them after the other requester; lost %,d"
                            + " times, expired in %,d rows; %,d states of rejoined voters%n",
                    result.kept(),
                    result.states(),
                    result.nodeStates(),
                    result.holding(),
                    result.grants(),
                    result.handOvers(),
                    result.losses(),
                    result.ended(),
                    result.rejoined()));
        } else {
            result.path().forEach(step -> text.append("        ").append(step).append('\n'));
        }
        System.out.print(text);
        return result;
    }
}
