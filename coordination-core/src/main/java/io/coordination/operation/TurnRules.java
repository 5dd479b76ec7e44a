package io.coordination.operation;

/**
 * The configuration of {@link Turns}.
 *
 * @param executor its name, for messages
 * @param concurrency how many operations run at a time
 * @param capacity how many operations may wait for a turn, or for others
 * @param reservedForCritical how many of these places only critical operations get
 * @param evicts whether a more urgent operation takes the place of a less urgent one in a full queue
 * @param agingNanos the waiting time that a level of priority is worth; 0 if priorities are strict
 * @param remembered how many ids of operations that are over stay known
 * @param rememberNanos for how long
 */
record TurnRules(
        String executor,
        int concurrency,
        int capacity,
        int reservedForCritical,
        boolean evicts,
        long agingNanos,
        int remembered,
        long rememberNanos) {

    /** How many operations that are not critical may run at a time. */
    int slotsForAll() {
        return concurrency > 1 ? concurrency - 1 : 1;
    }

    /** The order of the queue. The rank of an operation never changes while it waits, and no comparison reads a clock. */
    int compare(Turn one, Turn other) {
        int byBand = Integer.compare(band(one.priority), band(other.priority));
        int byRank = byBand != 0 ? byBand : Long.compare(rank(one), rank(other));
        return byRank != 0 ? byRank : Long.compare(one.sequence, other.sequence);
    }

    private int band(Priority priority) {
        // With aging, only critical operations have a band of their own.
        return agingNanos == 0 ? priority.level : Math.min(priority.level, Priority.HIGH.level);
    }

    private long rank(Turn turn) {
        return agingNanos == 0 || turn.priority == Priority.CRITICAL
                ? 0
                : turn.submittedAt + (turn.priority.level - Priority.HIGH.level) * agingNanos;
    }
}
