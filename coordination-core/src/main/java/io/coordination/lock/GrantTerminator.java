package io.coordination.lock;

import io.coordination.time.Moment;
import java.util.Queue;

/**
 * Ends a grant of a {@link ResourceLock}, and reports that it has ended. Later calls for the same grant have no effect;
 * they can occur because a grant stays with its lock during its minimum hold.
 */
final class GrantTerminator {

    private GrantTerminator() {}

    static void release(Grant grant, Moment now, Queue<Effect> effects) {
        if (!grant.hasEnded()) {
            grant.markReleased(now);
            effects.add(new Effect.Ended(grant));
        }
    }

    static void markLost(Grant grant, LeaseLoss.Reason reason, Moment now, Queue<Effect> effects) {
        if (!grant.hasEnded()) {
            grant.markLost(reason, now);
            effects.add(new Effect.Ended(grant));
        }
    }
}
