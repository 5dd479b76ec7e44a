package io.coordination.lock;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Hands new leases to their callers once the {@link LeaseGuard}, if any, has checked them. Re-entry needs no check. */
record GuardedLeases(@Nullable LeaseGuard guard) {

    /**
     * Blocks until the guard has checked the lease.
     *
     * @param lease a handle or a group of handles; the caller must release it if this method throws
     */
    void awaitCheck(Lease lease) throws InterruptedException {
        CompletableFuture<?> guardCheck = startCheck(lease);
        try {
            if (guardCheck != null) {
                guardCheck.get();
            }
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof RuntimeException refusal ? refusal : new IllegalStateException(failure);
        }
    }

    /** Blocks until the waiter has an outcome. The guard may refuse the waiter in the meantime. */
    WaitOutcome awaitOutcome(Waiter waiter, Consumer<Refusal> refuse) throws InterruptedException, ExecutionException {
        if (guard == null || waiter.isDone() || !guard.isGuarded(waiter.resource.name())) {
            return waiter.get();
        }
        Runnable endWait =
                guard.onWaitStarted(reason -> refuse.accept(Refusal.busy(null).withBottleneck(reason)));
        try {
            return waiter.get();
        } finally {
            endWait.run();
        }
    }

    /**
     * Completes the result with the lease, or releases the lease. {@code onReady} runs before the caller can use the
     * lease.
     */
    void complete(CompletableFuture<Lease> result, LeaseHandle lease, Consumer<LeaseHandle> onReady) {
        CompletableFuture<?> guardCheck = startCheck(lease);
        if (guardCheck == null) {
            complete(result, lease, onReady, null);
        } else {
            Object unused = guardCheck.whenComplete((done, failure) -> complete(result, lease, onReady, failure));
        }
    }

    private static void complete(
            CompletableFuture<Lease> result,
            LeaseHandle lease,
            Consumer<LeaseHandle> onReady,
            @Nullable Throwable failure) {
        if (failure != null) {
            lease.closeUnused();
            result.completeExceptionally(failure);
            return;
        }
        onReady.accept(lease);
        if (!result.complete(lease)) {
            lease.closeUnused();
        }
    }

    private @Nullable CompletableFuture<?> startCheck(Lease lease) {
        if (guard == null) {
            return null;
        }
        if (lease instanceof LeaseHandle) {
            return needsCheck(guard, lease) ? guard.check(List.of(lease)) : null;
        }
        List<Lease> leases = List.copyOf(lease.byResource().values());
        return leases.stream().anyMatch(candidate -> needsCheck(guard, candidate)) ? guard.check(leases) : null;
    }

    private static boolean needsCheck(LeaseGuard guard, Lease lease) {
        return guard.isGuarded(lease.resource().name())
                && lease instanceof LeaseHandle handle
                && handle.grant().hasSingleHandle();
    }
}
