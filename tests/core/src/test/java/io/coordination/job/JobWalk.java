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
 *
 * <p>In the simulated year, an instance reads all its jobs once a day instead of every five minutes; {@code
 * -Dwalk.refresh=true} runs it unchanged, which takes longer.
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
        LOST_ANSWERS,
        OUTAGE,
        PAUSE_ALL,
        KILL_ALL,
        BUSY_THREAD,
        DECLINING,
        CLOCK_STEP,
        OPERATOR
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
            Fault.LOST_ANSWERS,
            Fault.OUTAGE,
            Fault.OUTAGE,
            Fault.PAUSE_ALL,
            Fault.KILL_ALL,
            Fault.BUSY_THREAD,
            Fault.DECLINING,
            Fault.CLOCK_STEP,
            Fault.OPERATOR);

    final Scenario scenario;
    final SimulationContext context;
    final SimulatedStore store;
    final FaultTriggers faultTriggers = new FaultTriggers();

    private final Map<String, TickInvariants> invariantsByJob = new LinkedHashMap<>();
    private final Map<String, LingeringLock> locks = new LinkedHashMap<>();
    private final List<SimulatedInstance> instances = new ArrayList<>();
    private final long lease;
    private final long faultsEndAt;
    /** Whether operators pause jobs instead of running them, because a pause cancels a requested run. */
    private final boolean pausesJobs;

    private int nextInstanceNumber;
    private long lastManualRunAt;

    /** The end of the last outage or pause of all instances. */
    private long haltedUntil;

    private long allPausedUntil;

    JobWalk(Scenario scenario, long seed, Map<String, Integer> counts, @Nullable StringBuilder trace) {
        this.scenario = scenario;
        lease = scenario.lease();
        pausesJobs = seed % 3 == 2;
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
        // A violation ends the walk early, and the final checks assume a complete one
        context.throwIfViolated();
        invariantsByJob.values().forEach(job -> job.requireAllTicksUntil(faultsEndAt));
        invariantsByJob
                .values()
                .forEach(job -> job.skips.requireAllCountedUntil(faultsEndAt + scenario.quietPeriod() * 2 / 3));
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
            // Only frequent ticks make an instance look at the job within a lease
            if (expected.nextTick(context.now(), context.now()) < context.now() + lease) {
                job.requireCrashNoticed(
                        writtenAt -> instances.stream().anyMatch(instance -> hasWatched(instance, writtenAt)));
            }
            expectNextTick(job);
        });
    }

    /** An instance that has started since the given time needs two seconds, however old the claim is. */
    private boolean hasWatched(SimulatedInstance instance, long since) {
        long startedAt = instance.machine.startedAt;
        return haltedUntil < Math.max(startedAt, since) - RECOVERY_MILLIS
                && instance.isHealthySince(Math.max(startedAt + 1, since - RECOVERY_MILLIS))
                && startedAt < context.now() - 2_000;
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
            case LOST_ANSWERS -> {
                machine.answersLostUntil = Math.max(machine.answersLostUntil, until);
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
            case OPERATOR -> machine.execute(() -> operate(instance, duration));
        }
    }

    private void operate(SimulatedInstance instance, long duration) {
        if (!pausesJobs) {
            runNow(instance);
            return;
        }
        String job = context.pickRandom(scenario.jobs()).name();
        instance.pause(job);
        // The pause may be written late
        context.scheduleAfter(duration, () -> resume(job, context.now() + 4 * lease));
    }

    private void resume(String job, long watchUntil) {
        if (invariantsOf(job).isPaused && !instances.isEmpty()) {
            SimulatedInstance instance = context.pickRandom(instances);
            instance.machine.execute(() -> instance.resume(job));
        }
        if (invariantsOf(job).isPaused || context.now() < watchUntil) {
            context.scheduleAfter(lease / 3, () -> resume(job, watchUntil));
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
