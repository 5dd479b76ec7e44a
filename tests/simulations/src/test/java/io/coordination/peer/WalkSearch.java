package io.coordination.peer;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs walks until one violates something. */
final class WalkSearch {

    static final int STEPS = 320;

    /** A healed phase takes ten times as long as the walk before it. */
    static final int HEALS_ONE_IN = 8;

    private WalkSearch() {}

    /**
     * @param seed of the walk
     * @param what it violates
     */
    record Found(long seed, String what) {

        /** Runs it again for its trace; with a test that fails until the shipped rules are mended. */
        String inWords(PeerWalkSetting setting) {
            PeerWalk walk = new PeerWalk(seed, setting, new TreeMap<>(), true);
            violation(walk, true);
            return "Seed " + seed + " in " + setting + ": " + what + "\n" + walk.trace()
                    + "\n@Test\nvoid seed" + seed + "IsSafe() {\n    assertThat(WalkSearch.search(" + seed + ", 1, "
                    + setting
                    + ", 1, new TreeMap<>())).isNull();\n}\n";
        }
    }

    static @Nullable Found search(
            long first, long seeds, PeerWalkSetting setting, int healsOneIn, Map<String, Integer> counts) {
        for (long seed = first; seed < first + seeds; seed++) {
            String what = violation(new PeerWalk(seed, setting, counts, false), seed % healsOneIn == 0);
            if (what != null) {
                return new Found(seed, what);
            }
        }
        return null;
    }

    private static @Nullable String violation(PeerWalk walk, boolean heals) {
        try {
            walk.run(STEPS);
            if (heals) {
                walk.heal();
            }
            return null;
        } catch (PeerViolation violation) {
            return violation.getMessage();
        }
    }
}
