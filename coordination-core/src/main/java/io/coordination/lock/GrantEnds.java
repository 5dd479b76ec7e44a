package io.coordination.lock;

import io.coordination.time.Moment;
import java.util.Queue;

/**
 * Ends a grant of a {@link ResourceLock}, and reports the end. Only the first end has an effect, because a grant stays
 * with its lock during its minimum hold.
 */
final class GrantEnds {

    private GrantEnds() {}

    static void release(Grant held, Moment now, Queue<Effect> effects) {
        if (!held.isOver()) {
            held.released(now);
            effects.add(new Effect.Ended(held));
        }
    }

    static void lose(Grant held, LeaseLoss.Reason reason, Moment now, Queue<Effect> effects) {
        if (!held.isOver()) {
            held.lost(reason, now);
            effects.add(new Effect.Ended(held));
        }
    }
}
