package io.coordination.causal;

import io.coordination.Mutation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs more {@link CausalWalk}s (randomized simulations) than fit into a regular build. Started by
 * {@code scripts/simulate --messages}.
 */
public final class SimulateMessages {

    private SimulateMessages() {}

    public static void main(String[] arguments) {
        List<String> options = Arrays.asList(arguments);
        long seedCount = longOption(options, "--seeds", 10_000);
        long firstSeed = longOption(options, "--seed", 0);
        if (options.contains("--mutations")) {
            CausalMutations.all()
                    .forEach(mutation -> System.out.println(
                            mutation.mutant().run(() -> formatMutationRow(mutation, firstSeed, seedCount))));
            return;
        }
        Map<String, Long> counts = new TreeMap<>();
        int failed = 0;
        long start = System.nanoTime();
        for (long seed = firstSeed; seed < firstSeed + seedCount; seed++) {
            CausalWalk walk = new CausalWalk(seed);
            try {
                walk.run(CausalWalk.STEPS);
            } catch (AssertionError violation) {
                // Print the full trace of the first violation, and only the first line of later ones.
                String message = String.valueOf(violation.getMessage());
                System.out.println(
                        failed++ == 0 ? message : message.lines().findFirst().orElse(message));
            }
            if (options.contains("--each")) {
                System.out.printf("seed %d after %.1f s: %s%n", seed, (System.nanoTime() - start) / 1e9, walk.counts);
            }
            walk.counts.forEach((counterName, count) -> counts.merge(counterName, count, Long::sum));
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        System.out.printf("%,d walks in %,.0f s, %d failed: %s%n", seedCount, seconds, failed, counts);
        System.exit(failed == 0 ? 0 : 1);
    }

    /** Returns a table row with the number of walks needed for each of five detections of the mutation. */
    private static String formatMutationRow(Mutation mutation, long firstSeed, long seedCount) {
        List<Long> walkCounts = new ArrayList<>();
        List<String> violations = new ArrayList<>();
        long start = firstSeed;
        for (long seed = firstSeed; seed < firstSeed + seedCount && walkCounts.size() < 5; seed++) {
            String violation = findViolation(seed);
            if (violation != null) {
                walkCounts.add(seed - start + 1);
                violations.add(violation);
                start = seed + 1;
            }
        }
        return "| " + mutation + " | " + walkCounts + " |\n    " + String.join("\n    ", violations);
    }

    /** Returns the first line of the violation that a walk finds, or null if it finds none. */
    static @Nullable String findViolation(long seed) {
        try {
            new CausalWalk(seed).run(CausalWalk.STEPS);
            return null;
        } catch (AssertionError violation) {
            return String.valueOf(violation.getMessage()).lines().findFirst().orElse("");
        } catch (RuntimeException failure) {
            return failure.toString();
        }
    }

    private static long longOption(List<String> options, String name, long defaultValue) {
        int index = options.indexOf(name);
        return index < 0 ? defaultValue : Long.parseLong(options.get(index + 1).replace("_", ""));
    }
}
