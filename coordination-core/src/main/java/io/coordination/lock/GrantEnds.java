package io.coordination.lock;

import io.coordination.time.Moment;
import java.util.Queue;

/**
 * Ends a grant of a {@link ResourceLock}, and reports that it has ended. Later calls for the same grant have no effect;
 * they can occur because a grant stays with its lock during its minimum hold.
 */
final class GrantEnds {

    private GrantEnds() {}

    static void release(Grant grant, Moment now, Queue<Effect> effects) {
        if (!grant.hasEnded()) {
            grant.released(now);
            effects.add(new Effect.Ended(grant));
        }
    }

    static void lose(Grant grant, LeaseLoss.Reason reason, Moment now, Queue<Effect> effects) {
        if (!grant.hasEnded()) {
            grant.lost(reason, now);
            effects.add(new Effect.Ended(grant));
        }
    }
}
