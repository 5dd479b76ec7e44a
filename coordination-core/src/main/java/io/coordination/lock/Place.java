package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Waits for one permit on behalf of a {@link PermitQueue}, which passes the grant on to its first caller. To a {@link ResourceLock} it is an ordinary
 * waiter. Observers and limits do not see it.
 */
final class Place extends Waiter {

    final Permit permit;

    /** The ticket of the caller that was first when this place was created. The place's own ticket may be replaced later. */
    final Ticket callersTicket;

    /** Completes if the first attempt ends without a grant. */
    final CompletableFuture<Boolean> firstAnswer = new CompletableFuture<>();

    Place(Permit permit, Waiter caller, Moment now) {
        super(
                permit.resource(),
                caller.options.withWaitAtMost(LockOptions.LONGEST).withMinimumHold(Duration.ZERO),
                caller.holder,
                caller.ticket,
                now);
        this.permit = permit;
        this.callersTicket = caller.ticket;
    }

    /** Passes an effect to its place. Returns false if it does not concern a place. */
    static boolean takes(Effect effect) {
        if (!(effect.waiter() instanceof Place place)) {
            return false;
        }
        if (effect instanceof Effect.Give give) {
            place.complete(give.grant());
        } else if (effect instanceof Effect.Refuse refuse) {
            place.complete(refuse.refusal());
        } else if (effect instanceof Effect.Waiting) {
            place.firstAnswer.complete(true);
        }
        return true;
    }
}
