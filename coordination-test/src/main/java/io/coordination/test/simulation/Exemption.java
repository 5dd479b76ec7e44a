package io.coordination.test.simulation;

import java.util.Arrays;

/**
 * Faults that the guarantees exclude. After such a fault, two processes may consider their leases valid, or tokens may
 * decrease. The fenced register is still checked.
 */
enum Exemption {
    /** A clock rate deviates from true time by more than one percent. */
    CLOCK_RATES(true, false) {
        @Override
        boolean holds(Happened happened) {
            return happened.rateBeyondOnePercent;
        }
    },

    /**
     * Wall clocks differ by more than the configured limit, and a voter without a data directory has lost its floors.
     */
    WALL_CLOCKS(false, true) {
        @Override
        boolean holds(Happened happened) {
            return happened.wallClocksTooFarApart && happened.floorsForgotten;
        }
    },

    /**
     * The monotonic clock of a suspended machine stopped and its wall clock was set back, so the length of the
     * suspension cannot be detected.
     */
    BOTH_CLOCKS_LIE(true, false) {
        @Override
        boolean holds(Happened happened) {
            return happened.setBackAndStoodStill;
        }
    },

    /** Two processes of the same voter are running. */
    TWO_LIVE_PROCESSES(true, true) {
        @Override
        boolean holds(Happened happened) {
            return happened.twoLiveProcessesOfAVoter && !happened.fresh;
        }
    },

    /** An earlier process of a voter has survived a cold start. */
    FRESH_WITH_SURVIVOR(true, true) {
        @Override
        boolean holds(Happened happened) {
            return happened.twoLiveProcessesOfAVoter && happened.fresh;
        }
    };

    final boolean allowsTwoHolders;
    final boolean allowsFallingTokens;

    Exemption(boolean allowsTwoHolders, boolean allowsFallingTokens) {
        this.allowsTwoHolders = allowsTwoHolders;
        this.allowsFallingTokens = allowsFallingTokens;
    }

    abstract boolean holds(Happened happened);

    /** The faults that occurred in one run. */
    static final class Happened {
        boolean rateBeyondOnePercent;
        boolean wallClocksTooFarApart;
        boolean floorsForgotten;
        boolean setBackAndStoodStill;
        boolean twoLiveProcessesOfAVoter;
        boolean fresh;

        boolean allowsTwoHolders() {
            return Arrays.stream(values()).anyMatch(one -> one.allowsTwoHolders && one.holds(this));
        }

        boolean allowsFallingTokens() {
            return Arrays.stream(values()).anyMatch(one -> one.allowsFallingTokens && one.holds(this));
        }
    }
}
