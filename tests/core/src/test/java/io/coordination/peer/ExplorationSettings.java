package io.coordination.peer;

import java.util.List;

/** The bounds of the explorations that run in each build, and of the longer ones. */
final class ExplorationSettings {

    static final ExplorationBounds RECOVERY_BY_WAITING = new ExplorationBounds(1, 2, 1, 2, 1, Recovery.Mode.WAIT);
    static final ExplorationBounds RECOVERY_BY_READING =
            new ExplorationBounds(1, 1, 1, 2, 1, Recovery.Mode.READ_OR_WAIT);

    /** No voter restarts and no time passes, but each requester may request the lease twice. */
    static final ExplorationBounds REPEATED_REQUESTS = new ExplorationBounds(2, 3, 0, 2, 0, Recovery.Mode.WAIT);

    /**
     * A protocol rule that a {@link Mutation} weakens, and the bounds within which the exploration detects the
     * resulting violation.
     */
    record WeakenedRule(Mutation mutation, ExplorationBounds bounds) {

        @Override
        public String toString() {
            return mutation.rule();
        }
    }

    private ExplorationSettings() {}

    static List<ExplorationBounds> largeBounds() {
        return List.of(
                RECOVERY_BY_WAITING.withTicks(3),
                RECOVERY_BY_WAITING.withRequests(2).withSends(3),
                RECOVERY_BY_READING.withTicks(3),
                RECOVERY_BY_READING.withSends(2));
    }

    /** Returns the weakened rules that are detected in a build. */
    static List<WeakenedRule> weakened() {
        return List.of(
                weakened("R1 the quorum is one voter short", RECOVERY_BY_WAITING),
                weakened("R3 grants from before its FREE count", REPEATED_REQUESTS),
                weakened("R6 a holder yields too", RECOVERY_BY_WAITING),
                weakened("V1 the voter prefers the earlier ticket", RECOVERY_BY_WAITING),
                weakened("V5 no floor", RECOVERY_BY_WAITING),
                weakened("S5 a tick less of quarantine", RECOVERY_BY_WAITING.withSends(1)),
                weakened("S2 the incarnation of the reader is not noted", RECOVERY_BY_READING),
                weakened("S3 one answer less", RECOVERY_BY_READING));
    }

    /** Returns the weakened rules that take longer to detect, or are not detected within these bounds. */
    static List<WeakenedRule> rarelyDetected() {
        return List.of(
                weakened("V2 the exclusion is one tick short", RECOVERY_BY_WAITING),
                weakened("V4 a FREE matches the owner only", REPEATED_REQUESTS),
                weakened("R2 the lease counts from the receipt", RECOVERY_BY_WAITING.withTicks(2)),
                weakened("R3 grants from before its yield count", RECOVERY_BY_WAITING),
                weakened("GRANT without the incarnations it knows", RECOVERY_BY_READING.withSends(2)),
                weakened("S4 leases are not adopted", RECOVERY_BY_READING.withSends(2)),
                weakened("V3 a pushed grant echoes a newer stamp", RECOVERY_BY_WAITING.withTicks(2)),
                weakened("R4 the deadline uses a late timer", RECOVERY_BY_WAITING.withTicks(2)),
                weakened("R5 FREE is sent before the holder stops", RECOVERY_BY_WAITING),
                weakened("R1 messages are counted instead of voters", RECOVERY_BY_WAITING));
    }

    private static WeakenedRule weakened(String rule, ExplorationBounds bounds) {
        return new WeakenedRule(Mutations.named(rule), bounds);
    }
}
