package io.coordination.lock;

import io.coordination.ProcessId;
import io.coordination.lock.CallQueue.Batch;
import io.coordination.lock.CallQueue.Limits;
import io.coordination.lock.CallQueue.Reply;
import io.coordination.lock.StoreCall.Kind;
import io.coordination.lock.Walk.InvariantViolation;
import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A random walk (a seeded simulation) in which two processes use several locks, each through its own {@link CallQueue}.
 * The store delays their batches, fails them completely or partially, either before or after doing the work, and
 * responds to some requests later than to the rest of their batch. The walk is fully determined by its seed. A tick is
 * 25 milliseconds.
 */
final class BatchWalk {

    private static final long TICK = Duration.ofMillis(25).toNanos();
    private static final Limits LIMITS = new Limits(3, 2, 12, Duration.ofNanos(8 * TICK));
    private static final LockOptions OPTIONS = LockOptions.defaults()
            .withLease(Duration.ofNanos(48 * TICK))
            .withWaitAtMost(Duration.ofNanos(100 * TICK))
            .withRetryInterval(Duration.ofNanos(3 * TICK));
    private static final List<Resource> SEATS = IntStream.range(0, 5)
            .mapToObj(seat -> Resource.of("seat", "" + seat))
            .toList();

    private final Exception failure = new Exception("injected");
    private final Random random;
    private final Map<String, Integer> eventCounts;
    private final HybridClock tokenClock = new HybridClock();
    private final Map<Resource, LocalRecord> records = new HashMap<>();
    private final Map<Resource, Long> lastTokens = new HashMap<>();
    private final List<Instance> instances = List.of(new Instance("a"), new Instance("b"));

    /** The pending actions of the store and the network. */
    private final List<Runnable> pendingActions = new ArrayList<>();

    private long tick = 1_000;
    private boolean faultsDisabled;

    BatchWalk(long seed, Map<String, Integer> eventCounts) {
        this.random = new Random(seed);
        this.eventCounts = eventCounts;
        SEATS.forEach(seat -> records.put(seat, new LocalRecord()));
    }

    void run() {
        for (int step = 0; step < 500; step++) {
            Instance instance = instances.get(random.nextInt(2));
            Resource seat = SEATS.get(random.nextInt(SEATS.size()));
            int roll = random.nextInt(100);
            if (roll < 12) {
                instance.requestLock(seat);
            } else if (roll < 20) {
                instance.releaseLock(seat);
            } else if (roll < 40) {
                instance.send();
            } else if (roll < 80) {
                deliver();
            } else {
                advance(1 + random.nextInt(4));
            }
        }
        runWithoutFaults();
    }

    private void runWithoutFaults() {
        faultsDisabled = true;
        for (int round = 0; round < 400 && !instances.stream().allMatch(Instance::isIdle); round++) {
            instances.forEach(Instance::send);
            while (!pendingActions.isEmpty()) {
                deliver();
                instances.forEach(Instance::send);
            }
            instances.forEach(instance -> SEATS.forEach(instance::releaseLock));
            advance(1);
        }
        require(instances.stream().allMatch(Instance::isIdle), "calls are still pending after the faults have stopped");
    }

    private void deliver() {
        if (!pendingActions.isEmpty()) {
            pendingActions.remove(random.nextInt(pendingActions.size())).run();
        }
    }

    private void advance(int ticks) {
        for (int i = 0; i < ticks; i++) {
            tick++;
            instances.forEach(Instance::tick);
        }
    }

    private boolean shouldFail(int oneIn) {
        return !faultsDisabled && random.nextInt(oneIn) == 0;
    }

    private Moment now() {
        return new Moment(tick * TICK, 1_700_000_000_000_000L + tick * TICK / 1_000);
    }

    private void count(String event) {
        eventCounts.merge(event, 1, Integer::sum);
    }

    private static void require(boolean condition, String violation) {
        if (!condition) {
            throw new InvariantViolation(violation);
        }
    }

    private final class Instance {

        private final Holder holder;
        private final CallQueue queue = new CallQueue(LIMITS);
        private final Queue<Effect> effects = new ArrayDeque<>();
        private final Map<Resource, ResourceLock> locks = new LinkedHashMap<>();
        private final Map<Resource, Grant> held = new HashMap<>();

        /** The acquisitions and releases that have been sent but not answered. */
        private final Set<Resource> inFlight = new HashSet<>();

        private final List<Batch> batches = new ArrayList<>();

        /**
         * The time since which each renewal has been waiting to be sent, by the {@link Ticket} that identifies its
         * lease.
         */
        private final Map<Ticket, Long> unsentRenewals = new HashMap<>();

        /** The deadline of each caller that has not received a response. */
        private final Map<Object, Long> pendingCallerDeadlines = new HashMap<>();

        Instance(String name) {
            holder = new Holder(new ProcessId(name, 1), "main");
            Tickets tickets = new Tickets(holder.process(), new HybridClock());
            SEATS.forEach(seat -> locks.put(seat, new ResourceLock(seat, tickets, effects)));
        }

        boolean isIdle() {
            return queue.isIdle()
                    && pendingCallerDeadlines.isEmpty()
                    && locks.values().stream().allMatch(ResourceLock::isIdle);
        }

        void requestLock(Resource seat) {
            if (locks.get(seat).waiters.queue.size() < 2) {
                locks.get(seat).acquire(shouldFail(4) ? OPTIONS.withWaitAtMost(Duration.ZERO) : OPTIONS, holder, now());
                processEffects();
            }
        }

        void releaseLock(Resource seat) {
            Grant grant = held.remove(seat);
            if (grant != null) {
                locks.get(seat).onReleased(grant, now());
                processEffects();
            }
        }

        void tick() {
            List<Reply> replies = new ArrayList<>();
            queue.expire(now().nanos(), failure, replies);
            replies.forEach(reply -> count("timeouts"));
            sendReplies(replies);
            require(
                    pendingCallerDeadlines.values().stream().allMatch(deadline -> deadline > now().nanos()),
                    "a caller waits beyond its deadline");
            for (ResourceLock lock : locks.values()) {
                if (lock.due() <= now().nanos()) {
                    lock.tick(now());
                }
            }
            processEffects();
        }

        void send() {
            for (Batch batch = queue.take(now().nanos()); batch != null; batch = queue.take(now().nanos())) {
                checkSent(batch);
                Batch sent = batch;
                pendingActions.add(() -> execute(sent));
            }
            require(
                    unsentRenewals.isEmpty() || batches.stream().anyMatch(batch -> batch.kind() == Kind.RENEW),
                    "renewals wait for other calls");
        }

        private void checkSent(Batch batch) {
            batches.add(batch);
            count(batch.calls().size() > 1 ? "batches" : "single calls");
            require(
                    batch.calls().size() <= LIMITS.batchSize() && batches.size() <= LIMITS.batches() + 1,
                    "a batch limit is exceeded");
            for (StoreCall call : batch.calls()) {
                if (call.kind == Kind.RENEW) {
                    require(unsentRenewals.remove(call.ticket) != null, "a lease had two renewals waiting");
                } else {
                    require(inFlight.add(call.resource), "two calls for one lock are in flight");
                }
            }
            if (batch.kind() == Kind.ACQUIRE) {
                long overdueThreshold = now().nanos() - OPTIONS.lease().toNanos() / 12;
                require(
                        unsentRenewals.values().stream().allMatch(since -> since > overdueThreshold),
                        "a new lock is sent before an overdue renewal");
            }
        }

        private void execute(Batch batch) {
            boolean isLost = shouldFail(15);
            Map<StoreCall, Object> responses = new LinkedHashMap<>();
            for (StoreCall call : batch.calls()) {
                boolean failsAlone = shouldFail(12);
                Object response = (isLost || failsAlone) && random.nextBoolean() ? failure : executeInStore(call);
                responses.put(
                        call, isLost || failsAlone ? StoreCall.createUnknownAnswer(call.kind, failure) : response);
                count(isLost ? "failed with their batch" : failsAlone ? "failed alone" : "succeeded");
            }
            pendingActions.add(() -> {
                batches.remove(batch);
                queue.onBatchReturned(batch);
                responses.forEach((call, response) -> {
                    if (shouldFail(8)) {
                        pendingActions.add(() -> onResponse(call, response));
                    } else {
                        onResponse(call, response);
                    }
                });
            });
        }

        private Object executeInStore(StoreCall call) {
            LocalRecord record = records.get(call.resource);
            return switch (call.kind) {
                case ACQUIRE -> record.acquire(call.request(), now(), tokenClock);
                case RENEW -> record.renew(call.request(), now());
                case RELEASE -> {
                    record.release(call.ticket, BatchWalk.this::now);
                    yield new ReleaseAnswer.Released();
                }
            };
        }

        private void onResponse(StoreCall call, Object response) {
            if (call.kind != Kind.RENEW) {
                inFlight.remove(call.resource);
            } else if (!(response instanceof RenewAnswer.Unknown)) {
                unsentRenewals.remove(call.ticket);
            }
            boolean isLate = call.latestCaller().isAnswered;
            List<Reply> replies = new ArrayList<>();
            queue.onResponse(call, response, replies);
            sendReplies(replies);
            if (response instanceof RenewAnswer.Renewed renewed) {
                count(isLate ? "late renewals" : "renewals");
                Grant grant = locks.get(call.resource).held();
                require(
                        grant == null
                                || !grant.storeLease.ticket.equals(call.ticket)
                                || grant.storeLease.isRenewedAfter(justBefore(renewed.countsFrom())),
                        "a successful renewal does not count");
            } else if (response instanceof AcquireAnswer.Granted) {
                count(isLate ? "late grants" : "grants");
                require(!replies.isEmpty(), "a grant is withheld from the manager");
            }
        }

        private static Moment justBefore(Moment moment) {
            return new Moment(moment.nanos() - 1, moment.micros());
        }

        private void sendReplies(List<Reply> replies) {
            replies.forEach(reply -> reply.caller().responseHandler.accept(reply.response()));
            processEffects();
        }

        private void processEffects() {
            for (Effect effect = effects.poll(); effect != null; effect = effects.poll()) {
                if (effect instanceof Effect.Acquire acquire) {
                    LeaseRequest request = acquire.request();
                    submit(StoreCall.acquire(
                            request,
                            expectSingleReply(response ->
                                    locks.get(request.resource()).onAcquireResponse(request, response, now()))));
                } else if (effect instanceof Effect.Renew renew) {
                    LeaseRequest request = renew.request();
                    count(
                            unsentRenewals.putIfAbsent(request.ticket(), now().nanos()) == null
                                    ? "first renewals"
                                    : "repeated renewals");
                    submit(StoreCall.renew(
                            request,
                            expectSingleReply(response ->
                                    locks.get(request.resource()).onRenewResponse(request, response, now()))));
                } else if (effect instanceof Effect.Release release) {
                    submit(StoreCall.release(
                            release.resource(),
                            release.ticket(),
                            expectSingleReply(response -> onReleaseResponse(release, response))));
                } else if (effect instanceof Effect.DeliverGrant delivery) {
                    onGranted(delivery.grant());
                }
            }
        }

        private void onReleaseResponse(Effect.Release release, ReleaseAnswer response) {
            ResourceLock lock = locks.get(release.resource());
            Set<Effect> before = Set.copyOf(effects);
            lock.onReleaseResponse(release.ticket(), response, now());
            if (effects.stream()
                    .anyMatch(effect -> !before.contains(effect)
                            && effect instanceof Effect.Confirm confirm
                            && confirm.isConfirmed())) {
                count("confirmations");
                require(
                        !records.get(release.resource()).owns(release.ticket()),
                        "a release is confirmed, and the store still has the lease");
            }
        }

        private <A> Consumer<A> expectSingleReply(Consumer<A> reply) {
            Object caller = new Object();
            pendingCallerDeadlines.put(caller, now().nanos() + LIMITS.timeout().toNanos());
            return response -> {
                boolean mayBeLate = response instanceof AcquireAnswer.Granted
                        || response instanceof RenewAnswer.Renewed
                        || response instanceof RenewAnswer.NotHeld;
                require(pendingCallerDeadlines.remove(caller) != null || mayBeLate, "a caller is answered twice");
                reply.accept(response);
            };
        }

        private void submit(StoreCall call) {
            if (!queue.add(call, now().nanos())) {
                count("rejections");
                call.latestCaller().responseHandler.accept(StoreCall.createUnknownAnswer(call.kind, failure));
            }
            require(queue.size() - unsentRenewals.size() <= LIMITS.waiting(), "the queue exceeds its limit");
        }

        private void onGranted(Grant grant) {
            Resource seat = grant.waiter.resource;
            for (Instance instance : instances) {
                Grant other = instance.held.get(seat);
                require(other == null || other.hasEnded() || other.storeLease.isExpired(now()), "two holders");
            }
            Long last = lastTokens.put(seat, grant.token().value());
            require(last == null || last < grant.token().value(), "a token does not increase");
            held.put(seat, grant);
        }
    }
}
