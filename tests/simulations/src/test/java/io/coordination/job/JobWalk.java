package io.coordination.job;

import io.coordination.job.FaultTriggers.Point;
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
 * simulated instances with random faults, on one thread. Once the faults end, no tick (scheduled execution) may remain
 * unprocessed.
 */
final class JobWalk {

    /** A healthy instance claims a tick within this time. */
    private static final long MAX_CLAIM_DELAY_MILLIS = 300;

    /**
     * An instance is healthy once this long has passed since its last fault. It retries a failed call within a second.
     */
    private static final long RECOVERY_MILLIS = 1_200;

    private enum Fault {
        KILL,
        STOP,
        PAUSE,
        DISCONNECT,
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
            Fault.DISCONNECT,
            Fault.DISCONNECT,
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
    final SimulationContext world;
    final SimulatedStore store;
    final FaultTriggers faultTriggers = new FaultTriggers();

    private final Map<String, TickInvariants> ticks = new LinkedHashMap<>();
    private final Map<String, LingeringLock> locks = new LinkedHashMap<>();
    private final List<SimulatedInstance> instances = new ArrayList<>();
    private final long lease;
    private final long faultsEndAt;
    private int nextInstanceNumber;
    private long lastManualRunAt;

    /** The end of the last outage or pause of all instances. */
    private long haltedUntil;

    private long allPausedUntil;

    JobWalk(Scenario scenario, long seed, Map<String, Integer> counts, @Nullable StringBuilder trace) {
        this.scenario = scenario;
        lease = scenario.lease();
        faultsEndAt = scenario.start() + scenario.length();
        world = new SimulationContext(seed, scenario.start(), counts, trace);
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

    boolean isInjectingFaults() {
        return world.now() < faultsEndAt;
    }

    void run() {
        for (int i = 0; i < scenario.instances(); i++) {
            world.scheduleAfter(world.randomBetween(0, lease), this::startInstance);
        }
        world.scheduleAfter(0, this::scheduleNextFault);
        world.scheduleAfter(0, this::checkStatuses);
        ticks.values().forEach(this::expectNextTick);
        world.advance(Duration.ofMillis(scenario.length() + scenario.quietPeriod()));
        ticks.values().forEach(job -> job.requireAllTicksUntil(faultsEndAt));
        instances.forEach(instance ->
                world.require(!instance.hasPendingManualRun(), "a manual run never starts", instance.machine.name));
        world.throwIfViolated();
    }

    private void startInstance() {
        SimulatedInstance instance = new SimulatedInstance(this, "i" + nextInstanceNumber++);
        instance.machine.pauseUntil(allPausedUntil);
        instances.add(instance);
        world.log(() -> instance.machine.name + " starts");
    }

    // ---- checks

    private Optional<SimulatedInstance> findInstanceHealthySince(long time) {
        return instances.stream()
                .filter(instance ->
                        haltedUntil < time - RECOVERY_MILLIS && instance.isHealthySince(time - RECOVERY_MILLIS))
                .findFirst();
    }

    private void expectNextTick(TickInvariants job) {
        ExpectedTicks expected = job.job.expected();
        long due = expected.nextTick(world.now(), world.now());
        // For a schedule without fixed times, each interval must contain a claim
        long since = expected instanceof ExpectedTicks.IntervalBased ? world.now() : due;
        world.scheduleAt(due + MAX_CLAIM_DELAY_MILLIS + maxTimerDrift(due - world.now()), () -> {
            findInstanceHealthySince(since - job.job.initialDelay())
                    .ifPresent(instance -> job.requireClaimSince(since, instance.machine));
            expectNextTick(job);
        });
    }

    /** Returns how much a slow monotonic clock can delay a timer. */
    private static long maxTimerDrift(long millis) {
        return millis / 20_000;
    }

    private void checkStatuses() {
        findInstanceHealthySince(world.now()).ifPresent(instance -> {
            Map<String, List<JobRun>> histories = instance.registry.histories();
            for (JobStatus status : instance.inspect(instance.registry::statuses)) {
                TickInvariants job = ticks(status.name());
                job.history.check(status, Objects.requireNonNull(histories.get(status.name())), job.isClaimed());
            }
        });
        world.scheduleAfter(world.randomBetween(0, 6 * scenario.meanFaultInterval()), this::checkStatuses);
    }

    // ---- faults

    private void scheduleNextFault() {
        if (!isInjectingFaults()) {
            faultTriggers.clear();
            return;
        }
        Fault fault = world.pickRandom(FAULTS);
        if (world.chanceOneIn(4) && !instances.isEmpty()) {
            inject(fault, world.pickRandom(instances));
        } else {
            Point point = world.pickRandom(List.of(Point.values()));
            faultTriggers.register(world.pickRandom(scenario.jobs()).name(), point, instance -> {
                world.count(fault == Fault.KILL ? "KILL " + point : "faults at a point");
                inject(fault, instance);
            });
        }
        world.scheduleAt(
                Math.min(faultsEndAt, world.now() + world.randomBetween(0, 2 * scenario.meanFaultInterval())),
                this::scheduleNextFault);
    }

    private void inject(Fault fault, SimulatedInstance instance) {
        Machine machine = instance.machine;
        long duration = world.randomBetween(1, world.chanceOneIn(2) ? lease : 3 * lease);
        long until = world.now() + duration;
        world.log(() -> fault + " at " + machine.name + " for " + duration + " ms");
        world.count(fault.name());
        if (world.chanceOneIn(4)) {
            // A second fault hits the instance while it recovers
            world.scheduleAt(until + world.randomBetween(0, lease / 4), () -> {
                if (isInjectingFaults() && instances.contains(instance)) {
                    inject(world.pickRandom(FAULTS), instance);
                }
            });
        }
        switch (fault) {
            case KILL -> {
                replace(instance, duration);
                machine.kill();
            }
            case STOP -> {
                replace(instance, world.randomBetween(0, lease));
                machine.execute(() -> instance.stop(duration));
            }
            case PAUSE -> {
                machine.pauseUntil(until);
                machine.markIsolatedUntil(until);
            }
            case DISCONNECT -> {
                machine.disconnectedUntil = Math.max(machine.disconnectedUntil, until);
                machine.markIsolatedUntil(until);
            }
            case FLAKY_NETWORK -> {
                machine.flakyUntil = Math.max(machine.flakyUntil, until);
                machine.markIsolatedUntil(until);
            }
            case OUTAGE -> injectGlobalFault(until, () -> store.unavailableUntil = until);
            case PAUSE_ALL -> injectGlobalFault(until, () -> pauseAll(until));
            case KILL_ALL -> killAll(world.randomBetween(1, world.chanceOneIn(4) ? scenario.downtime() : 3 * lease));
            case BUSY_THREAD -> instance.occupyThread(duration);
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
        if (world.now() > lastManualRunAt + 2 * TickInvariants.TOLERANCE_MILLIS) {
            lastManualRunAt = world.now();
            instance.runNow(world.pickRandom(scenario.jobs()).name());
        }
    }

    /**
     * Injects an outage or a pause of all instances, unless the previous one ended recently. In quick succession, they
     * could hit only the calls of one instance, which would then be the only one disconnected from the store.
     */
    private void injectGlobalFault(long until, Runnable fault) {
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
            replace(instance, downtime + world.randomBetween(0, lease));
            instance.machine.kill();
        }
    }

    private void replace(SimulatedInstance instance, long delay) {
        if (instances.remove(instance)) {
            world.scheduleAt(Math.min(faultsEndAt, world.now() + delay), this::startInstance);
        }
    }
}
