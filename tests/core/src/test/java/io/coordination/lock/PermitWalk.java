package io.coordination.lock;

import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A random walk (seeded random simulation) in which three managers request the permits of one lock in virtual time,
 * with random options. Their requests and responses are delayed, lost and duplicated, and managers crash. The faults
 * then stop: every caller must be served, and no state may remain.
 */
final class PermitWalk {

    private static final Resource LOCK = Resource.of("exports", "acme");
    private static final Duration LEASE = Duration.ofSeconds(1);
    private static final int STEPS = 150;

    private final VirtualTime time = new VirtualTime();
    private final LocalLeaseStore store = new LocalLeaseStore(time);
    private final Random random;
    private final Map<String, Integer> counts;
    private final int limit;
    private final boolean supportsSearch;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final Map<Resource, FencingToken> lastTokens = new HashMap<>();
    private boolean hasFaults = true;
    private int startedNodeCount;

    /** The managers only log exceptions from their callbacks, so a violation is recorded until the next check. */
    private String violation;

    private static final class Call {
        Node node;
        LockOptions options;
        long requestedAt;
        CompletableFuture<Lease> result;
        Lease lease;

        boolean isHolding() {
            return lease != null && (lease.state() == LeaseState.HELD || lease.state() == LeaseState.AT_RISK);
        }
    }

    PermitWalk(long seed, Map<String, Integer> counts) {
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.counts = counts;
        this.limit = List.of(2, 3, 5, 20).get(random.nextInt(4));
        this.supportsSearch = random.nextInt(3) > 0;
        IntStream.range(0, 3).forEach(i -> nodes.add(new Node()));
    }

    void run() {
        for (int step = 0; step < STEPS; step++) {
            performRandomAction(nodes.get(random.nextInt(nodes.size())));
            advance(random.nextInt(random.nextInt(20) == 0 ? 700 : 30));
        }
        hasFaults = false;
        serveAll();
    }

    private void performRandomAction(Node node) {
        int choice = random.nextInt(100);
        List<Call> nodeCalls = calls.stream().filter(call -> call.node == node).toList();
        if (choice < 50 || nodeCalls.isEmpty()) {
            request(node, options());
        } else if (choice < 90) {
            nodeCalls.stream().filter(Call::isHolding).findFirst().ifPresent(call -> call.lease.close());
        } else if (choice < 98) {
            count(
                    "cancellations",
                    nodeCalls.get(random.nextInt(nodeCalls.size())).result.cancel(false));
        } else {
            node.crash();
        }
    }

    private LockOptions options() {
        return LockOptions.defaults()
                .withPermits(random.nextInt(8) == 0 ? 1 + random.nextInt(limit) : limit)
                .withLease(random.nextInt(10) == 0 ? LEASE.multipliedBy(2) : LEASE)
                .withRenew(random.nextInt(20) > 0)
                .withWaitAtMost(Duration.ofMillis(List.of(0, 200, 3_000, 3_000).get(random.nextInt(4))));
    }

    private Call request(Node node, LockOptions options) {
        Call call = new Call();
        call.node = node;
        call.options = options;
        call.requestedAt = time.nanos();
        calls.add(call);
        call.result = node.locks.acquireAsync(LOCK, options);
        Object unused = call.result.thenAccept(lease -> onGranted(call, lease));
        return call;
    }

    private void onGranted(Call call, Lease lease) {
        count("grants", true);
        count("hand-overs", lease.token().value() % FencingToken.BLOCK != 0);
        FencingToken previous = lastTokens.put(lease.resource(), lease.token());
        require(previous == null || previous.compareTo(lease.token()) < 0, "the token of a permit did not increase");
        require(
                IntStream.range(0, call.options.permits())
                        .anyMatch(number ->
                                new Permit(LOCK, number, limit).resource().equals(lease.resource())),
                "a caller got a permit beyond its limit");
        require(
                lease.remaining().compareTo(call.options.lease()) <= 0,
                "a caller got a longer lease than it requested");
        call.lease = lease;
        if (call.options.permits() > 1) {
            require(
                    calls.subList(0, calls.indexOf(call)).stream()
                            .noneMatch(earlier -> earlier.node == call.node
                                    && earlier.options.permits() > 1
                                    && !earlier.result.isDone()
                                    && !call.node.mayHaveRequeued),
                    "a later caller of an instance was served first");
        }
        checkInvariants();
    }

    private void advance(int millis) {
        for (int remaining = millis; remaining >= 0; remaining -= 50) {
            time.advance(Duration.ofMillis(Math.min(remaining, 50)));
            checkInvariants();
            if (violation != null) {
                throw new IllegalStateException(violation);
            }
        }
    }

    private void checkInvariants() {
        List<Resource> held = List.copyOf(calls).stream()
                .filter(Call::isHolding)
                .map(call -> call.lease.resource())
                .toList();
        require(Set.copyOf(held).size() == held.size(), "two holders of one permit");
        require(held.size() <= limit, "more holders than permits");
        for (Call call : calls) {
            long wait = call.options.waitNanos() == 0 ? call.options.lease().toNanos() : call.options.waitNanos();
            require(
                    call.result == null || call.result.isDone() || time.nanos() <= call.requestedAt + wait,
                    "a caller waits beyond its deadline");
        }
    }

    /** Serves twice as many callers as there are permits, releasing one permit at a time. */
    private void serveAll() {
        for (int round = 0; round < 12; round++) {
            closeAll();
            advance(500);
        }
        require(calls.stream().allMatch(call -> call.result.isDone()), "a caller never got a response");
        closeAll();
        calls.clear();
        LockOptions longLease = LockOptions.defaults().withPermits(limit).withLease(LEASE.multipliedBy(60));
        IntStream.range(0, 2 * limit).forEach(i -> request(nodes.get(i % nodes.size()), longLease));
        advance(2_000);
        require(calls.stream().filter(Call::isHolding).count() == limit, "a free permit is not used");
        for (int served = limit + 1; served <= 2 * limit; served++) {
            List<Call> holders = calls.stream().filter(Call::isHolding).toList();
            if (!holders.isEmpty()) {
                holders.get(random.nextInt(holders.size())).lease.close();
            }
            advance(400);
            require(calls.stream().filter(call -> call.lease != null).count() == served, "a release serves no waiter");
        }
        closeAll();
        advance(400);
        require(nodes.stream().allMatch(node -> node.locks.whenIdle().isDone()), "a manager is not idle at the end");
        advance(0);
    }

    private void closeAll() {
        List.copyOf(calls).stream().filter(call -> call.lease != null).forEach(call -> call.lease.close());
    }

    private void require(boolean condition, String message) {
        if (!condition && violation == null) {
            violation = message;
        }
    }

    private boolean count(String event, boolean hasHappened) {
        counts.merge(event, hasHappened ? 1 : 0, Integer::sum);
        return hasHappened;
    }

    private boolean injectFault(String event) {
        return count(event, hasFaults && random.nextInt(25) == 0);
    }

    /** A manager with an unreliable connection to the store. */
    private final class Node implements LeaseStore, WakeUps {

        final DistributedLockManager locks = new LockManagerBuilder()
                .nodeId("node-" + startedNodeCount++)
                .timeSource(time)
                .scheduler(time)
                .executor(Runnable::run)
                .store(this)
                .build();

        private final Set<LeaseRelease> released = new HashSet<>();
        private long lastArrival;
        private boolean isDead;

        /** A caller queues again if its permit is lost before it is delivered. */
        boolean mayHaveRequeued;

        void crash() {
            count("crashes", true);
            isDead = true;
            locks.close();
            calls.removeIf(call -> call.node == this);
            nodes.set(nodes.indexOf(this), new Node());
        }

        @Override
        public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
            require(
                    !released.contains(new LeaseRelease(request.resource(), request.ticket())),
                    "a released ticket is used again");
            count("searches", request.permit() != null);
            LeaseRequest sent = request.permit() == null || supportsSearch ? request : request.only(request.permit());
            this.<AcquireAnswer>send(answer -> store.acquire(sent, answer), reply, AcquireAnswer.Unknown::new);
        }

        @Override
        public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
            this.<RenewAnswer>send(answer -> store.renew(request, answer), reply, RenewAnswer.Unknown::new);
        }

        @Override
        public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
            released.add(new LeaseRelease(resource, ticket));
            this.<ReleaseAnswer>send(
                    answer -> store.release(resource, ticket, answer), reply, ReleaseAnswer.Unknown::new);
        }

        @Override
        public Subscription subscribe(Consumer<? super Resource> listener) {
            return store.subscribe(resource -> schedule(randomDelay(), () -> listener.accept(resource)));
        }

        /** Requests arrive in the order in which they were sent. */
        private <A> void send(
                Consumer<Consumer<A>> call, Consumer<? super A> reply, Function<Throwable, A> unknownResponseFactory) {
            boolean isLost = injectFault("lost requests");
            if (isLost || injectFault("early timeouts")) {
                schedule(randomDelay(), () -> reply.accept(unknownResponseFactory.apply(new TimeoutException())));
            }
            if (!isLost) {
                lastArrival = Math.max(lastArrival, time.nanos() + randomDelay());
                schedule(lastArrival - time.nanos(), () -> call.accept(answer -> sendResponse(answer, reply)));
            }
        }

        private <A> void sendResponse(A answer, Consumer<? super A> reply) {
            boolean isLate = injectFault("late responses");
            mayHaveRequeued |= isLate;
            schedule(isLate ? random.nextLong(2 * LEASE.toNanos()) : randomDelay(), () -> reply.accept(answer));
            if (injectFault("duplicate responses")) {
                mayHaveRequeued = true;
                schedule(random.nextLong(LEASE.toNanos()), () -> reply.accept(answer));
            }
        }

        private long randomDelay() {
            return 1_000 * random.nextLong(1, 10_000);
        }

        private void schedule(long nanos, Runnable action) {
            time.at(time.nanos() + nanos, () -> {
                if (!isDead) {
                    action.run();
                }
            });
        }
    }
}
