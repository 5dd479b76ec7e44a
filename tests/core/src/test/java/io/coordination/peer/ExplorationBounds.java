package io.coordination.peer;

import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;

/**
 * The bounds of an exploration. There are three voters and two requesters without a vote, and all clocks show the same
 * time.
 *
 * @param requests how often each requester may request the lease
 * @param sends how often each requester may send messages: to request, retry, renew, yield or release
 * @param ticks the number of times that the clocks advance
 * @param leaseTicks the duration of a lease, which is also how long a voter that recovers by waiting does not vote
 *     after a restart
 * @param crashes how often a voter may lose its memory, 0 or 1. If voters recover by reading, only the first one may
 *     restart; if they wait, any of them may
 * @param recoveryMode how a restarted voter recovers its vote
 */
record ExplorationBounds(int requests, int sends, int ticks, int leaseTicks, int crashes, Recovery.Mode recoveryMode) {

    static final List<String> VOTERS = List.of("a", "b", "c");
    static final List<String> REQUESTERS = List.of("p", "q");

    /** The clocks start high enough that times before the start are not negative. */
    private static final long FIRST_TICK = 1_000;

    ExplorationBounds withRecoveryMode(Recovery.Mode other) {
        return new ExplorationBounds(requests, sends, ticks, leaseTicks, crashes, other);
    }

    ExplorationBounds withSends(int count) {
        return new ExplorationBounds(requests, count, ticks, leaseTicks, crashes, recoveryMode);
    }

    ExplorationBounds withRequests(int count) {
        return new ExplorationBounds(count, sends, ticks, leaseTicks, crashes, recoveryMode);
    }

    ExplorationBounds withTicks(int count) {
        return new ExplorationBounds(requests, sends, count, leaseTicks, crashes, recoveryMode);
    }

    ExplorationBounds withCrashes(int count) {
        return new ExplorationBounds(requests, sends, ticks, leaseTicks, count, recoveryMode);
    }

    String describe() {
        return String.format(
                "each of two requesters requests %d times and sends %d times, %d ticks, leases of %d, %s",
                requests,
                sends,
                ticks,
                leaseTicks,
                crashes == 0
                        ? "no restarts"
                        : recoveryMode == Recovery.Mode.WAIT
                                ? "each voter may restart once, and waits"
                                : "one voter may restart once, and reads or waits");
    }

    PeerGroup group() {
        return new PeerGroup(VOTERS, Duration.ofNanos(leaseNanos()), Duration.ofNanos(PeerWalk.NANOS_PER_TICK), true);
    }

    /**
     * Returns timings in which voters exclude other requesters for the duration of a lease, the safety margin is just
     * under one tick, and records never expire.
     */
    PeerTimes times() {
        return new PeerTimes(
                leaseNanos(),
                PeerWalk.NANOS_PER_TICK,
                1_000,
                PeerWalk.NANOS_PER_TICK - 100,
                2 * PeerWalk.NANOS_PER_TICK,
                2 * PeerWalk.NANOS_PER_TICK,
                100 * leaseNanos());
    }

    static Moment at(int tick) {
        long ticks = FIRST_TICK + tick;
        return new Moment(ticks * PeerWalk.NANOS_PER_TICK, ticks * PeerWalk.NANOS_PER_TICK / 1_000);
    }

    private long leaseNanos() {
        return leaseTicks * PeerWalk.NANOS_PER_TICK;
    }
}
