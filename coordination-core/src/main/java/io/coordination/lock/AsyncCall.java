package io.coordination.lock;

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
        acquisition.whenComplete((lease, refused) -> {
            if (lease == null) {
                result.completeExceptionally(refused);
                return;
            }
            CompletableFuture<T> work;
            try {
                work = body.apply(lease).toCompletableFuture();
            } catch (RuntimeException | Error failed) {
                work = CompletableFuture.failedFuture(failed);
            }
            propagateCancellation(result, work);
            work.whenComplete((value, failure) -> finish(lease, value, failure, result));
        });
        return result;
    }

    private static void propagateCancellation(CompletableFuture<?> result, CompletableFuture<?> part) {
        result.whenComplete((value, failure) -> {
            if (result.isCancelled()) {
                part.cancel(true);
            }
        });
    }

    private static <T extends @Nullable Object> void finish(
            Lease lease, T value, @Nullable Throwable failure, CompletableFuture<T> result) {
        Throwable problem = failure;
        try {
            lease.ensureHeld();
        } catch (LeaseLostException lost) {
            if (failure == null) {
                problem = lost;
            } else {
                failure.addSuppressed(lost);
            }
        } catch (IllegalStateException closedByBody) {
            // The body may release the lease early.
        }
        Throwable outcome = problem;
        lease.closeAsync().thenRun(() -> {
            if (outcome == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(outcome);
            }
        });
    }
}
