package io.coordination.journal;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseGuard;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.Leases;
import io.coordination.operation.InterceptedCall;
import io.coordination.operation.OperationContext;
import io.coordination.time.Scheduler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the unfinished durable operations (open {@linkplain Attempt attempts}) of earlier holders before the next
 * holder of a lock begins its work.
 */
record LockGuard(JournalComponents components, Takeover takeover) implements LeaseGuard {

    @Override
    public boolean isGuarded(String name) {
        // Keep this order, because the first statistics query may add the lock name concurrently
        return (components.recovery().isAwaitingFirstStatistics()
                        || components.definitions().hasLockName(name))
                && !takeover.isAcquiring();
    }

    @Override
    public Runnable onWaitStarted(Consumer<String> refuse) {
        Journal.Transaction transaction = components.journal().transaction();
        if (transaction == null) {
            return () -> {};
        }
        Owner.WaiterInTransaction waiter = new Owner.WaiterInTransaction(transaction.poolStarvationCheck(), refuse);
        Set<Owner.WaiterInTransaction> waiters = components.owner().waitersInTransactions;
        waiters.add(waiter);
        return () -> waiters.remove(waiter);
    }

    @Override
    public CompletableFuture<?> check(List<Lease> leases) {
        JournalContext context = components.context();
        OperationContext caller = context.executor().get().current().orElse(null);
        String subject = "The lock " + leases.get(0).resource();
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        Runnable onTimeout = () -> refuse(
                result, Takeover.unfinishedError(subject, "of its last holder", "The rollback is still running."));
        Scheduler.Scheduled timeout = context.schedule(Recovery.CALLER_TIMEOUT, onTimeout);
        context.workers().execute(() -> {
            try {
                Takeover.UnfinishedAttempt unfinished = undoOpenAttempts(leases, caller);
                if (unfinished == null) {
                    result.complete(true);
                } else {
                    refuse(result, Takeover.unfinishedError(subject, unfinished.operationId(), unfinished.problem()));
                }
            } catch (LeaseLostException | CancellationException ex) {
                result.completeExceptionally(ex);
            } catch (Exception | Error failure) {
                RuntimeException cause =
                        failure instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(failure);
                refuse(result, DurableOperationException.unavailable(subject + " was released", cause));
            } finally {
                timeout.cancel();
            }
        });
        return result;
    }

    private Takeover.@Nullable UnfinishedAttempt undoOpenAttempts(List<Lease> leases, @Nullable OperationContext caller)
            throws Exception {
        Set<String> ownAttempts = ownAttemptIds(caller);
        if (takeover.attemptsHoldingLocks(leases.stream().map(Lease::resource).toList(), ownAttempts)
                .isEmpty()) {
            return null;
        }
        // Reenter the leases, because the caller may stop waiting while the rollback still needs the locks
        Map<Resource, Lease> heldLeases = new LinkedHashMap<>();
        try {
            leases.forEach(lease -> heldLeases.put(lease.resource(), lease.reenter()));
            return Recovery.callWithinOperation(caller, () -> takeover.undoOpenAttempts(heldLeases, ownAttempts));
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

    private void refuse(CompletableFuture<?> result, DurableOperationException refusal) {
        if (result.completeExceptionally(refusal)) {
            components.owner().refusedCount.increment();
        }
    }
}
