package io.coordination.lock;

import io.coordination.lock.internal.PermanentFailure;
import io.coordination.runtime.Observers;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Executes the effects of {@link ResourceLock} steps (state transitions): calls the store, completes waiters, notifies
 * observers, and logs. Each store response triggers a new step.
 */
final class EffectRunner {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    private final LeaseStore store;
    private final Observers<LockObserver> observers;
    private final LockCounters counters;
    private final TimeSource time;
    private final WarningLimit riskWarnings = new WarningLimit();
    private final WarningLimit deadlockWarnings = new WarningLimit();
    private final Function<Resource, Stripe> stripeResolver;

    EffectRunner(
            LeaseStore store,
            List<LockObserver> observers,
            LockCounters counters,
            Function<Resource, Stripe> stripeResolver,
            TimeSource time) {
        this.store = store;
        this.time = time;
        this.observers = new Observers<>(observers);
        this.counters = counters;
        this.stripeResolver = stripeResolver;
    }

    void run(Effect effect) {
        if (Placeholder.tryHandle(effect)) {
            return;
        }
        switch (effect) {
            case Effect.Acquire acquire ->
                requestLease(acquire.request(), response -> onAcquireResponse(acquire.request(), response));
            case Effect.Renew renew -> renew(renew.request());
            case Effect.Release release -> release(release.resource(), release.ticket());
            case Effect.Confirm confirm -> confirm.confirmation().complete(confirm.isConfirmed());
            case Effect.DeliverGrant deliverGrant -> deliverGrant(deliverGrant.grant());
            case Effect.Refuse refuse -> {
                counters.onWaitEnded();
                reject(refuse.waiter(), refuse.refusal(), refuse.at());
            }
            case Effect.Waiting waiting -> {
                Waiter waiter = waiting.waiter();
                log.debug("{} waits for {} with ticket {}", waiter.holder, waiter.resource, waiter.ticket);
                waiter.waiting.complete(true);
                observers.tell(observer -> observer.waiting(waiter.resource));
            }
            case Effect.WaitAbandoned abandoned -> {
                counters.onWaitEnded();
                log.debug("{} no longer waits for {}", abandoned.waiter().holder, abandoned.waiter().resource);
                reportNotAcquired(abandoned.waiter(), null, abandoned.at());
            }
            case Effect.AtRisk atRisk -> reportAtRisk(atRisk.grant(), atRisk.cause());
            case Effect.LongHoldWarning longHold -> warnAboutLongHold(longHold.grant());
            case Effect.HoldUnconfirmed unconfirmed -> warnHoldUnconfirmed(unconfirmed.grant());
            case Effect.Ended ended -> onGrantEnded(ended.grant());
        }
    }

    // ---- store calls

    void requestLease(LeaseRequest request, Consumer<AcquireAnswer> reply) {
        try {
            store.acquire(request, reply);
        } catch (RuntimeException failure) {
            reply.accept(new AcquireAnswer.Unknown(failure));
        }
    }

    private void onAcquireResponse(LeaseRequest request, AcquireAnswer response) {
        onResponse(request.resource(), request, response, (lock, now) -> {
            lock.onAcquireResponse(request, response, now);
            if (response instanceof AcquireAnswer.Unknown unknown && unknown.cause() instanceof PermanentFailure) {
                Refusal refusal = Refusal.storeUnavailable(unknown.cause());
                List.copyOf(lock.waiters.queue).forEach(waiter -> lock.refuse(waiter, refusal, now));
            }
        });
    }

    private void renew(LeaseRequest request) {
        Consumer<RenewAnswer> reply = response -> onResponse(
                request.resource(), request, response, (lock, now) -> lock.onRenewResponse(request, response, now));
        try {
            store.renew(request, reply);
        } catch (RuntimeException failure) {
            reply.accept(new RenewAnswer.Unknown(failure));
        }
    }

    private void release(Resource resource, Ticket ticket) {
        Consumer<ReleaseAnswer> reply = response ->
                onResponse(resource, ticket, response, (lock, now) -> lock.onReleaseResponse(ticket, response, now));
        try {
            store.release(resource, ticket, reply);
        } catch (RuntimeException failure) {
            reply.accept(new ReleaseAnswer.Unknown(failure));
        }
    }

    private void onResponse(Resource resource, Object request, Object response, BiConsumer<ResourceLock, Moment> step) {
        log.trace("Store response to {}: {}", request, response);
        stripeResolver.apply(resource).run(resource, step);
    }

    // ---- waiters

    void reportPermitsRequested(Resource lock, int permits) {
        observers.tell(observer -> observer.onPermitsRequested(lock, permits));
    }

    private void deliverGrant(Grant grant) {
        Waiter waiter = grant.waiter;
        counters.onWaitEnded();
        log.debug("{} granted to {} with token {}", waiter.resource, waiter.holder, grant.token());
        observers.tell(observer -> observer.acquired(
                waiter.resource, grant.token(), waiter.waitedUntil(grant.grantedAt.nanos()), waiter.isReported));
        waiter.complete(grant);
    }

    /** Rejects a waiter. Does not update the number of waiters, so the waiter must not be included in it. */
    void reject(Waiter waiter, Refusal refusal, Moment at) {
        log.debug("Lock {} was not granted to {}: {}", waiter.resource, waiter.holder, refusal);
        if (refusal.deadlock() != null) {
            // Log the cycle, because tryAcquire and skipped calls throw no exception that would show it
            log.atLevel(deadlockWarnings.inBurst(time.nanos()) ? Level.WARN : Level.DEBUG)
                    .log("{}", refusal.toMessage(waiter.resource, waiter.waitedUntil(at.nanos())));
            observers.tell(observer -> observer.onDeadlock(waiter.resource));
        }
        reportNotAcquired(waiter, refusal.reason(), at);
        boolean isStoreUnavailable = refusal.reason() == LockNotAcquiredException.Reason.STORE_UNAVAILABLE;
        waiter.complete(isStoreUnavailable ? refusal.withBottleneck(store.bottleneck()) : refusal);
    }

    private void reportNotAcquired(Waiter waiter, LockNotAcquiredException.@Nullable Reason reason, Moment at) {
        observers.tell(observer ->
                observer.notAcquired(waiter.resource, waiter.waitedUntil(at.nanos()), waiter.isReported, reason));
    }

    // ---- holders

    private void reportAtRisk(Grant grant, @Nullable Throwable cause) {
        String bottleneck = store.bottleneck();
        long now = time.nanos();
        boolean isNew = now >= grant.nextRiskWarningAt;
        grant.nextRiskWarningAt = now + grant.holdOptions().lease().toNanos();
        log.atLevel(isNew && riskWarnings.inBurst(time.nanos()) ? Level.WARN : Level.DEBUG)
                .log(
                        "The lease on {} with token {} is at risk: its renewal {}."
                                + " The renewal is retried until the deadline.{}",
                        grant.waiter.resource,
                        grant.token(),
                        cause == null ? "got no response" : "failed (" + cause + ")",
                        bottleneck == null ? "" : " " + bottleneck);
        observers.tell(observer -> observer.atRisk(grant.waiter.resource, grant.token()));
    }

    private void warnAboutLongHold(Grant grant) {
        log.warn(
                "The lease on {} with token {} has been held by {} for half of its maximum hold of {},"
                        + " after which it ends. Shorten the work, or raise maximum-hold.",
                grant.waiter.resource,
                grant.token(),
                grant.waiter.holder,
                grant.holdOptions().effectiveMaximumHold());
    }

    private void warnHoldUnconfirmed(Grant grant) {
        log.atLevel(riskWarnings.inBurst(time.nanos()) ? Level.WARN : Level.DEBUG)
                .log(
                        "The store did not confirm the minimum hold of {} before its lease expired. Another instance may take the lock"
                                + " early. Check the connection to the store.",
                        grant.waiter.resource);
    }

    private void onGrantEnded(Grant grant) {
        Waiter waiter = grant.waiter;
        LeaseLoss loss = grant.loss();
        if (loss != null) {
            log.warn("{} Its holder was {}.", loss.describe(), loss.holder());
            grant.lossListeners.fire(loss);
            observers.tell(observer -> observer.lost(loss));
        } else {
            log.debug("{} released by {}, token {}", waiter.resource, waiter.holder, grant.token());
        }
        observers.tell(observer -> observer.ended(new EndedLease(
                waiter.resource,
                waiter.holder,
                grant.token(),
                grant.grantedAt.instant(),
                grant.heldFor(),
                loss == null ? null : loss.reason())));
    }
}
