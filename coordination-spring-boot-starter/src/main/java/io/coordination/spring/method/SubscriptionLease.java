package io.coordination.spring.method;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockSet;
import io.coordination.lock.LockSets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** The lease of one subscription. A lease that is granted after the end of the subscription is released at once. */
final class SubscriptionLease {

    private @Nullable Lease granted;
    private boolean hasEnded;

    /** Obtains the lease at subscription. Re-enters the resources that surrounding publishers hold. */
    Mono<Lease> acquire(LockSet wanted, DistributedLockManager locks, ContextView context) {
        return Mono.create(sink -> {
            CompletableFuture<Lease> pending = LockSets.acquireAsync(locks, wanted, LeaseContext.held(context));
            sink.onCancel(() -> pending.cancel(false));
            CompletableFuture<Lease> unused = pending.whenComplete((lease, failure) -> {
                if (failure != null) {
                    sink.error(
                            failure instanceof CompletionException wrapped && wrapped.getCause() != null
                                    ? wrapped.getCause()
                                    : failure);
                } else if (take(lease)) {
                    sink.success(lease);
                }
            });
        });
    }

    private boolean take(Lease lease) {
        synchronized (this) {
            if (!hasEnded) {
                granted = lease;
                return true;
            }
        }
        lease.close();
        return false;
    }

    void end() {
        Lease last;
        synchronized (this) {
            hasEnded = true;
            last = granted;
        }
        if (last != null) {
            last.close();
        }
    }
}
