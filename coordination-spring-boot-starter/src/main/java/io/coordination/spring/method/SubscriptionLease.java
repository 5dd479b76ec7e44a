package io.coordination.spring.method;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.Resource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** The lease of one subscription. A lease that is granted after the end of the subscription is released at once. */
final class SubscriptionLease {

    private @Nullable Lease granted;
    private boolean hasEnded;

    /** Obtains the lease at subscription. Re-enters if the surrounding publisher holds the resource. */
    Mono<Lease> acquire(Resource resource, LockedMethod method, ContextView context) {
        return Mono.create(sink -> {
            CompletableFuture<Lease> pending = request(resource, method, context);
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

    private static CompletableFuture<Lease> request(Resource resource, LockedMethod method, ContextView context) {
        Lease outer = LeaseContext.find(context, resource);
        if (outer != null) {
            try {
                return CompletableFuture.completedFuture(outer.reenter());
            } catch (LeaseLostException lost) {
                return CompletableFuture.failedFuture(lost);
            } catch (IllegalStateException expected) {
                // The context outlived the lease, and gives no right any more
            }
        }
        return method.locks().get().acquireAsync(resource, method.options());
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
