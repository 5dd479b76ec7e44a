package io.coordination.peer;

import java.time.Duration;

/**
 * The timing parameters of the protocol, in nanoseconds. Safety depends only on {@link #exclusion} and
 * {@link #quarantine}.
 *
 * @param exclusionPerMille how long a voter refuses other processes after a grant, in thousandths of the holder's lease
 *     duration
 * @param margin the safety margin by which a claim ends before its lease expires
 * @param retry the delay before an unanswered lease request ({@code Ask}) is retried; it doubles, up to four times this
 *     value
 * @param reservation how long a free lease is reserved for a process whose fencing token base is stale, or for a named
 *     successor
 * @param recordRetention how long a voter retains the record of an unused resource
 */
record PeerTimes(
        long longestGrant,
        long clockDifference,
        long exclusionPerMille,
        long margin,
        long retry,
        long reservation,
        long recordRetention) {

    static final int MAX_BACKOFF_FACTOR = 4;

    /** The safety factor for clock rates that are off by at most 1%: {@code (1 + 0.01) / (1 - 0.01)}, rounded up. */
    private static final long EXCLUSION_PER_MILLE = 1_021;

    static PeerTimes of(PeerGroup group) {
        return new PeerTimes(
                group.longestGrant().toNanos(),
                group.maxClockDifference().toNanos(),
                EXCLUSION_PER_MILLE,
                // The lock manager has its own margin, so it stops using a lease before the claim releases it as
                // expired.
                0,
                Duration.ofMillis(200).toNanos(),
                Duration.ofMillis(250).toNanos(),
                2 * group.maxClockDifference().toNanos());
    }

    /**
     * Returns how long a voter excludes others for a lease of this length, on a clock that may run faster than the
     * holder's.
     */
    long exclusion(long lease) {
        return (lease * exclusionPerMille + 999) / 1_000;
    }

    /**
     * Returns the time after which a voter that has lost its state votes again. All its earlier grants have expired by
     * then.
     */
    long quarantine() {
        return Math.max(exclusion(longestGrant), clockDifference);
    }

    /**
     * Returns the interval at which a waiter signals to the voters that it is still waiting. A waiter that misses three
     * intervals loses its position in the queue.
     */
    long keepAlive(long lease) {
        return Math.max(1, lease / 3);
    }
}
