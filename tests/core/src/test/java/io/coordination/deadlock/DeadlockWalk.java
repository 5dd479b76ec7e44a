package io.coordination.deadlock;

import io.coordination.ProcessId;
import io.coordination.channel.SimulatedLinks;
import io.coordination.lock.Deadlock;
import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Deadlock.Wait;
import io.coordination.lock.Holder;
import io.coordination.lock.LongWaits;
import io.coordination.lock.Resource;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A random walk (a seeded, randomized simulation) in which threads of several instances acquire random locks and
 * permits, and some abandon their waits. The production detectors communicate over faulty links. The simulation tracks
 * all holders, and verifies that each victim was really deadlocked. When the faults stop, all threads must finish and
 * the detectors must become idle.
 */
final class DeadlockWalk {

    private static final List<Resource> PERMITS = List.of(Resource.of("pool", "0"), Resource.of("pool", "1"));

    private final long seed;
    private final SplittableRandom random;
    private final VirtualTime time = new VirtualTime();
    private final SimulatedLinks links;
    private final List<Instance> instances = new ArrayList<>();
    private final List<Caller> callers = new ArrayList<>();
    private final Map<Resource, Caller> holders = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private final int lockCount;
    private final long longWaitMillis;
    private boolean isHealed;
    private long nextWaitNumber;

    int victims;
    int victimsInvolvingPermits;
    int abandonedWaits;

    DeadlockWalk(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        links = new SimulatedLinks(time, random.split(), random.nextInt(3) * 0.15, 0.1, 0.05);
        lockCount = random.nextInt(2, 7);
        // With a short threshold, more responses describe waits that have already ended
        longWaitMillis = random.nextBoolean() ? 1500 : 50;
        IntStream.range(0, random.nextInt(2, 5)).forEach(number -> instances.add(new Instance("node" + number)));
    }

    DeadlockWalk run() {
        instances.forEach(instance -> links.connect(instance.endpoint));
        callers.forEach(Caller::scheduleNextStep);
        for (int second = 0; second < 60; second++) {
            SimulatedLinks.Endpoint endpoint = instances.get(random.nextInt(instances.size())).endpoint;
            if (random.nextInt(8) == 0 && !endpoint.isFrozen()) {
                endpoint.freeze(Duration.ofMillis(random.nextInt(5_000)));
            }
            time.advance(Duration.ofSeconds(1));
        }
        isHealed = true;
        links.heal();
        time.advance(Duration.ofMinutes(3));
        check(holders.isEmpty(), "a deadlock was not broken");
        check(time.scheduled() == 0, "a detector keeps running without a long wait");
        if (!violations.isEmpty()) {
            throw new AssertionError(violations.get(0));
        }
        return this;
    }

    /** Records the violation instead of throwing, because a detector would only log the exception. */
    private void check(boolean condition, String violation) {
        if (!condition) {
            violations.add(violation + "\nseed " + seed + ", at " + time.nanos() / 1_000_000 + " ms");
        }
    }

    private void schedule(long millis, Runnable event) {
        time.at(time.nanos() + millis * 1_000_000, event);
    }

    /**
     * Returns the threads that the caller waits for, directly or indirectly, if all of them are blocked and the caller
     * is among them. Otherwise, returns an empty set.
     */
    private Set<Caller> findDeadlock(Caller caller) {
        List<Caller> reached = new ArrayList<>(List.of(caller));
        Set<Caller> blockers = new LinkedHashSet<>();
        for (int i = 0; i < reached.size(); i++) {
            Wait wait = reached.get(i).wait;
            if (wait == null) {
                return Set.of();
            }
            wait.wanted().stream().map(holders::get).filter(blockers::add).forEach(reached::add);
        }
        return blockers.contains(caller) ? blockers : Set.of();
    }

    private final class Instance implements LongWaits {
        final SimulatedLinks.Endpoint endpoint;
        final long clockErrorMicros = random.nextLong(-2_000_000, 2_000_000);
        Runnable listener;

        Instance(String node) {
            endpoint = links.join(new ProcessId(node, 1), false);
            IntStream.range(0, random.nextInt(1, 4)).forEach(number -> callers.add(new Caller(this)));
            DeadlockDetector.start(endpoint.process, this, endpoint, time, time);
        }

        @Override
        public void addListener(Runnable value) {
            listener = value;
        }

        @Override
        public List<Wait> list() {
            return callers.stream()
                    .filter(this::isInLongWait)
                    .map(caller -> caller.wait)
                    .toList();
        }

        @Override
        public List<Hold> findHolds(Resource resource) {
            Caller holder = holders.get(resource);
            return holder != null && isInLongWait(holder) ? List.of(new Hold(resource, holder.wait)) : List.of();
        }

        private boolean isInLongWait(Caller caller) {
            return caller.instance == this && caller.isWaitLong;
        }

        @Override
        public void abortVictim(Deadlock deadlock) {
            callers.stream()
                    .filter(caller -> isInLongWait(caller) && deadlock.victim().equals(caller.wait))
                    .findFirst()
                    .ifPresent(victim -> {
                        check(victim.wasDeadlocked, "a victim was never deadlocked");
                        check(!victim.wasFreedByOtherVictim, "a deadlock has a second victim");
                        findDeadlock(victim).forEach(member -> member.wasFreedByOtherVictim = true);
                        victims++;
                        victimsInvolvingPermits += deadlock.holds().stream()
                                        .anyMatch(hold -> hold.holder().wanted().size() > 1)
                                ? 1
                                : 0;
                        victim.abandonWait();
                    });
        }
    }

    private final class Caller {
        final Instance instance;
        Wait wait;
        boolean isWaitLong;

        /** Whether the current wait was ever part of a deadlock. */
        boolean wasDeadlocked;

        /** Whether the caller's last deadlock was broken by another victim. */
        boolean wasFreedByOtherVictim;

        Caller(Instance instance) {
            this.instance = instance;
        }

        void scheduleNextStep() {
            schedule(random.nextInt(600), this::nextStep);
        }

        private void nextStep() {
            long held = holders.values().stream().filter(this::equals).count();
            if (held > 0 && (isHealed || random.nextInt(4) < held)) {
                releaseAll();
            } else if (!isHealed) {
                int lock = random.nextInt(lockCount + 1);
                acquire(lock == lockCount ? PERMITS : List.of(Resource.named("lock" + lock)), held > 0);
            }
        }

        private void acquire(List<Resource> wanted, boolean isHolder) {
            Resource free = wanted.stream()
                    .filter(candidate -> !holders.containsKey(candidate))
                    .findFirst()
                    .orElse(null);
            if (free != null) {
                holders.put(free, this);
                scheduleNextStep();
            } else if (wanted.stream().map(holders::get).anyMatch(this::equals)) {
                scheduleNextStep();
            } else {
                block(wanted, isHolder);
            }
        }

        private void block(List<Resource> wanted, boolean isHolder) {
            long deadline = time.micros() + instance.clockErrorMicros + random.nextLong(30_000_000);
            Wait newWait =
                    new Wait(new Holder(instance.endpoint.process, "worker"), nextWaitNumber++, deadline, wanted);
            wait = newWait;
            Set<Caller> deadlock = findDeadlock(this);
            if (!deadlock.isEmpty() && deadlock.stream().allMatch(member -> member.instance == instance)) {
                // The lock manager refuses a purely local deadlock in the same way
                abandonWait();
                return;
            }
            for (Caller member : deadlock) {
                member.wasDeadlocked = true;
                member.wasFreedByOtherVictim = false;
            }
            schedule(longWaitMillis, () -> {
                if (isHolder && newWait.equals(wait)) {
                    isWaitLong = true;
                    instance.listener.run();
                }
            });
            schedule(random.nextInt(random.nextBoolean() ? 3_000 : 60_000), () -> {
                if (!isHealed && newWait.equals(wait)) {
                    abandonedWaits++;
                    abandonWait();
                }
            });
        }

        /**
         * Ends the wait. The caller then either releases its locks or keeps them, as a caller of {@code tryAcquire}
         * may.
         */
        void abandonWait() {
            endWait();
            schedule(random.nextInt(50), random.nextBoolean() ? this::releaseAll : this::scheduleNextStep);
        }

        private void endWait() {
            wait = null;
            isWaitLong = false;
            wasDeadlocked = false;
            wasFreedByOtherVictim = false;
        }

        private void releaseAll() {
            List<Resource> held = holders.keySet().stream()
                    .filter(resource -> holders.get(resource) == this)
                    .sorted(Comparator.comparing(Resource::toString))
                    .toList();
            for (Resource resource : held) {
                holders.remove(resource);
                callers.stream()
                        .filter(caller ->
                                caller.wait != null && caller.wait.wanted().contains(resource))
                        .min(Comparator.comparingLong(caller -> caller.wait.number()))
                        .ifPresent(next -> {
                            holders.put(resource, next);
                            next.endWait();
                            next.scheduleNextStep();
                        });
            }
            scheduleNextStep();
        }
    }
}
