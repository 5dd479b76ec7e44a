package io.coordination.spring.internal.operation.generated;

import io.coordination.journal.DurableOperationException;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockDeadlockException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.StaleTokenException;
import io.coordination.operation.OperationDeadlockException;
import io.coordination.spring.internal.operation.generated.ConcurrentProgram.Kind;
import io.coordination.spring.internal.operation.generated.Declaration.Feature;
import io.coordination.spring.internal.operation.generated.Ledger.Fact;
import io.coordination.spring.internal.transaction.Shop;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.UnexpectedRollbackException;

/** One run of a {@link ConcurrentProgram}, and the rules that it must keep in every interleaving. */
final class ConcurrentRun {

    /** One run of an operation's body. A retry is another one. */
    static final class Attempt {
        final OperationCall operation;

        Attempt(OperationCall operation) {
            this.operation = operation;
        }
    }

    static final class OperationCall {
        /** Random, so that it differs between processes. */
        final long id = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);

        final Step.Call step;
        final @Nullable Attempt saga;
        final boolean isInTransaction;
        volatile boolean hasBegun;
        volatile boolean hasFailed;
        volatile @Nullable Attempt lastAttempt;

        OperationCall(Step.Call step, @Nullable Attempt saga, boolean isInTransaction) {
            this.step = step;
            this.saga = saga;
            this.isInTransaction = isInTransaction;
        }

        @SuppressWarnings("ReferenceEquality")
        boolean mustBeUndone(Set<Long> committedCalls) {
            return hasFailed
                    || isInTransaction && !committedCalls.contains(id)
                    || saga != null
                            && (saga != saga.operation.lastAttempt || saga.operation.mustBeUndone(committedCalls));
        }
    }

    final List<Long> accounts;
    final Queue<OperationCall> operations = new ConcurrentLinkedQueue<>();
    final Queue<Throwable> deadlocks = new ConcurrentLinkedQueue<>();
    final Queue<Throwable> refusals = new ConcurrentLinkedQueue<>();
    final CyclicBarrier meeting;
    volatile boolean hasLostLease;

    private final ConcurrentProgram program;
    private final List<Shop> instances;
    private final Queue<CompletableFuture<?>> threads = new ConcurrentLinkedQueue<>();
    private final Set<String> occupied = ConcurrentHashMap.newKeySet();
    private final Set<String> overlaps = ConcurrentHashMap.newKeySet();

    /** @param accounts their ids, in the order of their locks */
    ConcurrentRun(ConcurrentProgram program, List<Shop> instances, List<Long> accounts) {
        this.program = program;
        this.instances = instances;
        this.accounts = accounts;
        this.meeting = new CyclicBarrier(program.callers().size());
    }

    /** Returns when all callers have ended. Rollbacks may still follow. */
    ConcurrentRun execute() {
        for (ConcurrentProgram.Caller caller : program.callers()) {
            var unused = start(() -> {
                new CallerInterpreter(this, instances.get(caller.instance())).runAndCatch(caller.step(), null);
                return null;
            });
        }
        while (!threads.isEmpty()) {
            threads.remove().exceptionally(_ -> null).join();
        }
        return this;
    }

    CompletableFuture<?> start(Callable<?> work) {
        CompletableFuture<Object> result = new CompletableFuture<>();
        threads.add(result);
        Thread.ofPlatform().start(() -> {
            try {
                result.complete(work.call());
            } catch (Exception | Error failure) {
                judge(failure, false);
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    Shop rivalOf(Shop shop) {
        return instances.get(1 - instances.indexOf(shop));
    }

    /** Does work outside a transaction, which must overlap no other such work with one of its locks or its key. */
    void occupy(Shop shop, List<Integer> lockedAccounts, @Nullable Integer key) {
        List<String> names = Stream.concat(
                        lockedAccounts.stream().map(account -> "account " + account),
                        Stream.ofNullable(key).map(_ -> "key " + key + " of instance " + instances.indexOf(shop)))
                .toList();
        names.stream().filter(name -> !occupied.add(name)).forEach(overlaps::add);
        for (int roundTrips = 0; roundTrips < 10; roundTrips++) {
            shop.outside.execute("select 1");
        }
        names.forEach(occupied::remove);
    }

    /** Records a failure that a caller has caught, unless the manual announces it. */
    void judge(Throwable failure, boolean isAfterLoss) {
        switch (failure) {
            case CompletionException _ -> judge(Objects.requireNonNull(failure.getCause()), isAfterLoss);
            case CallerInterpreter.PlannedFailure _, UnexpectedRollbackException _ -> {}
            case CannotCreateTransactionException _
            when String.valueOf(failure.getMessage()).contains("rollback-only") -> {}
            case DurableOperationException durable
            when isAfterLoss && durable.reason() == DurableOperationException.Reason.ABORTED -> {}
            case LeaseLostException _, StaleTokenException _ when isAfterLoss -> {}
            case LockDeadlockException _, OperationDeadlockException _
            when program.kind() == Kind.DISORDERED -> deadlocks.add(failure);
            case LockNotAcquiredException _
            when program.kind() == Kind.CROWDED
                    && String.valueOf(failure.getMessage()).contains("connection") -> {}
            default -> refusals.add(failure);
        }
    }

    /** Returns the broken rules. A rollback that is still due may mend some of them. */
    List<String> findFaults() {
        Ledger ledger = Ledger.outside(instances.getFirst());
        List<String> faults = new ArrayList<>(ledger.findFaults());
        refusals.forEach(refusal -> faults.add("A call was refused needlessly: " + refusal));
        if (!hasLostLease) {
            overlaps.forEach(name -> faults.add("Two calls overlapped with " + name));
        }
        Set<Long> committedCalls = ledger.find(Fact.CALLED);
        Set<Long> undone = ledger.find(Fact.UNDONE);
        for (OperationCall operation : operations) {
            boolean isDue = operation.hasBegun
                    && !operation.step.declaration().has(Feature.NO_ROLLBACK)
                    && operation.mustBeUndone(committedCalls);
            if (isDue != undone.contains(operation.id)) {
                faults.add((isDue ? "Not undone: " : "Undone needlessly: ") + operation.step.describe());
            }
        }
        return faults;
    }
}
