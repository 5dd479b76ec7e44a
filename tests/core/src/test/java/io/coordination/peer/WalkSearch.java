package io.coordination.peer;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs seeded, randomized simulations ({@link PeerWalk}) until one of them violates an invariant. */
final class WalkSearch {

    static final int STEPS = 320;

    /**
     * Only every nth walk ends with a fault-free phase, because that phase takes ten times as long as the walk itself.
     */
    static final int FAULT_FREE_PHASE_INTERVAL = 8;

    private WalkSearch() {}

    /**
     * A violation found by a walk.
     *
     * @param seed the seed of the walk
     * @param message the violated invariant
     */
    record Violation(long seed, String message) {

        /** Reruns the walk to get its trace, and appends a test that fails until the rules are fixed. */
        String describe(PeerWalkSetting setting) {
            PeerWalk walk = new PeerWalk(seed, setting, new TreeMap<>(), true);
            findViolation(walk, true);
            return "Seed " + seed + " in " + setting + ": " + message + "\n" + walk.trace()
                    + "\n@Test\nvoid seed" + seed + "IsSafe() {\n    assertThat(WalkSearch.search(" + seed + ", 1, "
                    + setting
                    + ", 1, new TreeMap<>())).isNull();\n}\n";
        }
    }

    static @Nullable Violation search(
            long firstSeed,
            long seedCount,
            PeerWalkSetting setting,
            int faultFreePhaseInterval,
            Map<String, Integer> counts) {
        for (long seed = firstSeed; seed < firstSeed + seedCount; seed++) {
            String message =
                    findViolation(new PeerWalk(seed, setting, counts, false), seed % faultFreePhaseInterval == 0);
            if (message != null) {
                return new Violation(seed, message);
            }
        }
        return null;
    }

    private static @Nullable String findViolation(PeerWalk walk, boolean hasFaultFreePhase) {
        try {
            walk.run(STEPS);
            if (hasFaultFreePhase) {
                walk.runWithoutFaults();
            }
            return null;
        } catch (PeerViolation violation) {
            return violation.getMessage();
        }
    }
}
