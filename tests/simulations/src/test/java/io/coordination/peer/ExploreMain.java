package io.coordination.peer;

import io.coordination.peer.Explorer.Reduction;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Explorations that take too long for a build. {@code scripts/simulate --explore} runs them. */
final class ExploreMain {

    private ExploreMain() {}

    /** @return whether all explorations of the unmodified code completed without a violation */
    static boolean run(ExecutorService threads) throws InterruptedException {
        long begun = System.nanoTime();
        List<Future<Boolean>> asShipped = new ArrayList<>();
        for (ExploreBounds bounds : ExploreSettings.large()) {
            asShipped.add(threads.submit(() -> {
                Explored seen = report("unmodified", bounds);
                return seen.complete() && seen.violation() == null;
            }));
        }
        boolean fine = areFine(asShipped);
        System.out.printf("total: %,.0f s%n", (System.nanoTime() - begun) / 1e9);
        // Run sequentially, because a mutant applies to all threads
        Stream.concat(ExploreSettings.weakened().stream(), ExploreSettings.rarer().stream())
                .forEach(one -> one.mutation().mutant().run(() -> report(one.toString(), one.bounds())));
        return fine;
    }

    private static boolean areFine(List<Future<Boolean>> all) throws InterruptedException {
        boolean fine = true;
        for (Future<Boolean> one : all) {
            try {
                fine &= one.get();
            } catch (ExecutionException failure) {
                throw new IllegalStateException(failure.getCause());
            }
        }
        return fine;
    }

    private static Explored report(String name, ExploreBounds bounds) {
        long begun = System.nanoTime();
        long worked = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        Explored seen = new Explorer(bounds, Reduction.ALL).run();
        double seconds = (System.nanoTime() - begun) / 1e9;
        double busy = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - worked) / 1e9;
        StringBuilder text = new StringBuilder();
        text.append(String.format(
                "%s: %s%n    %s after %,d rows, %,.1f s (CPU time %,.1f s), %,d moves%n",
                name,
                bounds.inWords(),
                seen.violation() == null ? "complete without a violation" : seen.violation(),
                seen.rows(),
                seconds,
                busy,
                seen.deeds()));
        if (seen.violation() == null) {
            text.append(String.format(
                    "    %,d retained rows represent %.2g states; %,d node states; the lease is held" + " in %,d rows; acquired %,d times, %,d of them after the other requester; lost %,d" + " times, expired in %,d rows; %,d states of rejoined voters%n",
                    seen.kept(),
                    seen.states(),
                    seen.nodeStates(),
                    seen.holding(),
                    seen.grants(),
                    seen.handOvers(),
                    seen.losses(),
                    seen.ended(),
                    seen.cameIn()));
        } else {
            seen.path().forEach(step -> text.append("        ").append(step).append('\n'));
        }
        System.out.print(text);
        return seen;
    }
}
