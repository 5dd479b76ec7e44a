package io.coordination.peer;

import io.coordination.lock.Resource;
import io.coordination.time.Moment;
import java.lang.reflect.Field;

/** Gives tests access to the internal state of a {@link PeerLeaseStore}, which is not visible to users. */
public final class PeerInternals {

    private PeerInternals() {}

    /** Returns the number of processes that are waiting for the resource at this store's voter. */
    public static int waiterCount(PeerLeaseStore store, Resource resource) {
        Voter voter = node(store).voter();
        VoterRecord record = voter == null ? null : voter.record(resource);
        return record == null ? 0 : record.queue.size();
    }

    /** Whether the process may act as the holder, according to whichever of its two clocks has advanced more. */
    static boolean isHeld(Claim claim, Moment now) {
        return !claim.ended && claim.validFrom != null && now.nanosSince(claim.validFrom) < claim.heldDurationNanos();
    }

    private static PeerNode node(PeerLeaseStore store) {
        try {
            Field node = PeerLeaseStore.class.getDeclaredField("node");
            node.setAccessible(true);
            return (PeerNode) node.get(store);
        } catch (ReflectiveOperationException failure) {
            throw new LinkageError(failure.getMessage(), failure);
        }
    }
}
