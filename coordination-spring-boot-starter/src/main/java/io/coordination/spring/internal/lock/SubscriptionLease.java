package io.coordination.spring.internal.lock;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockSet;
import io.coordination.lock.LockSets;
import io.coordination.lock.Resource;
import io.coordination.operation.OperationContext;
import io.coordination.runtime.internal.Futures;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** The lease of one subscription. A lease that is granted after the subscription has ended is released immediately. */
public final class SubscriptionLease {

    private @Nullable Lease granted;
    private boolean hasEnded;
    private volatile @Nullable OuterTransaction transaction;

    /**
     * Acquires the lease on subscription. Re-enters the resources that enclosing publishers or an outer transaction
     * hold. An outer transaction also retains this lease.
     */
    public Mono<Lease> acquire(LockSet requestedLocks, DistributedLockManager lockManager, ContextView context) {
        OuterTransaction outer = new OuterTransaction(context);
        transaction = outer;
        return Mono.fromFuture(() -> outer.enter(requestedLocks), true)
                .flatMap(heldLeases -> request(requestedLocks, lockManager, heldLeases, context))
                .doOnNext(outer::retain)
                .doOnError(failure -> outer.leave());
    }

    private Mono<Lease> request(
            LockSet requestedLocks,
            DistributedLockManager lockManager,
            Map<Resource, Lease> heldLeases,
            ContextView context) {
        return Mono.create(sink -> {
            // The manager recognizes a saga, which may keep these locks, by the thread
            OperationContext saga = context.getOrDefault(OperationContext.class, null);
            Runnable detach = saga == null ? () -> {} : saga.attach();
            CompletableFuture<Lease> pending;
            try {
                pending = LockSets.acquireAsync(lockManager, requestedLocks, heldLeases);
            } finally {
                detach.run();
            }
            sink.onCancel(() -> pending.cancel(false));
            CompletableFuture<Lease> unused = pending.whenComplete((lease, failure) -> {
                if (failure != null) {
                    sink.error(Futures.unwrap(failure));
                } else if (accept(lease)) {
                    sink.success(lease);
                }
            });
        });
    }

    private boolean accept(Lease lease) {
        synchronized (this) {
            if (!hasEnded) {
                granted = lease;
                return true;
            }
        }
        lease.close();
        return false;
    }

    /** Same as {@link #end}, but completes when the store has released the lock or the release has failed. */
    public Mono<Void> release() {
        return Mono.defer(() -> {
            Lease grantedLease = markEnded();
            Mono<Void> released = grantedLease == null
                    ? Mono.empty()
                    : Mono.fromFuture(grantedLease.closeAsync(), true).then();
            leaveTransaction();
            return released;
        });
    }

    public void end() {
        Lease grantedLease = markEnded();
        if (grantedLease != null) {
            grantedLease.close();
        }
        leaveTransaction();
    }

    private synchronized @Nullable Lease markEnded() {
        hasEnded = true;
        return granted;
    }

    private void leaveTransaction() {
        OuterTransaction outer = transaction;
        if (outer != null) {
            outer.leave();
        }
    }
}
