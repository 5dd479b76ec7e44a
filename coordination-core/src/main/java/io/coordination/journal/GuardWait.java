package io.coordination.journal;

import io.coordination.lock.Deadlock;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.Wait;
import io.coordination.time.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The wait of a lock's new holder until the open attempts of earlier holders are undone. Thread-safe. */
final class GuardWait extends Wait {

    /**
     * Ranks this wait in a deadlock. A durable rollback gives way before it, because the next holder can run that one.
     * Any other rollback would be lost.
     */
    private static final Duration RANK = DurableCall.LOST_LOCK_WAIT.multipliedBy(2);

    /** This caller is next, so the guard of the pool first has this time to refuse those behind it. */
    private static final Duration POOL_PATIENCE = Duration.ofSeconds(5);

    /** See {@link io.coordination.lock.internal.LeaseListener#check}. */
    final CompletableFuture<Boolean> result = new CompletableFuture<>();

    private final JournalComponents components;
    private final Resource lock;
    private final long startedAt;
    private volatile Supplier<List<LeaseOwner>> blockers = List::of;

    /** Begins a wait for the calling thread. */
    static GuardWait begin(
            JournalComponents components, Lease granted, List<LeaseOwner> owners, @Nullable BooleanSupplier poolCheck) {
        GuardWait wait = new GuardWait(components, granted, owners);
        wait.begin(poolCheck);
        Scheduler.Scheduled timeout = components
                .context()
                .schedule(
                        Takeover.CALLER_TIMEOUT,
                        () -> wait.failAsUnfinished("of its last holder", "The rollback is still running."));
        Object unused = wait.result.whenComplete((_, _) -> {
            wait.close();
            timeout.cancel();
        });
        return wait;
    }

    private GuardWait(JournalComponents components, Lease granted, List<LeaseOwner> owners) {
        super(
                owners,
                number -> new Deadlock.Wait(
                        granted.holder(),
                        number,
                        components.context().time().now().micros() + RANK.toNanos() / 1000,
                        List.of(granted.resource())));
        this.components = components;
        this.lock = granted.resource();
        this.startedAt = components.context().time().nanos();
    }

    /** Says who must go on from now, before the caller can. */
    void waitFor(Supplier<List<LeaseOwner>> others) {
        blockers = others;
        breakDeadlocks();
    }

    /** Lets the caller acquire its locks again when the attempt has ended. */
    void retryAfter(Owner.ActiveAttempt attempt) {
        // An attempt that hangs must not keep the waits that have ended
        Object unused = CompletableFuture.anyOf(attempt.end(), result).thenRun(() -> result.complete(false));
        waitFor(attempt.owners());
    }

    void failAsUnfinished(String operationId, String problem) {
        fail(Takeover.unfinishedError("The lock " + lock, operationId, problem));
    }

    void failAsUnavailable(RuntimeException cause) {
        fail(DurableOperationException.unavailable("The lock " + lock + " was released", cause));
    }

    private void fail(DurableOperationException refusal) {
        if (result.completeExceptionally(refusal)) {
            components.owner().refusedCount.increment();
        }
    }

    @Override
    protected boolean blocksThread() {
        return !result.isDone();
    }

    @Override
    public List<LeaseOwner> findBlockers(Resource wanted) {
        return blocksThread() ? blockers.get() : List.of();
    }

    @Override
    public void refuse(String explanation) {
        Duration waited = Duration.ofNanos(components.context().time().nanos() - startedAt);
        if (waited.compareTo(POOL_PATIENCE) > 0) {
            result.completeExceptionally(LockNotAcquiredException.busy(lock, waited, explanation));
        }
    }

    @Override
    public void abort(Deadlock deadlock) {
        failAsUnfinished("of its last holder", "That operation waits for this caller: " + deadlock + ".");
    }
}
