package io.coordination.lock;

import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.Wait;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The wait of a caller for a lock. It ends with a grant or a refusal, or with the caller's turn in a lease of its owners. */
final class LockWait extends Wait {

    /** Cancelled if the caller gives up. */
    final CompletableFuture<WaitOutcome> outcome;

    final Waiter waiter;
    private final Caller caller;
    private final LeaseHandle.ManagerContext manager;
    private final Consumer<Refusal> refuser;

    LockWait(
            Waiter waiter,
            Caller caller,
            CompletableFuture<WaitOutcome> outcome,
            LeaseHandle.ManagerContext manager,
            Consumer<Refusal> refuser) {
        super(
                caller.owners(),
                number -> new Deadlock.Wait(
                        waiter.holder,
                        number,
                        waiter.startedAt.micros() + waiter.options.waitNanos() / 1000,
                        PermitQueues.candidateResources(waiter)));
        this.waiter = waiter;
        this.caller = caller;
        this.outcome = outcome;
        this.manager = manager;
        this.refuser = refuser;
    }

    @Override
    protected boolean blocksThread() {
        return caller.isBlocking() && !outcome.isDone();
    }

    @Override
    public List<LeaseOwner> findBlockers(Resource wanted) {
        return blocksThread() ? manager.findBlockers(wanted, caller) : List.of();
    }

    @Override
    public void abort(Deadlock deadlock, @Nullable String poolProblem) {
        refuser.accept(
                poolProblem == null
                        ? Refusal.deadlocked(deadlock)
                        : Refusal.busy(null).withBottleneck(poolProblem));
    }

    /** Whether the caller waits for other work under a lease that its own saga or transaction holds. */
    boolean isForTurn() {
        return owners.stream().anyMatch(owner -> manager.threads().findEntry(owner, caller.lock()) != null);
    }

    @Override
    public boolean offerTurn(Resource lock) {
        LeaseHandle entered = null;
        try {
            entered = lock.equals(caller.lock()) && !outcome.isDone()
                    ? manager.threads().tryEnter(caller)
                    : null;
        } catch (LeaseLostException lost) {
            // The waiter gets the next grant
        }
        if (entered != null && !outcome.complete(entered)) {
            entered.closeUnused();
        }
        return entered != null;
    }
}
