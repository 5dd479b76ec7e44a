package io.coordination.channel;

import io.coordination.ProcessId;
import io.coordination.runtime.internal.ExponentialBackoff;
import io.coordination.time.Moment;
import java.net.URI;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One address of another instance, and the time at which it is dialed next. */
final class Route {
    /** The lowest rank of a link through the store. */
    static final int STORE_RANK = 1_000;

    /** Added to the rank if the dialer has the larger node id. */
    static final int REVERSE_DIRECTION_RANK = 100;

    final String node;
    final URI address;

    /** The process that registered the address; null for a listed instance. */
    final @Nullable ProcessId process;

    /** If two links exist between the same processes, both ends keep the link with the lower rank. */
    final int rank;

    /** The reason why the last attempt failed; null if it did not fail. */
    @Nullable
    String problem;

    /** Whether the latest attempt has an open connection whose handshake has not completed yet. */
    volatile BooleanSupplier isAwaitingHandshake = () -> false;

    boolean isDialing;
    long dialAt;
    int failures;

    Route(String node, URI address, @Nullable ProcessId process, int rank) {
        this.node = node;
        this.address = address;
        this.process = process;
        this.rank = rank;
    }

    /**
     * Whether this route leads to a listed voter that normally dials this instance. Such a route is dialed once, at
     * startup.
     */
    boolean isDialBack() {
        return process == null && rank == REVERSE_DIRECTION_RANK;
    }

    /** {@return the rank of a link, without the part that depends on the address} */
    static int directionRank(String dialer, String acceptor) {
        return dialer.compareTo(acceptor) > 0 ? REVERSE_DIRECTION_RANK : 0;
    }

    boolean isThroughStore() {
        return rank >= STORE_RANK;
    }

    /**
     * Schedules the next dial attempt, with exponential backoff and jitter.
     *
     * @param seed varies the delay between instances, so that they do not all dial at the same time
     */
    void scheduleRedial(String seed, Duration maxDelay, Moment now) {
        long backoff = ExponentialBackoff.delay(LinkLimits.INITIAL_RETRY_DELAY, failures, maxDelay)
                .toNanos();
        failures++;
        dialAt = now.nanos()
                + backoff / 2
                + Math.floorMod((seed + node + failures).hashCode() * 0x9E3779B97F4A7C15L, backoff / 2 + 1);
    }
}
