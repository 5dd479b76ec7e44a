package io.coordination.job;

import io.coordination.job.Traps.Point;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A walk (a seeded random simulation) of scheduled jobs. It runs the production {@code job} package on several
 * simulated instances with random faults, on one thread. Once the faults end, no tick may remain unprocessed.
 */
final class JobWalk {

    /** A healthy instance claims a tick within this time. */
    private static final long MAX_CLAIM_DELAY = 300;

    /**
     * An instance is healthy once this long has passed since its last fault. It retries a failed call within a second.
     */
    private static final long RECOVERY = 1_200;

    private enum Fault {
        KILL,
        STOP,
        PAUSE,
        CUT,
        FLAKY_NETWORK,
        OUTAGE,
        PAUSE_ALL,
        KILL_ALL,
        BUSY_THREAD,
        DECLINING,
        CLOCK_STEP,
        MANUAL_RUN
    }

    private static final List<Fault> FAULTS = List.of(
            Fault.KILL,
            Fault.KILL,
            Fault.KILL,
            Fault.STOP,
            Fault.PAUSE,
            Fault.PAUSE,
            Fault.CUT,
            Fault.CUT,
            Fault.FLAKY_NETWORK,
            Fault.OUTAGE,
            Fault.OUTAGE,
            Fault.PAUSE_ALL,
            Fault.KILL_ALL,
            Fault.BUSY_THREAD,
            Fault.DECLINING,
            Fault.CLOCK_STEP,
            Fault.MANUAL_RUN);

    final Scenario scenario;
    final World world;
    final SimulatedStore store;
    final Traps traps = new Traps();

    private final Map<String, TickInvariants> ticks = new LinkedHashMap<>();
    private final Map<String, LingeringLock> locks = new LinkedHashMap<>();
    private final List<SimulatedInstance> instances = new ArrayList<>();
    private final long lease;
    private final long faultsEndAt;
    private int nextInstanceNumber;
    private long requestedAt;

    /** The end of the last outage or pause of all instances. */
    private long haltedUntil;

    private long allPausedUntil;

    JobWalk(Scenario scenario, long seed, Map<String, Integer> counts, @Nullable StringBuilder trace) {
        this.scenario = scenario;
        lease = scenario.lease();
        faultsEndAt = scenario.start() + scenario.length();
        world = new World(seed, scenario.start(), counts, trace);
        store = new SimulatedStore(
                world, lease, (writer, change) -> ticks(change.job()).onWrite(writer, change));
        for (WalkJob job : scenario.jobs()) {
            ticks.put(job.name(), new TickInvariants(world, job, lease));
            locks.put(job.name(), new LingeringLock(world, store, lease));
        }
    }

    TickInvariants ticks(String job) {
        return Objects.requireNonNull(ticks.get(job));
    }

    LingeringLock lock(String job) {
        return Objects.requireNonNull(locks.get(job));
    }

    boolean hasFaults() {
        return world.now() < faultsEndAt;
    }

    void run() {
        for (int i = 0; i < scenario.instances(); i++) {
            world.after(world.between(0, lease), this::start);
        }
        world.after(0, this::planFault);
        world.after(0, this::inspect);
        ticks.values().forEach(this::expectNextTick);
        world.advance(Duration.ofMillis(scenario.length() + scenario.quietPeriod()));
        ticks.values().forEach(job -> job.requireAllTicksUntil(faultsEndAt));
        instances.forEach(instance ->
                world.require(!instance.hasOpenRequest(), "a manual run never starts", instance.machine.name));
        world.throwViolation();
    }

    private void start() {
        SimulatedInstance instance = new SimulatedInstance(this, "i" + nextInstanceNumber++);
        instance.machine.pauseUntil(allPausedUntil);
        instances.add(instance);
        world.log(() -> instance.machine.name + " starts");
    }

    // ---- checks

    private Optional<SimulatedInstance> healthySince(long time) {
        return instances.stream()
                .filter(instance -> haltedUntil < time - RECOVERY && instance.isHealthySince(time - RECOVERY))
                .findFirst();
    }

    private void expectNextTick(TickInvariants job) {
        ExpectedTicks expected = job.job.expected();
        long due = expected.nextTick(world.now(), world.now());
        // For a schedule without fixed times, each interval must contain a claim
        long since = expected instanceof ExpectedTicks.Spaced ? world.now() : due;
        world.at(due + MAX_CLAIM_DELAY + drift(due - world.now()), () -> {
            healthySince(since - job.job.initialDelay())
                    .ifPresent(instance -> job.requireClaimSince(since, instance.machine));
            expectNextTick(job);
        });
    }

    /** Returns how much a slow monotonic clock can delay a timer. */
    private static long drift(long millis) {
        return millis / 20_000;
    }

    private void inspect() {
        healthySince(world.now()).ifPresent(instance -> {
            Map<String, List<JobRun>> histories = instance.registry.histories();
            for (JobStatus status : instance.inspect(instance.registry::statuses)) {
                TickInvariants job = ticks(status.name());
                job.history.check(status, Objects.requireNonNull(histories.get(status.name())), job.isClaimed());
            }
        });
        world.after(world.between(0, 6 * scenario.faultGap()), this::inspect);
    }

    // ---- faults

    private void planFault() {
        if (!hasFaults()) {
            traps.clear();
            return;
        }
        Fault fault = world.oneOf(FAULTS);
        if (world.oneIn(4) && !instances.isEmpty()) {
            inject(fault, world.oneOf(instances));
        } else {
            Point point = world.oneOf(List.of(Point.values()));
            traps.set(world.oneOf(scenario.jobs()).name(), point, instance -> {
                world.count(fault == Fault.KILL ? "KILL " + point : "faults at a point");
                inject(fault, instance);
            });
        }
        world.at(Math.min(faultsEndAt, world.now() + world.between(0, 2 * scenario.faultGap())), this::planFault);
    }

    private void inject(Fault fault, SimulatedInstance instance) {
        Machine machine = instance.machine;
        long length = world.between(1, world.oneIn(2) ? lease : 3 * lease);
        long until = world.now() + length;
        world.log(() -> fault + " at " + machine.name + " for " + length + " ms");
        world.count(fault.name());
        if (world.oneIn(4)) {
            // A second fault hits the instance while it recovers
            world.at(until + world.between(0, lease / 4), () -> {
                if (hasFaults() && instances.contains(instance)) {
                    inject(world.oneOf(FAULTS), instance);
                }
            });
        }
        switch (fault) {
            case KILL -> {
                replace(instance, length);
                machine.kill();
            }
            case STOP -> {
                replace(instance, world.between(0, lease));
                machine.execute(() -> instance.stop(length));
            }
            case PAUSE -> {
                machine.pauseUntil(until);
                machine.markIsolatedUntil(until);
            }
            case CUT -> {
                machine.cutUntil = Math.max(machine.cutUntil, until);
                machine.markIsolatedUntil(until);
            }
            case FLAKY_NETWORK -> {
                machine.flakyUntil = Math.max(machine.flakyUntil, until);
                machine.markIsolatedUntil(until);
            }
            case OUTAGE -> halt(until, () -> store.unavailableUntil = until);
            case PAUSE_ALL -> halt(until, () -> pauseAll(until));
            case KILL_ALL -> killAll(world.between(1, world.oneIn(4) ? scenario.downtime() : 3 * lease));
            case BUSY_THREAD -> instance.occupyThread(length);
            case DECLINING -> {
                instance.declinesUntil = until;
                machine.markFaultyUntil(until);
            }
            case CLOCK_STEP -> machine.stepWallClock();
            case MANUAL_RUN -> machine.execute(() -> runNow(instance));
        }
    }

    /**
     * Requests a manual run, unless the previous request was too recent. The checks distinguish manual runs by their
     * request times.
     */
    private void runNow(SimulatedInstance instance) {
        if (world.now() > requestedAt + 2 * TickInvariants.TOLERANCE) {
            requestedAt = world.now();
            instance.runNow(world.oneOf(scenario.jobs()).name());
        }
    }

    /**
     * Injects an outage or a pause of all instances, unless the previous one ended recently. In quick succession, they
     * could hit only the calls of one instance, which would then be the only one disconnected from the store.
     */
    private void halt(long until, Runnable fault) {
        if (world.now() > haltedUntil + lease) {
            haltedUntil = until;
            fault.run();
        }
    }

    private void pauseAll(long until) {
        allPausedUntil = until;
        for (SimulatedInstance instance : instances) {
            instance.machine.pauseUntil(until);
        }
    }

    private void killAll(long downtime) {
        for (SimulatedInstance instance : List.copyOf(instances)) {
            replace(instance, downtime + world.between(0, lease));
            instance.machine.kill();
        }
    }

    private void replace(SimulatedInstance instance, long delay) {
        if (instances.remove(instance)) {
            world.at(Math.min(faultsEndAt, world.now() + delay), this::start);
        }
    }
}
