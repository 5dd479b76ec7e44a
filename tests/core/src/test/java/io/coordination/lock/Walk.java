package io.coordination.lock;

import io.coordination.ProcessId;
import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A random walk: a simulation that interleaves, in random order, all events that can happen to one resource. Several
 * processes request, hold, abandon and release the lock, and crash. The store's messages are reordered, duplicated or
 * lost. Time advances in jumps, and processes may sleep through them. The walk is deterministic for a given seed.
 * Invariants are checked after every event; at the end, the faults stop and every waiter must be served. A tick is 25
 * milliseconds.
 */
final class Walk {

    static final class InvariantViolation extends RuntimeException {

        private static final long serialVersionUID = 1L;

        InvariantViolation(String description, @Nullable Object... arguments) {
            super(String.format(description, arguments));
        }
    }

    private static final Resource SEAT = Resource.named("seat");
    private static final int PROCESSES = 3;
    private static final int STEPS = 300;
    private static final int[] LEASE_TICKS = {20, 40};
    private static final Duration TICK = Duration.ofMillis(25);

    private final Random random;
    private final List<SimulatedProcess> processes = new ArrayList<>();
    private final List<Runnable> messages = new ArrayList<>();
    private final Set<Grant> endedGrants = new HashSet<>();
    private final @Nullable StringBuilder trace;
    private final Map<String, Integer> counts;
    private final HybridClock tokenBaseClock = new HybridClock();
    private LocalRecord record;
    private long tick = 1_000;
    private final boolean hasMinimumHolds;
    private long lastToken;
    private int incarnations;
    private boolean faultsStopped;

    Walk(long seed, Map<String, Integer> counts, boolean isTracing) {
        this.random = new Random(seed);

        this.hasMinimumHolds = seed % 5 == 4;
        this.counts = counts;
        this.trace = isTracing ? new StringBuilder() : null;
        this.record = new LocalRecord();
        for (int i = 0; i < PROCESSES; i++) {
            processes.add(new SimulatedProcess(i));
        }
    }

    String trace() {
        return String.valueOf(trace);
    }

    void run() {
        for (int i = 0; i < STEPS; i++) {
            applyRandomEvent();
            checkInvariants();
        }
        stopFaultsAndDrain();
    }

    private void applyRandomEvent() {
        SimulatedProcess process = processes.get(random.nextInt(PROCESSES));
        int roll = random.nextInt(100);
        if (roll < 12) {
            process.requestLock();
        } else if (roll < 22) {
            process.releaseHeld();
        } else if (roll < 26) {
            process.abandonWaitOrGrant();
        } else if (roll < 66) {
            deliverRandomMessage();
        } else if (roll < 96) {
            advance(1 + random.nextInt(8));
        } else if (roll < 98) {
            process.wake();
        } else if (roll < 99) {
            process.asleepUntil = tick + 30;
            log("%s sleeps", process);
        } else {
            process.crash();
        }
    }

    /**
     * Stops injecting faults, delivers every sent message exactly once, and makes holders release after a while. Then
     * verifies that no state remains.
     */
    private void stopFaultsAndDrain() {
        faultsStopped = true;
        log("healed");
        for (int i = 0; i < 2_000; i++) {
            while (!messages.isEmpty()) {
                deliverRandomMessage();
                checkInvariants();
            }
            advance(1);
            checkInvariants();
            if (i % 5 == 0) {
                processes.forEach(SimulatedProcess::releaseHeld);
            }
            if (i > 100 && messages.isEmpty() && processes.stream().allMatch(candidate -> candidate.lock.isIdle())) {
                break;
            }
        }
        for (SimulatedProcess process : processes) {
            require(process.waiting.isEmpty(), "%s has waiters that were neither granted nor rejected", process);
            require(process.lock.isIdle(), "%s is not idle after the faults have stopped", process);
            require(process.lock.due() == Long.MAX_VALUE, "%s still has a pending timer", process);
        }
        advance(200);
        require(record.isEmpty(now()), "the store still has a record");
    }

    private void deliverRandomMessage() {
        if (messages.isEmpty()) {
            return;
        }
        int oldestOrNewest = random.nextBoolean() ? 0 : messages.size() - 1;
        Runnable message = messages.get(random.nextInt(4) == 0 ? random.nextInt(messages.size()) : oldestOrNewest);
        if (faultsStopped || random.nextInt(8) > 0) {
            messages.remove(message);
        } else {
            count("duplicates");
        }
        message.run();
    }

    private void advance(int ticks) {
        for (int i = 0; i < ticks; i++) {
            tick++;
            for (SimulatedProcess process : processes) {
                if (process.lock.due() <= now().nanos() && (faultsStopped || tick >= process.asleepUntil)) {
                    process.lock.tick(now());
                    process.drainEffects();
                    require(
                            process.waiting.stream().allMatch(waiter -> waiter.deadline() > now().nanos()),
                            "%s keeps a waiter beyond the end of its wait",
                            process);
                }
            }
        }
    }

    // ---- invariants

    private void checkInvariants() {
        SimulatedProcess holder = null;
        for (SimulatedProcess process : processes) {
            if (process.held != null && !process.isHolding()) {
                endedGrants.add(process.held);
            }
            if (process.isHolding()) {
                require(!endedGrants.contains(process.held), "a lease of %s was revived after its end", process);
                require(holder == null, "two holders: %s and %s", holder, process);
                holder = process;
            }
        }
    }

    private void require(boolean condition, String description, @Nullable Object... arguments) {
        if (!condition) {
            throw new InvariantViolation(description, arguments);
        }
    }

    private Moment now() {
        return new Moment(tick * TICK.toNanos(), 1_700_000_000_000_000L + tick * TICK.toNanos() / 1_000);
    }

    private void log(String description, @Nullable Object... arguments) {
        if (trace != null) {
            trace.append(tick)
                    .append("  ")
                    .append(String.format(description, arguments))
                    .append('\n');
        }
    }

    private void count(String description) {
        counts.merge(description, 1, Integer::sum);
    }

    private boolean shouldLoseMessage() {
        return !faultsStopped && random.nextInt(12) == 0;
    }

    // ---- a simulated process

    private final class SimulatedProcess {

        final int number;
        final Set<Waiter> waiting = new LinkedHashSet<>();
        final Map<Waiter, String> settled = new HashMap<>();
        ArrayDeque<Effect> effects;
        ResourceLock lock;
        Holder holder;

        @Nullable
        Grant held;

        long asleepUntil;
        int generation;

        SimulatedProcess(int number) {
            this.number = number;
            start();
        }

        private void start() {
            ProcessId id = new ProcessId("p" + number, incarnations++);
            holder = new Holder(id, "t");
            effects = new ArrayDeque<>();
            lock = new ResourceLock(SEAT, new Tickets(id, new HybridClock()), effects);
            waiting.clear();
            held = null;
            generation++;
        }

        boolean isHolding() {
            return held != null && !held.hasEnded() && !held.storeLease.isExpired(now());
        }

        void requestLock() {
            if (waiting.size() < 3) {
                LockOptions options = LockOptions.defaults()
                        .withLease(TICK.multipliedBy(LEASE_TICKS[random.nextInt(5) == 0 ? 1 : 0]))
                        .withWaitAtMost(TICK.multipliedBy(random.nextInt(6) == 0 ? 0 : 10 + random.nextInt(200)))
                        .withRetryInterval(TICK.multipliedBy(3))
                        .withMaximumHold(TICK.multipliedBy(60 + random.nextInt(100)))
                        .withMinimumHold(TICK.multipliedBy(hasMinimumHolds ? random.nextInt(3) * 30L : 0))
                        .withRenew(random.nextInt(4) > 0);
                Waiter waiter = lock.acquire(options, holder, now());
                log("%s requests the lock with ticket %s, %s", this, waiter.ticket, options);
                waiting.add(waiter);
                count("wants");
                drainEffects();
            }
        }

        void releaseHeld() {
            Grant grant = held;
            if (grant != null) {
                log("%s closes %s", this, grant.token());
                held = null;
                lock.onReleased(grant, now());
                drainEffects();
            }
        }

        void abandonWaitOrGrant() {
            Waiter waiter =
                    waiting.stream().skip(waiting.size() / 2).findFirst().orElse(null);
            if (waiter != null) {
                log("%s gives up %s", this, waiter.ticket);
                lock.cancelWait(waiter, now());
                drainEffects();
            } else if (held != null && random.nextInt(2) == 0) {
                // An interrupt races with a grant in flight, so no handle is ever created for the grant.
                log("%s abandons its grant", this);
                Grant grant = held;
                held = null;
                lock.cancelWait(grant.waiter, now());
                drainEffects();
                require(grant.hasEnded(), "%s keeps a grant that was abandoned", this);
            }
        }

        void wake() {
            lock.onWakeUp(now());
            drainEffects();
        }

        void crash() {
            log("%s crashes", this);
            count("crashes");
            start();
        }

        void drainEffects() {
            for (Effect effect = effects.poll(); effect != null; effect = effects.poll()) {
                run(effect);
            }
        }

        /** Delivers the request to the store later, and its response later still. Either may be lost. */
        private <A> void exchange(
                String description,
                Ticket ticket,
                java.util.function.Supplier<A> storeCall,
                A unknownResponse,
                java.util.function.Consumer<A> reply) {
            int senderGeneration = generation;
            java.util.function.Consumer<A> replyIfAlive = response -> messages.add(() -> {
                if (generation == senderGeneration) {
                    log("%s receives the response to %s %s: %s", this, description, ticket, response);
                    reply.accept(response);
                    drainEffects();
                }
            });
            if (shouldLoseMessage()) {
                count("lost messages");
                if (random.nextBoolean()) {
                    replyIfAlive.accept(unknownResponse);
                }
                return;
            }
            messages.add(() -> {
                A response = storeCall.get();
                log("store responds to %s %s: %s", description, ticket, response);
                if (shouldLoseMessage()) {
                    count("lost messages");
                    if (random.nextBoolean()) {
                        replyIfAlive.accept(unknownResponse);
                    }
                } else {
                    replyIfAlive.accept(response);
                }
            });
        }

        private void run(Effect effect) {
            if (effect instanceof Effect.Acquire acquire) {
                acquire(acquire.request());
            } else if (effect instanceof Effect.Renew renew) {
                renew(renew.request());
            } else if (effect instanceof Effect.Release release) {
                release(release.ticket());
            } else if (effect instanceof Effect.DeliverGrant delivery) {
                onGranted(delivery.grant());
            } else if (effect instanceof Effect.Refuse refuse) {
                settle(refuse.waiter(), "refused " + refuse.refusal().reason());
                count("refusals");
            } else if (effect instanceof Effect.Waiting waiting) {
                Waiter waiter = waiting.waiter();
                require(!settled.containsKey(waiter), "%s is reported as waiting after it was settled", waiter.ticket);
            } else if (effect instanceof Effect.WaitAbandoned abandoned) {
                settle(abandoned.waiter(), "gave up");
            } else if (effect instanceof Effect.AtRisk) {
                count("at risk");
            } else if (effect instanceof Effect.LongHoldWarning) {
                count("held long");
            } else if (effect instanceof Effect.Ended ended) {
                onEnded(ended.grant());
            }
        }

        private void acquire(LeaseRequest request) {
            exchange(
                    "acquire",
                    request.ticket(),
                    () -> record.acquire(request, now(), tokenBaseClock),
                    new AcquireAnswer.Unknown(new IllegalStateException("lost")),
                    response -> lock.onAcquireResponse(request, response, now()));
        }

        private void renew(LeaseRequest request) {
            count("renewals");
            exchange(
                    "renew",
                    request.ticket(),
                    () -> record.renew(request, now()),
                    new RenewAnswer.Unknown(new IllegalStateException("lost")),
                    response -> lock.onRenewResponse(request, response, now()));
        }

        private void release(Ticket ticket) {
            exchange(
                    "release",
                    ticket,
                    () -> {
                        record.release(ticket, Walk.this::now);
                        if (random.nextInt(4) > 0) {
                            processes.forEach(process -> messages.add(process::wake));
                        }
                        return new ReleaseAnswer.Released();
                    },
                    new ReleaseAnswer.Unknown(new IllegalStateException("lost")),
                    response -> lock.onReleaseResponse(ticket, response, now()));
        }

        private void onGranted(Grant grant) {
            settle(grant.waiter, "granted " + grant.token());
            require(
                    waiting.stream().allMatch(waiter -> waiter.startedAt.nanos() >= grant.waiter.startedAt.nanos()),
                    "%s serves a later waiter before an earlier one",
                    this);
            require(grant.token().value() > lastToken, "token %s of %s does not rise", grant.token(), this);
            require(
                    grant.token().value() / FencingToken.BLOCK == 0
                            || lastToken < grant.token().value(),
                    "block");
            if (grant.token().value() / FencingToken.BLOCK == lastToken / FencingToken.BLOCK) {
                count("hand-overs");
            }
            count("grants");
            lastToken = grant.token().value();
            held = grant;
            if (hasMinimumHolds) {
                lock.storeHold(grant, LockOptions.LONGEST, now());
            }
        }

        private void onEnded(Grant grant) {
            log("%s: %s ended, loss %s", this, grant.token(), grant.loss());
            require(grant.hasEnded(), "an ended grant is not marked as ended");
            if (grant.loss() != null) {
                count("losses");
            }
            if (held == grant) {
                held = null;
            }
        }

        private void settle(Waiter waiter, String outcome) {
            log("%s: %s %s", this, waiter.ticket, outcome);
            waiting.remove(waiter);
            String previous = settled.put(waiter, outcome);
            require(previous == null, "%s settled twice: %s, then %s", waiter.ticket, previous, outcome);
        }

        @Override
        public String toString() {
            return holder.process().toString();
        }
    }
}
