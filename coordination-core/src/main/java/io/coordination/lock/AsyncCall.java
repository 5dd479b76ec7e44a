package io.coordination.lock;

import io.coordination.lock.internal.Leases;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs asynchronous work under a lease. The result completes after the lease has been released. */
@SuppressWarnings("FutureReturnValueIgnored") // the outcome of each stage added here is propagated to the result
final class AsyncCall {

    private AsyncCall() {}

    static <T extends @Nullable Object> CompletableFuture<T> run(
            CompletableFuture<Lease> acquisition, Function<? super Lease, ? extends CompletionStage<T>> body) {
        CompletableFuture<T> result = new CompletableFuture<>();
        propagateCancellation(result, acquisition);
        acquisition.whenComplete((lease, acquisitionFailure) -> {
            if (lease == null) {
                result.completeExceptionally(acquisitionFailure);
                return;
            }
            CompletableFuture<T> work;
            try {
                work = body.apply(lease).toCompletableFuture();
            } catch (RuntimeException | Error bodyFailure) {
                work = CompletableFuture.failedFuture(bodyFailure);
            }
            propagateCancellation(result, work);
            work.whenComplete((value, failure) -> releaseAndComplete(lease, value, failure, result));
        });
        return result;
    }

    private static void propagateCancellation(CompletableFuture<?> result, CompletableFuture<?> target) {
        result.whenComplete((value, failure) -> {
            if (result.isCancelled()) {
                target.cancel(true);
            }
        });
    }

    private static <T extends @Nullable Object> void releaseAndComplete(
            Lease lease, T value, @Nullable Throwable failure, CompletableFuture<T> result) {
        Throwable finalFailure = Leases.addLoss(lease, failure);
        lease.closeAsync().thenRun(() -> {
            if (finalFailure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(finalFailure);
            }
        });
    }
}
