package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.peer.PeerMessage.Grant;
import io.coordination.peer.PeerMessage.Queued;
import io.coordination.time.Moment;
import org.jspecify.annotations.Nullable;

/** The latest response of one voter to a {@link Claim}. */
final class Vote {

    final String voter;

    /** The request stamp from which the grant's validity is measured, or null if there is no grant. */
    @Nullable
    Moment echo;

    long incarnation;
    long tokenBase;

    /** The stamp at which the claim last yielded this voter's grant. Grants for older stamps no longer count. */
    long yieldedAt = Long.MIN_VALUE;

    boolean hasOtherWaiters;
    boolean answered;
    boolean queued;

    /** While queued, whether an earlier ticket holds or awaits the lease at this voter. */
    boolean behindEarlier;

    @Nullable
    ProcessId holder;

    /** While queued, the time at which the blocking lease expires, on this process's monotonic clock. */
    long freeAt;

    Vote(String voter) {
        this.voter = voter;
    }

    void onGranted(Grant grant, long voterIncarnation) {
        answered = true;
        queued = false;
        behindEarlier = false;
        echo = grant.echo();
        incarnation = voterIncarnation;
        tokenBase = grant.base();
        hasOtherWaiters = grant.othersWait();
    }

    void queued(Queued response, Moment now) {
        answered = true;
        queued = true;
        behindEarlier = response.behindEarlier();
        holder = response.holder();
        freeAt = now.nanos() + response.remaining().toNanos();
    }

    void onYielded(Moment stamp) {
        yieldedAt = stamp.nanos();
        echo = null;
    }
}
