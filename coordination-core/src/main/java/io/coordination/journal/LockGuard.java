package io.coordination.journal;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockDeadlockException;
import io.coordination.lock.LockSets;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.LeaseListener;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.Leases;
import io.coordination.operation.InterceptedCall;
import io.coordination.operation.OperationContext;
import io.coordination.time.Scheduler;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the unfinished durable operations (open {@linkplain Attempt attempts}) of earlier holders before the next
 * holder of a lock begins its work.
 */
record LockGuard(JournalComponents components, Takeover takeover) implements LeaseListener {

    @Override
    public void connect(Callers callers) {
        components.owner().isGuarded = this::isGuarded;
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
        String subject = "The lock " + leases.get(0).resource();
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        Runnable onTimeout = () -> refuse(
                result, Takeover.unfinishedError(subject, "of its last holder", "The rollback is still running."));
        Scheduler.Scheduled timeout = context.schedule(Recovery.CALLER_TIMEOUT, onTimeout);
        context.workers().execute(() -> {
            try {
                Takeover.UnfinishedAttempt unfinished = undoOpenAttempts(leases, caller, waiting);
                if (unfinished == null) {
                    result.complete(leases.stream().noneMatch(lease -> lease.state() == LeaseState.RELEASED));
                } else {
                    refuse(result, Takeover.unfinishedError(subject, unfinished.operationId(), unfinished.problem()));
                }
            } catch (LeaseLostException | LockDeadlockException | CancellationException ex) {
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

    /** May release the leases, which the caller must then acquire again. */
    private Takeover.@Nullable UnfinishedAttempt undoOpenAttempts(
            List<Lease> leases, @Nullable OperationContext caller, List<LeaseOwner> waiting) throws Exception {
        Set<String> ownAttempts = ownAttemptIds(caller);
        if (takeover.attemptsHoldingLocks(leases.stream().map(Lease::resource).toList(), ownAttempts)
                .isEmpty()) {
            return null;
        }
        // Reenter the leases, because the caller may stop waiting while the rollback still needs the locks
        Map<Resource, Lease> heldLeases = new LinkedHashMap<>();
        try {
            leases.forEach(lease -> heldLeases.put(lease.resource(), lease.reenter()));
            Takeover.UnfinishedAttempt unfinished = Recovery.callWithinOperation(
                    caller, () -> takeover.undoOpenAttempts(heldLeases, ownAttempts, true));
            Set<Resource> needed = new HashSet<>();
            // The holder of an attempt's other lock may need these in turn. So start over, with all in the common
            // order.
            while (unfinished != null && needed.addAll(unfinished.neededLocks())) {
                leases.forEach(Lease::close);
                heldLeases.values().forEach(LockSets::closeAndEndMinimumHold);
                heldLeases.clear();
                if (!takeover.awaitLocks(needed, heldLeases, waiting)) {
                    break;
                }
                unfinished = Recovery.callWithinOperation(
                        caller, () -> takeover.undoOpenAttempts(heldLeases, ownAttempts, false));
            }
            return unfinished;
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
