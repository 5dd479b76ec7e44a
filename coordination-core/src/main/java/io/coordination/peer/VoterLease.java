package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Ticket;
import io.coordination.time.Moment;
import org.jspecify.annotations.Nullable;

/**
 * A lease as a voter has it.
 *
 * @param owner null if a voter without memory was told of two owners: then it excludes all processes until it expires
 * @param echo the newest granted stamp of the owner
 * @param base {@link #UNKNOWN} if the lease was learned from another voter
 * @param until on the monotonic clock of this voter
 */
record VoterLease(@Nullable ProcessId owner, Moment echo, Ticket ticket, long base, long until) {

    static final long UNKNOWN = Long.MIN_VALUE;

    boolean isOf(ProcessId process) {
        return process.equals(owner);
    }

    boolean isBaseKnown() {
        return base != UNKNOWN;
    }
}
