package io.coordination.test.simulation;

import java.util.Arrays;

/**
 * Faults that the guarantees do not cover. After such a fault, two processes may consider their leases valid, or tokens
 * may decrease. The {@link FencedRegister} is still checked.
 */
enum Exemption {
    /** A clock rate deviates from true time by more than one percent. */
    CLOCK_RATES(true, false),

    /**
     * Wall clocks differ by more than the configured limit, and a voter without a data directory has lost the lower
     * bounds for its fencing tokens.
     */
    WALL_CLOCKS(false, true),

    /**
     * The monotonic clock of a suspended machine stopped and its wall clock was set back, so the length of the
     * suspension cannot be detected.
     */
    BOTH_CLOCKS_LIE(true, false),

    /** Two processes of the same voter are running. */
    TWO_LIVE_PROCESSES(true, true),

    /** An earlier process of a voter has survived a cold start. */
    FRESH_WITH_SURVIVOR(true, true);

    final boolean allowsTwoHolders;
    final boolean allowsDecreasingTokens;

    Exemption(boolean allowsTwoHolders, boolean allowsDecreasingTokens) {
        this.allowsTwoHolders = allowsTwoHolders;
        this.allowsDecreasingTokens = allowsDecreasingTokens;
    }

    boolean isApplicable(OccurredFaults faults) {
        return switch (this) {
            case CLOCK_RATES -> faults.rateBeyondOnePercent;
            case WALL_CLOCKS -> faults.wallClocksTooFarApart && faults.tokenBoundsLost;
            case BOTH_CLOCKS_LIE -> faults.clockSetBackAndStopped;
            case TWO_LIVE_PROCESSES -> faults.duplicateVoterProcess && !faults.coldStartAllowed;
            case FRESH_WITH_SURVIVOR -> faults.duplicateVoterProcess && faults.coldStartAllowed;
        };
    }

    /** The faults that occurred in one run. */
    static final class OccurredFaults {
        boolean rateBeyondOnePercent;
        boolean wallClocksTooFarApart;
        boolean tokenBoundsLost;
        boolean clockSetBackAndStopped;
        boolean duplicateVoterProcess;
        boolean coldStartAllowed;

        boolean allowsTwoHolders() {
            return Arrays.stream(values())
                    .anyMatch(exemption -> exemption.allowsTwoHolders && exemption.isApplicable(this));
        }

        boolean allowsDecreasingTokens() {
            return Arrays.stream(values())
                    .anyMatch(exemption -> exemption.allowsDecreasingTokens && exemption.isApplicable(this));
        }
    }
}
