package io.coordination.spring.internal.lock;

import io.coordination.lock.Lease;
import io.coordination.lock.internal.Leases;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A future that releases the lease when the stage returned by a method completes, and completes after the release. */
final class LockedFuture<T extends @Nullable Object> extends CompletableFuture<T> {

    private final CompletableFuture<?> work;
    private final Lease lease;
    private final Consumer<Throwable> beforeFailure;
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    private LockedFuture(CompletableFuture<?> work, Lease lease, Consumer<Throwable> beforeFailure) {
        this.work = work;
        this.lease = lease;
        this.beforeFailure = beforeFailure;
    }

    static <T extends @Nullable Object> LockedFuture<T> of(
            CompletionStage<T> stage, Lease lease, boolean abortOnLeaseLoss, Consumer<Throwable> beforeFailure) {
        LockedFuture<T> future = new LockedFuture<>(stage.toCompletableFuture(), lease, beforeFailure);
        if (abortOnLeaseLoss) {
            lease.onLost(loss -> future.abort());
        }
        stage.whenComplete(future::releaseAndComplete);
        return future;
    }

    /**
     * Releases the lease even if the work ignores the cancellation. Cancelling a dependent stage neither releases the
     * lease nor cancels the work.
     */
    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        lease.close();
        boolean cancelled = super.cancel(mayInterruptIfRunning);
        work.cancel(mayInterruptIfRunning);
        return cancelled;
    }

    private void abort() {
        releaseAndComplete(null, null);
        work.cancel(true);
    }

    // Checks for a loss before the release, because a released lease no longer reports that it was lost
    private void releaseAndComplete(@Nullable T value, @Nullable Throwable failure) {
        if (hasEnded.compareAndSet(false, true)) {
            Throwable effective = Leases.addLoss(lease, failure);
            Object unused = lease.closeAsync().thenRun(() -> completeWith(value, effective));
        }
    }

    private void completeWith(@Nullable T value, @Nullable Throwable failure) {
        if (failure == null) {
            complete(value);
        } else {
            beforeFailure.accept(failure);
            completeExceptionally(failure);
        }
    }
}
