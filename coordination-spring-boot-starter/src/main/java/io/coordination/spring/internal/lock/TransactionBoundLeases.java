package io.coordination.spring.internal.lock;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockSet;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.Leases;
import io.coordination.runtime.internal.Delays;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

/**
 * The leases acquired inside a reactive transaction, or inside a transaction that it has suspended. Each lease is held
 * until its transaction has completed, and later calls re-enter it.
 *
 * <p>Unlike a thread, a reactive transaction can make several calls concurrently. Calls on the same resource run
 * sequentially: if they all re-entered the lease, they would overlap, and if none did, they would wait for their own
 * transaction.
 */
final class TransactionBoundLeases {

    private final TransactionSynchronizationManager transaction;
    private final Map<Resource, Lease> leases = new ConcurrentHashMap<>();

    /**
     * For each resource, a future that completes when all calls queued so far have ended. Guarded by its own monitor.
     */
    private final Map<Resource, CompletableFuture<?>> calls = new HashMap<>();

    private TransactionBoundLeases(TransactionSynchronizationManager transaction) {
        this.transaction = transaction;
    }

    /** Returns the leases of the current reactive transaction, or null outside a transaction. */
    public static @Nullable TransactionBoundLeases of(ContextView context) {
        TransactionContext current = context.getOrDefault(TransactionContext.class, null);
        if (current == null) {
            return null;
        }
        TransactionSynchronizationManager transaction = new TransactionSynchronizationManager(current);
        synchronized (current) {
            TransactionBoundLeases retained =
                    (TransactionBoundLeases) transaction.getResource(TransactionBoundLeases.class);
            if (retained == null) {
                retained = new TransactionBoundLeases(transaction);
                transaction.bindResource(TransactionBoundLeases.class, retained);
            }
            return retained;
        }
    }

    Collection<Lease> getLeases() {
        return leases.values();
    }

    /**
     * Queues a call, and returns a future of the leases that it may re-enter. If earlier calls exceed its maximum wait,
     * the call gets only the enclosing leases and finds the lock busy.
     *
     * @param enclosing the leases of the publishers that enclose the call
     * @param callCompletion completes when the call has ended
     */
    public CompletableFuture<Map<Resource, Lease>> enter(
            LockSet requested, Map<Resource, Lease> enclosing, CompletableFuture<?> callCompletion) {
        List<Resource> resources = requested.resources().stream()
                .filter(resource -> !isHeld(enclosing.get(resource)))
                .toList();
        CompletableFuture<?> earlierCalls = enqueue(resources, callCompletion);
        if (earlierCalls.isDone()) {
            return CompletableFuture.completedFuture(withRetainedLeases(enclosing, resources));
        }
        return Delays.completeOnTimeout(
                        earlierCalls.thenApply(ended -> withRetainedLeases(enclosing, resources)),
                        enclosing,
                        requested.waitAtMost())
                // Switch threads, or a long queue of calls that complete immediately would overflow the stack
                .thenApplyAsync(reentrantLeases -> reentrantLeases, Schedulers.boundedElastic()::schedule);
    }

    private CompletableFuture<?> enqueue(List<Resource> resources, CompletableFuture<?> callCompletion) {
        synchronized (calls) {
            CompletableFuture<?> earlierCalls = CompletableFuture.allOf(resources.stream()
                    .filter(calls::containsKey)
                    .map(calls::get)
                    .toArray(CompletableFuture<?>[]::new));
            CompletableFuture<?> includingThisCall = CompletableFuture.allOf(earlierCalls, callCompletion);
            resources.forEach(resource -> calls.put(resource, includingThisCall));
            return earlierCalls;
        }
    }

    private Map<Resource, Lease> withRetainedLeases(Map<Resource, Lease> enclosing, List<Resource> resources) {
        Map<Resource, Lease> reentrantLeases = new HashMap<>(enclosing);
        for (Resource resource : resources) {
            Lease retained = leases.get(resource);
            if (retained != null) {
                reentrantLeases.put(resource, retained);
            }
        }
        return reentrantLeases;
    }

    private static boolean isHeld(@Nullable Lease lease) {
        return lease != null && lease.state() != LeaseState.RELEASED;
    }

    /**
     * Retains a second handle on each grant, so that the lock is released only when both the call and the transaction
     * have ended.
     */
    public void retain(Lease lease) {
        ReleaseSynchronization release = releaseSynchronization();
        if (release != null) {
            lease.byResource().forEach(release::add);
        }
    }

    /**
     * Returns the synchronization of the current transaction, registering it on first use. Returns null if no
     * transaction is running.
     */
    private synchronized @Nullable ReleaseSynchronization releaseSynchronization() {
        if (!transaction.isSynchronizationActive() || !transaction.isActualTransactionActive()) {
            return null;
        }
        for (TransactionSynchronization synchronization : transaction.getSynchronizations()) {
            if (synchronization instanceof ReleaseSynchronization release) {
                return release;
            }
        }
        ReleaseSynchronization release = new ReleaseSynchronization();
        transaction.registerSynchronization(release);
        return release;
    }

    /** Holds the leases of one transaction, and releases them when it completes. */
    private final class ReleaseSynchronization implements TransactionSynchronization {

        private final Map<Resource, Lease> ownLeases = new ConcurrentHashMap<>();
        private volatile boolean hasCompleted;

        void add(Resource resource, Lease lease) {
            Lease handle = lease.reenter();
            if (leases.putIfAbsent(resource, handle) != null) {
                handle.close();
                return;
            }
            ownLeases.put(resource, handle);
            // A cancelled transaction completes while its calls are still running
            if (hasCompleted) {
                leases.remove(resource, handle);
                handle.close();
            }
        }

        @Override
        public Mono<Void> beforeCommit(boolean readOnly) {
            return Mono.fromRunnable(() -> leases.values().forEach(Leases::throwIfLost));
        }

        /** Closes all leases before waiting for the store, so that the releases are batched into one call. */
        @Override
        public Mono<Void> afterCompletion(int status) {
            return Mono.defer(() -> {
                hasCompleted = true;
                List<Mono<Boolean>> releases = new ArrayList<>();
                ownLeases.forEach((resource, lease) -> {
                    leases.remove(resource, lease);
                    releases.add(Mono.fromFuture(lease.closeAsync(), true));
                });
                return Mono.when(releases);
            });
        }
    }
}
