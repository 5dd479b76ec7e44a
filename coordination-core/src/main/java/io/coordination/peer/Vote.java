package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.peer.PeerMessage.Grant;
import io.coordination.peer.PeerMessage.Queued;
import io.coordination.time.Moment;
import org.jspecify.annotations.Nullable;

/** The latest response of one voter to a {@link Claim}. */
final class Vote {

    final String voter;

    /**
     * The request timestamp that the voter echoed in its grant, or null if there is no grant. The grant's validity is
     * measured from this time.
     */
    @Nullable
    Moment grantedFrom;

    long incarnation;
    long tokenBase;

    /**
     * The timestamp at which the claim last returned this voter's grant. Grants for older timestamps no longer count.
     */
    long yieldedAt = Long.MIN_VALUE;

    boolean hasOtherWaiters;
    boolean hasResponded;
    boolean isQueued;

    /** While queued, whether an earlier ticket holds or awaits the lease at this voter. */
    boolean isBehindEarlierTicket;

    @Nullable
    ProcessId holder;

    /** While queued, the time at which the blocking lease expires, on this process's monotonic clock. */
    long freeAt;

    Vote(String voter) {
        this.voter = voter;
    }

    void onGranted(Grant grant, long voterIncarnation) {
        hasResponded = true;
        isQueued = false;
        isBehindEarlierTicket = false;
        grantedFrom = grant.echo();
        incarnation = voterIncarnation;
        tokenBase = grant.base();
        hasOtherWaiters = grant.othersWait();
    }

    void onQueued(Queued response, Moment now) {
        hasResponded = true;
        isQueued = true;
        isBehindEarlierTicket = response.behindEarlier();
        holder = response.holder();
        freeAt = now.nanos() + response.remaining().toNanos();
    }

    void onYielded(Moment stamp) {
        yieldedAt = stamp.nanos();
        grantedFrom = null;
    }
}
