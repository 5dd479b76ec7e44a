package io.coordination.journal;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockDeadlockException;
import io.coordination.lock.LockSets;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.FenceableLease;
import io.coordination.lock.internal.LeaseListener;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.Leases;
import io.coordination.lock.internal.PoolCheck;
import io.coordination.operation.InterceptedCall;
import io.coordination.operation.OperationContext;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the unfinished durable operations (open {@linkplain Attempt attempts}) of earlier holders before the next
 * holder of a lock begins its work.
 */
final class LockGuard implements LeaseListener {

    private final JournalComponents components;
    private final Takeover takeover;
    private volatile Supplier<@Nullable PoolCheck> poolChecks = () -> null;

    LockGuard(JournalComponents components, Takeover takeover) {
        this.components = components;
        this.takeover = takeover;
    }

    @Override
    public void connect(Callers callers) {
        poolChecks = callers::findPoolCheck;
    }

    private boolean isGuarded(String name) {
        // Keep this order, because the first statistics query may add the lock name concurrently
        return (components.recovery().isAwaitingFirstStatistics()
                        || components.definitions().hasLockName(name))
                && !takeover.isAcquiring();
    }

    @Override
    public @Nullable CompletableFuture<Boolean> check(List<Lease> leases, List<LeaseOwner> waiting) {
        if (leases.stream().noneMatch(lease -> isGuarded(lease.resource().name()))) {
            return null;
        }
        JournalContext context = components.context();
        OperationContext caller = context.executor().get().current().orElse(null);
        NextHolder holder = new NextHolder(
                components, (FenceableLease) leases.getFirst(), waiting, waiting.isEmpty() ? null : poolChecks.get());
        context.workers().execute(() -> {
            try {
                decide(undoOpenAttempts(leases, caller, holder), leases, holder);
            } catch (LeaseLostException | LockDeadlockException | CancellationException ex) {
                holder.result.completeExceptionally(ex);
            } catch (Exception | Error failure) {
                holder.failAsUnavailable(
                        failure instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(failure));
            }
        });
        return holder.result;
    }

    private static void decide(Takeover.@Nullable UnfinishedAttempt unfinished, List<Lease> leases, NextHolder holder) {
        if (unfinished == null) {
            holder.result.complete(leases.stream().noneMatch(lease -> lease.state() == LeaseState.RELEASED));
        } else if (unfinished.active() != null) {
            holder.retryAfter(unfinished.active());
        } else {
            holder.failAsUnfinished(unfinished.operationId(), unfinished.problem());
        }
    }

    /** May release the leases, which the caller must then acquire again. */
    private Takeover.@Nullable UnfinishedAttempt undoOpenAttempts(
            List<Lease> leases, @Nullable OperationContext caller, NextHolder holder) throws Exception {
        Set<String> ownAttempts = ownAttemptIds(caller);
        if (takeover.attemptsHoldingLocks(leases.stream().map(Lease::resource).toList(), ownAttempts)
                .isEmpty()) {
            return null;
        }
        // Reenter the leases, because the caller may stop waiting while the rollback still needs the locks
        Map<Resource, Lease> heldLeases = new LinkedHashMap<>();
        Set<Resource> needed = new HashSet<>();
        try {
            leases.forEach(lease -> heldLeases.put(lease.resource(), lease.reenter()));
            while (true) {
                Takeover.UnfinishedAttempt unfinished;
                try (var _ = holder.waitForCallingThread()) {
                    unfinished = Recovery.callWithinOperation(
                            caller, () -> takeover.undoOpenAttempts(heldLeases, ownAttempts));
                }
                if (unfinished == null || unfinished.active() == null && !needed.addAll(unfinished.neededLocks())) {
                    return unfinished;
                }
                // An active attempt may need these locks for its own rollbacks, and so may the holder of its other
                // lock. So give them back, and take all in the common order.
                leases.forEach(Lease::close);
                heldLeases.values().forEach(LockSets::closeAndEndMinimumHold);
                heldLeases.clear();
                if (unfinished.active() != null
                        || !takeover.awaitLocks(needed, heldLeases, holder.owners, holder.result)) {
                    return unfinished;
                }
            }
        } finally {
            Leases.closeAndWait(heldLeases.values());
        }
    }

    /**
     * Returns the id of the caller's own attempt, if any. That attempt must be skipped, because an operation that has
     * lost its lease acquires a new lease for its rollback.
     */
    private static Set<String> ownAttemptIds(@Nullable OperationContext caller) {
        InterceptedCall call = InterceptedCall.of(caller);
        return call != null && call.outermost().interceptor() instanceof JournaledInterceptor journaled
                ? Set.of(journaled.attempt().id)
                : Set.of();
    }
}
