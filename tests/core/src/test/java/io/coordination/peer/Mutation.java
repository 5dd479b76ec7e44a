package io.coordination.peer;

import io.coordination.Mutant;

/**
 * A weakened rule of the protocol.
 *
 * @param rule the number of the rule and a description of the weakening
 * @param expected a regular expression for the violation that the search finds
 * @param isRare whether detection takes more than a few hundred {@linkplain PeerWalk random walks}. If so,
 *     {@code scripts/simulate --mutations} searches for it, and a witness (a scripted scenario) demonstrates it in the
 *     build
 * @param setting the setting in which to search
 * @param mutant the code without the rule
 */
record Mutation(String rule, String expected, boolean isRare, PeerWalkSetting setting, Mutant mutant) {

    /**
     * Returns how often a walk includes a fault-free phase. Liveness violations show only in such a phase, whereas
     * safety violations need none.
     */
    int healInterval() {
        return expected.startsWith("an instance was not served") ? 1 : Integer.MAX_VALUE;
    }

    @Override
    public String toString() {
        return rule;
    }
}
