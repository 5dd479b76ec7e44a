package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;

/**
 * Waits for one permit on behalf of a {@link PermitQueue}, which passes the grant on to its first caller. To a
 * {@link ResourceLock}, it is an ordinary waiter. It is invisible to observers and does not count toward limits.
 */
final class Placeholder extends Waiter {

    final Permit permit;

    /**
     * The {@link Ticket} of the caller that was first in the queue when this placeholder was created. The placeholder's
     * own ticket may be replaced later.
     */
    final Ticket callerTicket;

    Placeholder(Permit permit, Waiter caller, Moment now) {
        super(
                permit.resource(),
                caller.options.withWaitAtMost(LockOptions.LONGEST).withMinimumHold(Duration.ZERO),
                caller.holder,
                caller.ticket,
                now);
        this.permit = permit;
        this.callerTicket = caller.ticket;
    }

    /** Applies an effect to its placeholder. Returns false if the effect does not concern a placeholder. */
    static boolean tryHandle(Effect effect) {
        if (!(effect.waiter() instanceof Placeholder placeholder)) {
            return false;
        }
        switch (effect) {
            case Effect.DeliverGrant delivery -> placeholder.complete(delivery.grant());
            case Effect.Refuse refuse -> placeholder.complete(refuse.refusal());
            case Effect.Waiting _ -> placeholder.waiting.complete(true);
            default -> {}
        }
        return true;
    }
}
