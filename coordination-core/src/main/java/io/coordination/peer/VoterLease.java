package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Ticket;
import io.coordination.time.Moment;
import org.jspecify.annotations.Nullable;

/**
 * A lease as recorded by a voter.
 *
 * @param owner null if a recovering voter received two different owners, in which case the lease excludes all processes
 *     until it expires
 * @param echo the timestamp of the owner's latest granted request, which the voter echoes in its responses
 * @param base the fencing token base, or {@link #UNKNOWN} if the lease was learned from another voter
 * @param until the expiry time, on this voter's monotonic clock
 */
record VoterLease(@Nullable ProcessId owner, Moment echo, Ticket ticket, long base, long until) {

    static final long UNKNOWN = Long.MIN_VALUE;

    boolean isOwnedBy(ProcessId process) {
        return process.equals(owner);
    }

    boolean isBaseKnown() {
        return base != UNKNOWN;
    }
}
