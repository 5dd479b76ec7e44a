package io.coordination.lock;

import io.coordination.ProcessId;
import io.coordination.test.FaultyStore;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A random walk (a seeded, randomized simulation) of three lock managers in virtual time. Their calls lock random sets
 * of keys while the store fails, leases are revoked and callers cancel.
 */
final class SeveralLocksWalk {
    private static final Duration STEP = Duration.ofMillis(10);
    private static final int STEPS = 1_000;
    private static final LockOptions OPTIONS = LockOptions.defaults().withLease(Duration.ofMillis(600));
    private static final List<Resource> KEYS = IntStream.range(0, 6)
            .mapToObj(key -> Resource.of("name-" + key % 2, "" + key))
            .toList();

    final Map<String, Long> counts = new TreeMap<>();

    private final long seed;
    private final Random random;
    private final VirtualTime time = new VirtualTime();
    private final List<Instance> instances = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final Map<Resource, Long> lastTokens = new HashMap<>();

    private record Instance(DistributedLockManager locks, FaultyStore store) {}

    private record Request(Resource resource, CompletableFuture<Lease> response) {
        @Nullable
        Lease lease() {
            return response.isCompletedExceptionally() ? null : response.getNow(null);
        }
    }

    SeveralLocksWalk(long seed) {
        this.seed = seed;
        this.random = new Random(new SplittableRandom(seed).nextLong());
        LocalLeaseStore sharedStore = new LocalLeaseStore(time);
        for (int i = 0; i < 3; i++) {
            FaultyStore store = new FaultyStore(sharedStore);
            DistributedLockManager locks = new LockManagerBuilder()
                    .process(new ProcessId("node-" + i, 1))
                    .store(new DelayingStore(store))
                    .wakeUps(sharedStore)
                    .timeSource(time)
                    .scheduler(time)
                    .executor(task -> time.at(time.nanos(), task))
                    .build();
            instances.add(new Instance(locks, store));
        }
    }

    void run() {
        for (int i = 0; i < STEPS; i++) {
            performRandomAction(instances.get(random.nextInt(instances.size())));
            step();
        }
        instances.forEach(instance -> setFault(instance.store(), FaultyStore.Fault.NONE));
        runUntilIdle();
        for (Instance instance : instances) {
            Call last = new Call(instance, KEYS, Duration.ofSeconds(3));
            calls.add(last);
            runUntilIdle();
            require(!last.result.isCompletedExceptionally(), "the keys are not free at the end");
        }
        instances.forEach(instance -> instance.locks().close());
    }

    private void runUntilIdle() {
        for (int i = 0;
                !calls.isEmpty()
                        || !instances.stream()
                                .allMatch(candidate ->
                                        candidate.locks().whenIdle().isDone());
                i++) {
            require(i < STEPS, "a call or a lock remains");
            step();
        }
    }

    private void performRandomAction(Instance instance) {
        int roll = random.nextInt(100);
        if (roll < 12) {
            List<Resource> keys = random.ints(1 + random.nextInt(4), 0, KEYS.size())
                    .mapToObj(KEYS::get)
                    .toList();
            calls.add(
                    new Call(instance, keys, STEP.multipliedBy(random.nextInt(5) == 0 ? 0 : 1 + random.nextInt(100))));
        } else if (roll < 16) {
            instance.locks().revoke(KEYS.get(random.nextInt(KEYS.size()))).ifPresent(loss -> count("revocations"));
        } else if (roll < 17 && !calls.isEmpty()) {
            calls.get(random.nextInt(calls.size())).result.cancel(false);
        } else if (roll < 18) {
            setFault(
                    instance.store(),
                    random.nextBoolean() ? FaultyStore.Fault.REQUEST_LOST : FaultyStore.Fault.REPLY_LOST);
            count("store faults");
        } else if (roll < 23) {
            setFault(instance.store(), FaultyStore.Fault.NONE);
        }
    }

    private static void setFault(FaultyStore store, FaultyStore.Fault fault) {
        store.onAcquire(fault);
        store.onRenew(fault);
        store.onRelease(fault);
    }

    private void step() {
        time.advance(STEP);
        Map<Resource, Call> holders = new HashMap<>();
        for (Call call : calls) {
            for (Lease lease : call.leases()) {
                boolean isHeld = lease.state() == LeaseState.HELD || lease.state() == LeaseState.AT_RISK;
                require(!isHeld || holders.put(lease.resource(), call) == null, "a key has two holders");
            }
        }
        for (Call call : calls) {
            Call blocker = call;
            for (int i = 0; i < calls.size() && blocker != null; i++) {
                blocker = holders.get(blocker.awaitedResource());
                require(blocker != call, "calls wait in a cycle");
            }
        }
        calls.removeIf(Call::checkAndAdvance);
    }

    private void require(boolean invariant, String violation) {
        if (!invariant) {
            throw new AssertionError(violation + "\nat " + time.nanos() / 1_000_000 + " ms; replay with -Dwalk.seed="
                    + seed + "\n" + calls);
        }
    }

    private void count(String event) {
        counts.merge(event, 1L, Long::sum);
    }

    private final class Call {
        final CompletableFuture<Lease> result;
        private final Instance instance;
        private final List<Resource> keys;
        private final long deadline;
        private final List<Request> requests = new ArrayList<>();
        private final int workSteps = 1 + random.nextInt(30);
        private int stepsWorked;
        private boolean hasLostLease;

        Call(Instance instance, List<Resource> keys, Duration timeout) {
            this.instance = instance;
            this.keys = keys;
            // A single attempt has no deadline and lasts until the store responds
            this.deadline = timeout.isZero() ? Long.MAX_VALUE : time.nanos() + timeout.toNanos();
            LockOptions options =
                    OPTIONS.withWaitAtMost(timeout).withMinimumHold(STEP.multipliedBy(random.nextInt(2) * 20L));
            this.result = new AsyncGroupAcquisition(
                            LockSet.of(keys, options), Map.of(), time, (resource, resourceOptions) -> {
                                CompletableFuture<Lease> response =
                                        instance.locks().acquireAsync(resource, resourceOptions);
                                requests.add(new Request(resource, response));
                                return response;
                            })
                    .start();
        }

        List<Lease> leases() {
            return requests.stream()
                    .map(Request::lease)
                    .filter(Objects::nonNull)
                    .toList();
        }

        @Nullable
        Resource awaitedResource() {
            Request last = requests.get(requests.size() - 1);
            return last.response().isDone() ? null : last.resource();
        }

        /** Checks the invariants of the call and advances its work by one step. Returns whether the call has ended. */
        boolean checkAndAdvance() {
            require(awaitedResource() == null || time.nanos() <= deadline, "a call waits past its deadline");
            require(awaitedResource() == null || !hasLostLease, "a call waits although it has lost a lease");
            hasLostLease = leases().stream().anyMatch(lease -> lease.state() == LeaseState.LOST);
            if (result.isCompletedExceptionally()) {
                checkNothingIsHeld();
                return true;
            }
            return result.isDone() && performWorkStep(result.join());
        }

        private void checkNothingIsHeld() {
            require(awaitedResource() == null, "a failed call still waits");
            for (Lease lease : leases()) {
                boolean isKept = instance.locks()
                        .status(lease.resource())
                        .map(LockStatus::held)
                        .filter(held -> held.token().equals(lease.token()))
                        .isPresent();
                require(!isKept, "a failed call keeps a lock");
            }
            if (!leases().isEmpty()) {
                count("released after "
                        + result.handle((lease, failure) -> failure.getClass().getSimpleName())
                                .join());
            }
        }

        private boolean performWorkStep(Lease groupLease) {
            require(groupLease.byResource().keySet().equals(Set.copyOf(keys)), "a call runs without one of its keys");
            require(
                    hasLostLease == (groupLease.state() == LeaseState.LOST),
                    "losing one lease does not mark the whole group as lost");
            if (stepsWorked++ == 0 && !hasLostLease) {
                groupLease.byResource().forEach((key, lease) -> {
                    Long previous = lastTokens.put(key, lease.token().value());
                    require(previous == null || previous < lease.token().value(), "a token does not increase");
                });
            }
            if (stepsWorked < workSteps) {
                return false;
            }
            count(
                    hasLostLease
                            ? "lost during work"
                            : groupLease.byResource().size() > 1
                                    ? "completed with several keys"
                                    : "completed with one key");
            groupLease.close();
            return true;
        }

        @Override
        public String toString() {
            return "\n" + keys + " holds " + leases() + " and awaits " + awaitedResource();
        }
    }

    /** Delays each request and each response by up to 4 ms. */
    private final class DelayingStore implements LeaseStore {
        private final LeaseStore store;

        DelayingStore(LeaseStore store) {
            this.store = store;
        }

        @Override
        public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
            schedule(() -> store.acquire(request, response -> schedule(() -> reply.accept(response))));
        }

        @Override
        public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
            schedule(() -> store.renew(request, response -> schedule(() -> reply.accept(response))));
        }

        @Override
        public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
            schedule(() -> store.release(resource, ticket, response -> schedule(() -> reply.accept(response))));
        }

        private void schedule(Runnable action) {
            time.at(time.nanos() + random.nextInt(4_000_000), action);
        }
    }
}
