package io.coordination.lock;

import io.coordination.time.Moment;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The rules by which a {@link ResourceLock} renews the lease of a grant and warns when the lease is at risk. */
final class Renewals {

    private Renewals() {}

    static void tick(Grant held, Moment now, Queue<Effect> effects) {
        Tenure current = held.tenure;
        if (held.waiter.options.renew() && !held.isHoldDelegatedToStore() && current.renewalDue() <= now.nanos()) {
            if (current.renewalSent(now)) {
                markAtRisk(held, null, effects);
            }
            effects.add(new Effect.Renew(held.renewal(current.lease, now)));
        }
        MinimumHolds.tick(held, now, effects);
        if (!held.hasEnded() && !held.warnedAboutLongHold && held.maximumHoldMidpoint() <= now.nanos()) {
            held.warnedAboutLongHold = true;
            effects.add(new Effect.HeldLong(held));
        }
    }

    static void onResponse(Grant held, LeaseRequest request, RenewAnswer answer, Moment now, Queue<Effect> effects) {
        // Any other renewal belongs to a minimum hold
        if (held.waiter.options.renew() && request.lease().equals(held.tenure.lease)) {
            onLeaseResponse(held, request, answer, now, effects);
        }
        MinimumHolds.onRenewAnswer(held, request, answer, effects);
    }

    private static void onLeaseResponse(
            Grant held, LeaseRequest request, RenewAnswer answer, Moment now, Queue<Effect> effects) {
        if (answer instanceof RenewAnswer.Renewed renewed) {
            held.tenure.renewed(renewed, now);
            if (!held.hasEnded()) {
                held.setAtRisk(false);
            }
        } else if (answer instanceof RenewAnswer.Unknown unknown && !held.tenure.isRenewedAfter(request.sentAt())) {
            held.tenure.renewalFailed();
            markAtRisk(held, unknown.cause(), effects);
        }
    }

    private static void markAtRisk(Grant held, @Nullable Throwable cause, Queue<Effect> effects) {
        if (!held.hasEnded()) {
            held.setAtRisk(true);
            effects.add(new Effect.AtRisk(held, cause));
        }
    }
}
