package io.coordination.peer;

import io.coordination.lock.Resource;
import io.coordination.time.Moment;
import java.lang.reflect.Field;

/** What a member keeps in mind, which no user can see. */
public final class Kept {

    private Kept() {}

    /** How many processes wait for the resource at its vote. */
    public static int waiting(PeerLeaseStore member, Resource resource) {
        Voter voter = node(member).voter();
        VoterRecord record = voter == null ? null : voter.record(resource);
        return record == null ? 0 : record.waiting();
    }

    /** Whether the process may act as the holder, by the larger of its two clocks. */
    static boolean isHeld(Claim claim, Moment now) {
        return !claim.over && claim.countsFrom != null && now.nanosSince(claim.countsFrom) < claim.authority();
    }

    private static PeerNode node(PeerLeaseStore member) {
        try {
            Field node = PeerLeaseStore.class.getDeclaredField("node");
            node.setAccessible(true);
            return (PeerNode) node.get(member);
        } catch (ReflectiveOperationException renamed) {
            throw new LinkageError(renamed.getMessage(), renamed);
        }
    }
}
