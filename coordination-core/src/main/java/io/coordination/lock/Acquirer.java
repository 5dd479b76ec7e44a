package io.coordination.lock;

import io.coordination.lock.internal.Hold;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.PoolCheck;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.internal.Futures;
import io.coordination.time.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The one way to a lease on one resource, with or without a thread. A caller enters a lease that one of its owners holds,
 * or else waits: for a grant, and at the same time for its turn in such a lease.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the outcome of each stage added here is propagated to the result
final class Acquirer {

    /** The queues in which a manager's callers wait for their grants. */
    interface Queues {

        Waiter enqueue(Resource resource, LockOptions options);

        /** Ends a wait. A grant that has arrived in the meantime is released. */
        void cancel(Waiter waiter);

        void refuse(Waiter waiter, Refusal refusal);

        /** Runs the callback on the manager's executor, in the context of the calling thread. */
        CompletableFuture<?> callBackAfter(CompletableFuture<?> outcome, Runnable callback);
    }

    final BlockedCallers blocked;
    private final Queues queues;
    private final LeaseHandle.ManagerContext manager;
    private final ThreadHolds threads;

    Acquirer(Queues queues, LeaseHandle.ManagerContext manager, Scheduler scheduler) {
        this.queues = queues;
        this.manager = manager;
        this.threads = manager.threads();
        this.blocked = new BlockedCallers(manager, scheduler);
    }

    /** Returns a lease that is confined to the calling thread, and has not been checked. */
    Lease acquire(Resource resource, LockOptions options) throws InterruptedException {
        Caller caller = threads.createBlockingCaller(resource, options);
        LeaseHandle entered = threads.tryEnter(caller);
        LeaseHandle lease = entered == null ? await(caller) : entered;
        lease.confineToThread();
        return lease;
    }

    private LeaseHandle await(Caller caller) throws InterruptedException {
        Waiter waiter = queues.enqueue(caller.lock(), caller.options());
        waiter.thread = RunningBody.thread();
        CompletableFuture<WaitOutcome> outcome = beginWait(waiter, caller);
        try {
            if (outcome.get() instanceof Grant grant) {
                // A permit may be granted before its caller has started to block
                grant.waiter.thread = waiter.thread;
            }
            return toLease(waiter, caller, outcome.join());
        } catch (InterruptedException interrupted) {
            giveUp(waiter, outcome);
            throw interrupted;
        } catch (ExecutionException unexpected) {
            throw new IllegalStateException("A wait must not complete exceptionally", unexpected);
        }
    }

    /**
     * Completes the result with a lease that has been checked.
     *
     * @param onReady runs before the caller can use the lease
     */
    void acquireAsync(Caller caller, Consumer<LeaseHandle> onReady, CompletableFuture<Lease> result) {
        LeaseHandle entered = threads.tryEnter(caller);
        if (entered != null) {
            deliver(entered, caller, onReady, result);
            return;
        }
        Waiter waiter = queues.enqueue(caller.lock(), caller.options());
        CompletableFuture<WaitOutcome> outcome = beginWait(waiter, caller);
        Runnable completion = () -> {
            try {
                deliver(toLease(waiter, caller, outcome.join()), caller, onReady, result);
            } catch (LockNotAcquiredException refused) {
                result.completeExceptionally(refused);
            }
        };
        (outcome.isDone() ? outcome.thenRun(completion) : queues.callBackAfter(outcome, completion))
                .exceptionally(rejected -> {
                    if (result.completeExceptionally(Futures.unwrap(rejected))) {
                        giveUp(waiter, outcome);
                    }
                    return null;
                });
        result.whenComplete((lease, failure) -> {
            if (result.isCancelled()) {
                giveUp(waiter, outcome);
            }
        });
    }

    private void deliver(
            LeaseHandle lease, Caller caller, Consumer<LeaseHandle> onReady, CompletableFuture<Lease> result) {
        manager.listeners().check(LeaseHandle.findGranted(lease), List.of()).whenComplete((mayUse, failure) -> {
            if (failure == null && mayUse) {
                onReady.accept(lease);
                if (result.complete(lease)) {
                    return;
                }
            }
            lease.closeUnused();
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (!result.isDone()) {
                acquireAsync(caller, onReady, result);
            }
        });
    }

    /** Records the wait, unless its caller has nothing that others could wait for. Returns its outcome. */
    private CompletableFuture<WaitOutcome> beginWait(Waiter waiter, Caller caller) {
        if (waiter.isDone() || waiter.isSingleAttempt()) {
            return waiter;
        }
        boolean holdsLease = caller.owners().stream().anyMatch(LeaseOwner::mayHoldLease);
        PoolCheck poolCheck = caller.isBlocking() ? threads.findPoolCheck() : null;
        CompletableFuture<WaitOutcome> outcome = new CompletableFuture<>();
        waiter.thenAccept(outcome::complete);
        trace(waiter, outcome);
        if (holdsLease || poolCheck != null || caller.operation() != null) {
            LockWait wait = new LockWait(waiter, caller, outcome, manager, refusal -> queues.refuse(waiter, refusal));
            wait.begin(poolCheck);
            if (caller.isBlocking() && holdsLease || poolCheck != null) {
                blocked.add(wait);
            }
            outcome.whenComplete((result, cancelled) -> {
                wait.close();
                blocked.remove(wait);
            });
            // The turn may have come before the wait was recorded
            wait.offerTurn(caller.lock());
            wait.breakDeadlocks();
        }
        return outcome;
    }

    private void trace(Waiter waiter, CompletableFuture<WaitOutcome> outcome) {
        var trace = manager.listeners().ask(listener -> listener.traceWait(waiter.resource.name()));
        if (trace != null) {
            waiter.waiting
                    .thenApply(_ -> trace.get())
                    .thenAcceptBoth(outcome.handle((result, _) -> describe(result)), Consumer::accept);
        }
    }

    private static String describe(@Nullable WaitOutcome outcome) {
        if (outcome instanceof Refusal refusal) {
            return refusal.reason() == LockNotAcquiredException.Reason.BUSY ? "busy" : "failed";
        }
        return outcome == null ? "cancelled" : "acquired";
    }

    private void giveUp(Waiter waiter, CompletableFuture<WaitOutcome> outcome) {
        // The queue of permits needs the waiter's own outcome to release a late grant
        if (outcome != waiter) {
            outcome.cancel(false);
        }
        queues.cancel(waiter);
        outcome.thenAccept(result -> {
            if (result instanceof LeaseHandle entered) {
                entered.closeUnused();
            }
        });
    }

    private LeaseHandle toLease(Waiter waiter, Caller caller, WaitOutcome outcome) {
        return switch (outcome) {
            case Grant grant ->
                LeaseHandle.openFirst(grant, manager, caller.options().use());
            case LeaseHandle entered -> {
                queues.cancel(waiter);
                yield entered;
            }
            case Refusal refusal ->
                throw toException(waiter, caller, refusal.withSingleAttempt(waiter.isSingleAttempt()));
        };
    }

    private LockNotAcquiredException toException(Waiter waiter, Caller caller, Refusal refusal) {
        Duration waited = waiter.waitedUntil(manager.time().nanos());
        if (refusal.deadlock() != null) {
            return new LockDeadlockException(waiter.resource, refusal, waited);
        }
        Hold own = caller.isBlocking() ? threads.owner().find(caller.lock(), hold -> !hold.allowsEntry()) : null;
        return new LockNotAcquiredException(
                waiter.resource,
                own == null || own.lease.remaining().isZero()
                        ? refusal
                        : refusal.withBottleneck("This thread has acquired it before, and has not closed that lease."
                                + " Use that lease, or make the lock reentrant with run, call or Lease.enter()."),
                waited);
    }
}
