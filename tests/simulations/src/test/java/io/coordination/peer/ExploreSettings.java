package io.coordination.peer;

import java.util.List;

/** The bounds of the explorations that run in each build, and of the longer ones. */
final class ExploreSettings {

    static final ExploreBounds WAITING = new ExploreBounds(1, 2, 1, 2, 1, Recovery.Mode.WAIT);
    static final ExploreBounds READING = new ExploreBounds(1, 1, 1, 2, 1, Recovery.Mode.READ_OR_WAIT);

    /** No voter restarts and no time passes, but each requester may request the lease twice. */
    static final ExploreBounds REPEATED_REQUESTS = new ExploreBounds(2, 3, 0, 2, 0, Recovery.Mode.WAIT);

    /** A weakened rule, and the bounds within which the exploration detects it. */
    record Weakened(Mutation mutation, ExploreBounds bounds) {

        @Override
        public String toString() {
            return mutation.rule();
        }
    }

    private ExploreSettings() {}

    static List<ExploreBounds> large() {
        return List.of(
                WAITING.withTicks(3), WAITING.withRequests(2).withSends(3), READING.withTicks(3), READING.withSends(2));
    }

    /** Returns the weakened rules that are detected in a build. */
    static List<Weakened> weakened() {
        return List.of(
                weakened("R1 the quorum is one voter short", WAITING),
                weakened("R3 grants from before its FREE count", REPEATED_REQUESTS),
                weakened("R6 a holder yields too", WAITING),
                weakened("V1 the voter prefers the earlier ticket", WAITING),
                weakened("V5 no floor", WAITING),
                weakened("S5 a tick less of quarantine", WAITING.withSends(1)),
                weakened("S2 the incarnation of the reader is not noted", READING),
                weakened("S3 one answer less", READING));
    }

    /** Returns the weakened rules that take longer to detect, or are not detected within these bounds. */
    static List<Weakened> rarelyDetected() {
        return List.of(
                weakened("V2 the exclusion is one tick short", WAITING),
                weakened("V4 a FREE matches the owner only", REPEATED_REQUESTS),
                weakened("R2 the lease counts from the receipt", WAITING.withTicks(2)),
                weakened("R3 grants from before its yield count", WAITING),
                weakened("GRANT without the incarnations it knows", READING.withSends(2)),
                weakened("S4 leases are not adopted", READING.withSends(2)),
                weakened("V3 a pushed grant echoes a newer stamp", WAITING.withTicks(2)),
                weakened("R4 the deadline uses a late timer", WAITING.withTicks(2)),
                weakened("R5 FREE is sent before the holder stops", WAITING),
                weakened("R1 messages are counted instead of voters", WAITING));
    }

    private static Weakened weakened(String rule, ExploreBounds bounds) {
        return new Weakened(Mutations.named(rule), bounds);
    }
}
