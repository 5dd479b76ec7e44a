package io.coordination.lock;

import io.coordination.runtime.Stepper;
import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link PermitQueue} of each lock whose permits this process is waiting for. Thread-safe. A queue's lock is
 * acquired before the lock of a {@link Stripe}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the stages only run steps, whose failures are logged
final class PermitQueues {

    /** The parts of a manager that its queues use. */
    record ManagerContext(
            TimeSource time,
            Scheduler scheduler,
            Tickets tickets,
            LeaseStore store,
            LockCounters counters,
            EffectRunner runner,
            Function<Resource, Stripe> stripes) {}

    private final ManagerContext manager;
    private final Map<Resource, ActiveQueue> queues = new ConcurrentHashMap<>();

    PermitQueues(ManagerContext manager) {
        this.manager = manager;
    }

    /** Returns the resources of all permits that a caller can acquire. */
    static List<Resource> candidateResources(Waiter caller) {
        int limit = caller.options.permits();
        return IntStream.range(0, limit)
                .mapToObj(number -> new Permit(caller.resource, number, limit).resource())
                .toList();
    }

    /** Queues a caller that has been admitted under the manager's limits. */
    void add(Waiter caller) {
        boolean isAdded = false;
        while (!isAdded) {
            isAdded = queues.computeIfAbsent(caller.resource, ActiveQueue::new).add(caller);
        }
    }

    /**
     * Called when the caller stops waiting. It has no handle on a grant that may have arrived in the meantime, so such
     * a grant is released.
     */
    void cancel(Waiter caller) {
        updateIfPresent(caller.resource, (queue, now) -> queue.cancel(caller, now));
        caller.thenAccept(outcome -> {
            if (outcome instanceof Grant grant) {
                release(grant.waiter);
            }
        });
    }

    void refuse(Waiter caller, Refusal refusal) {
        updateIfPresent(caller.resource, (queue, now) -> queue.refuse(caller, refusal, now));
    }

    void shutDown() {
        queues.values().forEach(active -> active.step((queue, now) -> queue.refuseAll(Refusal.SHUT_DOWN, now)));
    }

    void close() {
        queues.values().forEach(active -> active.stepper.close());
    }

    Set<Resource> locks() {
        return Set.copyOf(queues.keySet());
    }

    int countCallers(Resource lock) {
        ActiveQueue active = queues.get(lock);
        return active == null ? 0 : active.stepper.take(nanos -> active.queue.callers.queue.size());
    }

    /** Returns the waiting callers in queue order. */
    List<Waiter> callers(Resource lock) {
        ActiveQueue active = queues.get(lock);
        return active == null ? List.of() : active.stepper.take(nanos -> List.copyOf(active.queue.callers.queue));
    }

    private void updateIfPresent(Resource lock, BiConsumer<PermitQueue, Moment> step) {
        ActiveQueue active = queues.get(lock);
        if (active != null) {
            active.step(step);
        }
    }

    private void release(Waiter waiter) {
        updateLock(waiter.resource, (lock, now) -> lock.cancelWait(waiter, now));
    }

    private void updateLock(Resource permit, BiConsumer<ResourceLock, Moment> step) {
        manager.stripes.apply(permit).run(permit, step);
    }

    /**
     * One queue, from its first caller until it becomes idle. Late responses from the store still reach it after that.
     */
    private final class ActiveQueue implements PermitQueue.PermitState, PermitQueue.Effects {

        private final Resource lock;
        private final PermitQueue queue;
        private final Stepper stepper;
        private boolean hasCallers;
        private boolean hasEnded;

        ActiveQueue(Resource lock) {
            this.lock = lock;
            this.queue = new PermitQueue(lock, manager.tickets, this, this);
            this.stepper = new Stepper(manager.time, manager.scheduler, nanos -> advance());
            manager.counters.onResourceAdded();
        }

        /** Returns false if this queue has ended. */
        boolean add(Waiter caller) {
            return stepper.take(nanos -> {
                if (!hasEnded) {
                    Moment now = manager.time.now();
                    hasCallers = true;
                    queue.add(caller, now);
                    if (manager.counters.isShuttingDown()) {
                        // The caller was admitted just before shutdown, and the shutdown may already have processed
                        // this queue
                        queue.refuseAll(Refusal.SHUT_DOWN, now);
                    }
                }
                return !hasEnded;
            });
        }

        void step(BiConsumer<PermitQueue, Moment> step) {
            stepper.act(nanos -> step.accept(queue, manager.time.now()));
        }

        private long advance() {
            long due = queue.advance(manager.time.now());
            if (hasCallers && !hasEnded && queue.isIdle()) {
                hasEnded = true;
                queues.remove(lock, this);
                stepper.afterwards(stepper::close);
                stepper.afterwards(manager.counters::onResourceRemoved);
            }
            return due;
        }

        @Override
        public boolean isProbablyFree(Permit permit) {
            Resource resource = permit.resource();
            return manager.stripes.apply(resource).read(resource, ResourceLock::held) == null
                    && manager.store.isProbablyFree(resource);
        }

        @Override
        public @Nullable Refusal lastRefusal(Placeholder placeholder) {
            return manager.stripes.apply(placeholder.resource).read(placeholder.resource, ResourceLock::lastRefusal);
        }

        @Override
        public void search(LeaseRequest request) {
            Consumer<AcquireAnswer> reply =
                    answer -> step((unusedQueue, now) -> queue.onSearchResponse(request, answer));
            stepper.afterwards(() -> manager.runner.requestLease(request, reply));
        }

        @Override
        public void adopt(LeaseRequest request, AcquireAnswer.Granted granted, Waiter caller) {
            handOverTo(
                    caller, request.resource(), holder -> (permit, now) -> permit.adopt(request, granted, holder, now));
        }

        @Override
        public void reassign(Grant placeholderGrant, Waiter caller) {
            handOverTo(
                    caller,
                    placeholderGrant.waiter.resource,
                    holder -> (permit, now) -> permit.reassign(placeholderGrant, holder, now));
        }

        /**
         * Hands a granted permit over to the caller. If the lease has ended in the meantime, the caller is queued
         * again.
         */
        private void handOverTo(
                Waiter caller, Resource permit, Function<Waiter, BiFunction<ResourceLock, Moment, Boolean>> handOver) {
            Waiter holder = new Waiter(caller, permit);
            holder.thenAccept(caller::complete);
            stepper.afterwards(() -> {
                if (!manager.stripes.apply(permit).step(permit, handOver.apply(holder))) {
                    PermitQueues.this.add(caller);
                }
            });
        }

        @Override
        public void withdraw(LeaseRequest request) {
            stepper.afterwards(() -> updateLock(request.resource(), (permit, now) -> permit.withdraw(request, now)));
        }

        @Override
        public void forward(LeaseRequest request, AcquireAnswer answer) {
            stepper.afterwards(() ->
                    updateLock(request.resource(), (permit, now) -> permit.onAcquireResponse(request, answer, now)));
        }

        @Override
        public void join(Placeholder placeholder) {
            placeholder.waiting.thenRun(() -> step((unusedQueue, now) -> queue.onPlaceholderResponse(placeholder)));
            placeholder.thenAccept(
                    outcome -> step((unusedQueue, now) -> queue.onPlaceholderEnded(placeholder, outcome, now)));
            stepper.afterwards(() -> {
                if (manager.counters.hasResourceCapacity()) {
                    updateLock(placeholder.resource, (permit, now) -> permit.acquire(placeholder, now));
                } else {
                    placeholder.complete(Refusal.FULL);
                }
            });
        }

        @Override
        public void leave(Placeholder placeholder) {
            stepper.afterwards(() -> release(placeholder));
        }

        @Override
        public void report(Effect effect) {
            stepper.afterwards(() -> manager.runner.run(effect));
        }
    }
}
