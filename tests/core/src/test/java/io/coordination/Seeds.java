package io.coordination;

/**
 * Chooses how many seeds a simulation runs: a tenth by default, all with {@code -Dwalk.seeds=all}, or a number such as
 * {@code -Dwalk.seeds=100000}.
 */
public final class Seeds {

    private static final String REQUESTED = System.getProperty("walk.seeds", "");

    private Seeds() {}

    public static int outOf(int all) {
        return switch (REQUESTED) {
            case "" -> (all + 9) / 10;
            case "all" -> all;
            default -> Integer.parseInt(REQUESTED);
        };
    }

    /** Whether only a tenth of the seeds runs, which may be too few for a rare event. */
    public static boolean areReduced() {
        return REQUESTED.isEmpty();
    }
}
