package io.coordination.operation;

import io.coordination.ProcessId;
import io.coordination.lock.Deadlock;
import io.coordination.lock.Holder;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.Wait;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The wait of a thread for an operation or a key, in the graph that also has the waits for locks. */
final class OperationWait extends Wait {

    private static final ProcessId OPERATIONS = new ProcessId("operations", 0);
    private static final Pattern INVALID = Pattern.compile("[\\p{Cc}\\p{Cs}]");

    /** Completes if this wait is the victim of a deadlock. */
    final CompletableFuture<RuntimeException> aborted = new CompletableFuture<>();

    private final Lock lock;
    private final OperationQueue queue;
    private final Request request;
    private final TimeSource time;
    private final long startedAt;

    /**
     * @param id names the waiter in messages
     * @param lender the operation whose slot the thread can lend, or null
     * @param isOver evaluated under the executor's lock
     * @param deadlineMicros decides the victim of a deadlock. Among equal ones, that is the wait that has closed the cycle
     */
    record Request(
            String id, @Nullable OperationTask lender, Blocker blocker, BooleanSupplier isOver, long deadlineMicros) {}

    /** @param owners begins with that of the waiting thread */
    OperationWait(TimeSource time, Lock lock, OperationQueue queue, List<LeaseOwner> owners, Request request) {
        super(
                owners,
                number -> new Deadlock.Wait(
                        new Holder(OPERATIONS, request.id),
                        Long.MAX_VALUE - number,
                        request.deadlineMicros,
                        List.of(describe(request.blocker))));
        this.time = time;
        this.startedAt = time.nanos();
        this.lock = lock;
        this.queue = queue;
        this.request = request;
    }

    private static Resource describe(Blocker blocker) {
        return switch (blocker) {
            case Blocker.OnOperation(OperationTask task) -> describe("operation", task.id);
            case Blocker.OnKey(String key) -> describe("key", key);
        };
    }

    /** Ids and keys may have any characters, unlike the key of a lock. */
    private static Resource describe(String kind, String text) {
        return Resource.of(kind, INVALID.matcher(text).replaceAll("?"));
    }

    @Override
    protected boolean blocksThread() {
        return true;
    }

    @Override
    public Set<LeaseOwner> findBlockers(Resource wanted) {
        lock.lock();
        try {
            return request.isOver.getAsBoolean() ? Set.of() : createSearch().follow(request.blocker).owners;
        } finally {
            lock.unlock();
        }
    }

    /** Returns a queued operation that must run before this wait can end, or null. The caller must hold the executor's lock. */
    @Nullable
    OperationTask findBorrower() {
        BlockerSearch search = createSearch();
        Set<Wait> seen = new HashSet<>();
        List<? extends Wait> next =
                request.lender != null && request.blocker instanceof Blocker.OnOperation ? List.of(this) : List.of();
        while (search.borrower == null && seen.addAll(next)) {
            for (Wait wait : next) {
                if (wait instanceof OperationWait other
                        && other.queue == queue
                        && !other.request.isOver.getAsBoolean()) {
                    search.follow(other.request.blocker);
                }
            }
            next = stalling(search.owners);
        }
        return search.borrower;
    }

    private BlockerSearch createSearch() {
        return new BlockerSearch(queue, request.lender, owners.getFirst());
    }

    @Override
    public void abort(Deadlock deadlock, @Nullable String poolProblem) {
        aborted.complete(
                poolProblem == null
                        ? toException(deadlock)
                        : LockNotAcquiredException.busy(
                                description.wanted().getFirst(),
                                Duration.ofNanos(time.nanos() - startedAt),
                                poolProblem));
    }

    private RuntimeException toException(Deadlock deadlock) {
        List<String> path = new ArrayList<>(List.of(request.id));
        for (Deadlock.Hold hold : deadlock.holds()) {
            String awaited = hold.resource().key();
            String waiter = hold.holder().caller().thread();
            if (hold.resource().name().equals("operation") && !awaited.equals(waiter) && !path.contains(awaited)) {
                path.add(awaited);
            }
            path.add(waiter);
        }
        return new OperationDeadlockException(path);
    }
}
