package io.coordination.operation;

/**
 * The configuration of {@link OperationScheduler}, which decides in which order operations run.
 *
 * @param executorName the name of the executor, used in messages
 * @param concurrency the maximum number of concurrently running operations
 * @param capacity the maximum number of operations waiting for an execution slot or for dependencies
 * @param reservedForCritical the part of the capacity that is reserved for critical operations
 * @param evictsLowerPriority whether a higher-priority operation evicts a lower-priority one from a full queue
 * @param agingNanos the waiting time that is equivalent to one priority level; 0 if priorities are strict
 * @param maxRetainedIds the maximum number of retained ids of finished operations
 * @param retentionNanos how long those ids are retained
 */
record SchedulingRules(
        String executorName,
        int concurrency,
        int capacity,
        int reservedForCritical,
        boolean evictsLowerPriority,
        long agingNanos,
        int maxRetainedIds,
        long retentionNanos) {

    /** Returns the maximum number of non-critical operations that may run concurrently. */
    int nonCriticalSlots() {
        return concurrency > 1 ? concurrency - 1 : 1;
    }

    /**
     * Defines the queue order. The rank of an operation never changes while it waits, and the comparison never reads a
     * clock.
     */
    int compare(OperationTask first, OperationTask second) {
        int byBand = Integer.compare(priorityBand(first.priority), priorityBand(second.priority));
        int byRank = byBand != 0 ? byBand : Long.compare(rank(first), rank(second));
        return byRank != 0 ? byRank : Long.compare(first.sequence, second.sequence);
    }

    private int priorityBand(Priority priority) {
        // Operations are ordered by band first. With aging, all non-critical priorities share one band.
        return agingNanos == 0 ? priority.level : Math.min(priority.level, Priority.HIGH.level);
    }

    private long rank(OperationTask task) {
        return agingNanos == 0 || task.priority == Priority.CRITICAL
                ? 0
                : task.submittedAt + (task.priority.level - Priority.HIGH.level) * agingNanos;
    }
}
