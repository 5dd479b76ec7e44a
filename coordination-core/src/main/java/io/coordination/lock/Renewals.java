package io.coordination.lock;

import io.coordination.time.Moment;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which a {@link ResourceLock} renews the lease of a {@link Grant} and warns when the lease is at risk.
 * The renewal schedule is kept in the grant's {@link StoreLease}.
 */
final class Renewals {

    private Renewals() {}

    static void tick(Grant grant, Moment now, Queue<Effect> effects) {
        StoreLease storeLease = grant.storeLease;
        if (grant.waiter.options.renew() && !grant.isHoldDelegatedToStore() && storeLease.renewalDue() <= now.nanos()) {
            if (storeLease.onRenewalSent(now)) {
                markAtRisk(grant, null, effects);
            }
            effects.add(new Effect.Renew(grant.createRenewalRequest(storeLease.lease, now)));
        }
        MinimumHolds.tick(grant, now, effects);
        if (!grant.hasEnded() && !grant.warnedAboutLongHold && grant.maximumHoldMidpoint() <= now.nanos()) {
            grant.warnedAboutLongHold = true;
            effects.add(new Effect.LongHoldWarning(grant));
        }
    }

    static void onResponse(Grant grant, LeaseRequest request, RenewAnswer answer, Moment now, Queue<Effect> effects) {
        // Any other renewal belongs to a minimum hold
        if (grant.waiter.options.renew() && request.lease().equals(grant.storeLease.lease)) {
            onLeaseResponse(grant, request, answer, now, effects);
        }
        MinimumHolds.onRenewAnswer(grant, request, answer, effects);
    }

    private static void onLeaseResponse(
            Grant grant, LeaseRequest request, RenewAnswer answer, Moment now, Queue<Effect> effects) {
        if (answer instanceof RenewAnswer.Renewed renewed) {
            grant.storeLease.onRenewed(renewed, now);
            if (!grant.hasEnded()) {
                grant.setAtRisk(false);
            }
        } else if (answer instanceof RenewAnswer.Unknown unknown
                && !grant.storeLease.isRenewedAfter(request.sentAt())) {
            grant.storeLease.onRenewalFailed();
            markAtRisk(grant, unknown.cause(), effects);
        }
    }

    private static void markAtRisk(Grant grant, @Nullable Throwable cause, Queue<Effect> effects) {
        if (!grant.hasEnded()) {
            grant.setAtRisk(true);
            effects.add(new Effect.AtRisk(grant, cause));
        }
    }
}
