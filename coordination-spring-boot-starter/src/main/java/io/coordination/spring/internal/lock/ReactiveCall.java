package io.coordination.spring.internal.lock;

import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockSet;
import io.coordination.lock.internal.Leases;
import io.coordination.spring.internal.annotation.MethodCall;
import io.coordination.spring.internal.annotation.Publishers;
import io.coordination.spring.internal.annotation.ReturnType;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.ProxyMethodInvocation;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/** Runs a method that returns a Mono or Flux, with a separate lease for each subscription. Never blocks. */
public record ReactiveCall(LockedMethod method) implements MethodCall {

    @Override
    public Object run(MethodInvocation invocation) {
        ProxyMethodInvocation call = (ProxyMethodInvocation) ((ProxyMethodInvocation) invocation).invocableClone();
        Flux<Object> values = Flux.deferContextual(context -> values(call, context));
        return method.returnType() == ReturnType.MONO ? values.singleOrEmpty() : values;
    }

    private Flux<Object> values(ProxyMethodInvocation call, ContextView context) {
        LockSet locks = method.beginAttempt(call);
        if (locks == null) {
            return Flux.from(Publishers.invoke(call));
        }
        SubscriptionLease lease = new SubscriptionLease();
        Mono<Lease> acquisition = lease.acquire(locks, method.lockManager().get(), context)
                .onErrorResume(
                        LockNotAcquiredException.class,
                        notAcquired -> method.shouldSkip(notAcquired, call) ? Mono.empty() : Mono.error(notAcquired));
        return Flux.usingWhen(
                        acquisition,
                        heldLease -> body(call, heldLease, LeaseContext.withLease(Context.of(context), heldLease)),
                        heldLease -> lease.release(),
                        (heldLease, failure) -> lease.release(),
                        heldLease -> lease.release())
                .doFinally(signal -> lease.end());
    }

    private Flux<Object> body(ProxyMethodInvocation call, Lease lease, Context lockedContext) {
        Flux<Object> body = Flux.from(Publishers.invoke(call));
        if (method.abortsOnLeaseLoss()) {
            // Complete instead of failing, because takeUntilOther cancels the body only on completion
            body = body.takeUntilOther(Mono.create(sink -> lease.onLost(loss -> sink.success())));
        }
        // Check before the release, because Reactor wraps failures during cleanup
        return body.doOnComplete(() -> Leases.throwIfLost(lease))
                .doOnError(failure -> {
                    Leases.addLoss(lease, failure);
                    method.onAttemptFailed(call, lease, failure);
                })
                .doOnCancel(() -> LeaseContext.markCancelled(lockedContext))
                .contextWrite(lockedContext);
    }
}
