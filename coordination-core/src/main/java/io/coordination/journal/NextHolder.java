package io.coordination.journal;

import io.coordination.lock.Deadlock;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.FenceableLease;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.PoolCheck;
import io.coordination.lock.internal.Wait;
import io.coordination.time.Scheduler;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A caller that has been granted a lock, and waits until the open attempts of earlier holders are undone. Thread-safe. */
final class NextHolder {

    /** An attempt stays active for a moment after its lock is released, which must not fail a caller that tries once. */
    private static final Duration MIN_WAIT = Duration.ofSeconds(5);

    /** See {@link io.coordination.lock.internal.LeaseListener#check}. */
    final CompletableFuture<Boolean> result = new CompletableFuture<>();

    final List<LeaseOwner> owners;

    private final JournalComponents components;
    private final FenceableLease granted;
    private final @Nullable PoolCheck poolCheck;

    NextHolder(
            JournalComponents components,
            FenceableLease granted,
            List<LeaseOwner> owners,
            @Nullable PoolCheck poolCheck) {
        this.components = components;
        this.granted = granted;
        this.owners = owners;
        this.poolCheck = poolCheck;
        failAfter(Takeover.CALLER_TIMEOUT);
    }

    private void failAfter(Duration limit) {
        Scheduler.Scheduled timeout = components
                .context()
                .schedule(limit, () -> failAsUnfinished("of its last holder", "The rollback is still running."));
        Object unused = result.whenComplete((_, _) -> timeout.cancel());
    }

    /** Begins a wait for the rollbacks on the calling thread. */
    Wait waitForCallingThread() {
        List<LeaseOwner> worker = List.of(LeaseOwner.ofThread());
        Wait wait = new Edge(() -> worker, Takeover.CALLER_TIMEOUT);
        wait.begin(poolCheck);
        return wait;
    }

    /** Lets a holder that has given its locks back acquire them again when the attempt has ended. */
    void retryAfter(Owner.ActiveAttempt attempt) {
        Duration limit = Collections.max(List.of(granted.unusedWait(), MIN_WAIT));
        failAfter(limit);
        Wait wait = new Edge(attempt.owners(), limit);
        wait.begin(poolCheck);
        // An attempt that hangs must not keep the waits that have ended
        Object unused = CompletableFuture.anyOf(attempt.end(), result).whenComplete((_, _) -> {
            wait.close();
            result.complete(false);
        });
        wait.breakDeadlocks();
    }

    void failAsUnfinished(String operationId, String problem) {
        fail(Takeover.unfinishedError("The lock " + granted.resource(), operationId, problem));
    }

    void failAsUnavailable(RuntimeException cause) {
        fail(DurableOperationException.unavailable("The lock " + granted.resource() + " was released", cause));
    }

    private void fail(RuntimeException refusal) {
        if (result.completeExceptionally(refusal)) {
            components.owner().refusedCount.increment();
        }
    }

    private final class Edge extends Wait {

        private final Supplier<List<LeaseOwner>> blockers;

        Edge(Supplier<List<LeaseOwner>> blockers, Duration limit) {
            super(
                    NextHolder.this.owners,
                    number -> new Deadlock.Wait(
                            granted.holder(),
                            number,
                            components.context().time().now().micros() + limit.toNanos() / 1000,
                            List.of(granted.resource())));
            this.blockers = blockers;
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
        public void abort(Deadlock deadlock, @Nullable String poolProblem) {
            if (poolProblem == null) {
                failAsUnfinished("of its last holder", "That operation waits for this caller: " + deadlock + ".");
            } else {
                fail(granted.toBusyException(poolProblem));
            }
        }
    }
}
