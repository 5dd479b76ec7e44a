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
    final SimulationContext context;
    final SimulatedStore store;
    final FaultTriggers faultTriggers = new FaultTriggers();

    private final Map<String, TickInvariants> invariantsByJob = new LinkedHashMap<>();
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
        context = new SimulationContext(seed, scenario.start(), counts, trace);
        store = new SimulatedStore(
                context, lease, (writer, change) -> invariantsOf(change.job()).onWrite(writer, change));
        for (WalkJob job : scenario.jobs()) {
            invariantsByJob.put(job.name(), new TickInvariants(context, job, lease));
            locks.put(job.name(), new LingeringLock(context, store, lease));
        }
    }

    TickInvariants invariantsOf(String job) {
        return Objects.requireNonNull(invariantsByJob.get(job));
    }

    LingeringLock lock(String job) {
        return Objects.requireNonNull(locks.get(job));
    }

    boolean isInjectingFaults() {
        return context.now() < faultsEndAt;
    }

    void run() {
        for (int i = 0; i < scenario.instances(); i++) {
            context.scheduleAfter(context.randomBetween(0, lease), this::startInstance);
        }
        context.scheduleAfter(0, this::scheduleNextFault);
        context.scheduleAfter(0, this::checkStatuses);
        invariantsByJob.values().forEach(this::expectNextTick);
        context.advance(Duration.ofMillis(scenario.length() + scenario.quietPeriod()));
        invariantsByJob.values().forEach(job -> job.requireAllTicksUntil(faultsEndAt));
        instances.forEach(instance ->
                context.require(!instance.hasPendingManualRun(), "a manual run never starts", instance.machine.name));
        context.throwIfViolated();
    }

    private void startInstance() {
        SimulatedInstance instance = new SimulatedInstance(this, "i" + nextInstanceNumber++);
        instance.machine.pauseUntil(allPausedUntil);
        instances.add(instance);
        context.log(() -> instance.machine.name + " starts");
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
        long due = expected.nextTick(context.now(), context.now());
        // For a schedule without fixed times, each interval must contain a claim
        long since = expected instanceof ExpectedTicks.IntervalBased ? context.now() : due;
        context.scheduleAt(due + MAX_CLAIM_DELAY_MILLIS + maxTimerDrift(due - context.now()), () -> {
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
        findInstanceHealthySince(context.now()).ifPresent(instance -> {
            Map<String, List<JobRun>> histories = instance.registry.histories();
            for (JobStatus status : instance.inspect(instance.registry::statuses)) {
                TickInvariants job = invariantsOf(status.name());
                job.history.check(status, Objects.requireNonNull(histories.get(status.name())), job.isClaimed());
            }
        });
        context.scheduleAfter(context.randomBetween(0, 6 * scenario.meanFaultInterval()), this::checkStatuses);
    }

    // ---- faults

    private void scheduleNextFault() {
        if (!isInjectingFaults()) {
            faultTriggers.clear();
            return;
        }
        Fault fault = context.pickRandom(FAULTS);
        if (context.chanceOneIn(4) && !instances.isEmpty()) {
            inject(fault, context.pickRandom(instances));
        } else {
            Point point = context.pickRandom(List.of(Point.values()));
            faultTriggers.register(context.pickRandom(scenario.jobs()).name(), point, instance -> {
                context.count(fault == Fault.KILL ? "KILL " + point : "faults at a point");
                inject(fault, instance);
            });
        }
        context.scheduleAt(
                Math.min(faultsEndAt, context.now() + context.randomBetween(0, 2 * scenario.meanFaultInterval())),
                this::scheduleNextFault);
    }

    private void inject(Fault fault, SimulatedInstance instance) {
        Machine machine = instance.machine;
        long duration = context.randomBetween(1, context.chanceOneIn(2) ? lease : 3 * lease);
        long until = context.now() + duration;
        context.log(() -> fault + " at " + machine.name + " for " + duration + " ms");
        context.count(fault.name());
        if (context.chanceOneIn(4)) {
            // A second fault hits the instance while it recovers
            context.scheduleAt(until + context.randomBetween(0, lease / 4), () -> {
                if (isInjectingFaults() && instances.contains(instance)) {
                    inject(context.pickRandom(FAULTS), instance);
                }
            });
        }
        switch (fault) {
            case KILL -> {
                replace(instance, duration);
                machine.kill();
            }
            case STOP -> {
                replace(instance, context.randomBetween(0, lease));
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
            case KILL_ALL ->
                killAll(context.randomBetween(1, context.chanceOneIn(4) ? scenario.downtime() : 3 * lease));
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
        if (context.now() > lastManualRunAt + 2 * TickInvariants.TOLERANCE_MILLIS) {
            lastManualRunAt = context.now();
            instance.runNow(context.pickRandom(scenario.jobs()).name());
        }
    }

    /**
     * Injects an outage or a pause of all instances, unless the previous one ended recently. In quick succession, they
     * could hit only the calls of one instance, which would then be the only one disconnected from the store.
     */
    private void injectGlobalFault(long until, Runnable fault) {
        if (context.now() > haltedUntil + lease) {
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
            replace(instance, downtime + context.randomBetween(0, lease));
            instance.machine.kill();
        }
    }

    private void replace(SimulatedInstance instance, long delay) {
        if (instances.remove(instance)) {
            context.scheduleAt(Math.min(faultsEndAt, context.now() + delay), this::startInstance);
        }
    }
}
