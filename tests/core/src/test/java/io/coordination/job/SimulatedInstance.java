package io.coordination.job;

import io.coordination.job.FaultTriggers.Point;
import io.coordination.job.JobCallResult.NotRun;
import io.coordination.job.JobRun.Outcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An application built around the production {@link JobRegistry}. It calls each {@link Firing} (one scheduled call of a
 * job) as the starter does.
 */
final class SimulatedInstance implements JobStore {

    private static final HoldLimits HOLD = new HoldLimits(Duration.ZERO, Duration.ofMinutes(10));

    final Machine machine;
    final JobRegistry registry;

    /** Until this time, the instance runs no job, like an instance that is not the leader. */
    long declinesUntil;

    private final SimulationContext context;
    private final JobWalk walk;
    private final Queue<Runnable> waitingCalls = new ArrayDeque<>();
    private final Set<String> requestedManualRuns = new HashSet<>();
    private int freeThreads;
    private int nextOwnerNumber;
    private boolean isStopping;
    private boolean isClaiming;
    private boolean isInspecting;

    SimulatedInstance(JobWalk walk, String name) {
        this.walk = walk;
        context = walk.context;
        machine = new Machine(context, name);
        freeThreads = context.chanceOneIn(3) ? 1 : walk.scenario.jobs().size();
        registry = new JobRegistry(
                () -> this, name, () -> name + "-" + nextOwnerNumber++, machine::execute, machine, machine);
        for (WalkJob job : walk.scenario.jobs()) {
            for (Schedule schedule : job.schedules()) {
                Object unused = registry.add(
                        job.name(),
                        job.settings(walk.scenario.lease()),
                        schedule,
                        Duration.ofMillis(job.initialDelay()),
                        firing -> schedule(() -> call(job.name(), firing)));
            }
        }
    }

    /** Whether the instance has had no fault since the given time, and no job has waited for a thread. */
    boolean isHealthySince(long time) {
        return machine.faultyUntil < time && waitingCalls.isEmpty();
    }

    // ---- the application's scheduler

    private void schedule(Runnable call) {
        if (freeThreads > 0) {
            freeThreads--;
            machine.execute(call);
        } else {
            context.count("calls that wait for a thread");
            waitingCalls.add(call);
        }
    }

    private void releaseThread() {
        Runnable next = waitingCalls.poll();
        if (next == null) {
            freeThreads++;
        } else {
            machine.markFaultyUntil(context.now());
            machine.execute(next);
        }
    }

    /** Simulates another application task that occupies a thread. */
    void occupyThread(long millis) {
        schedule(() -> machine.schedule(millis, this::releaseThread));
    }

    // ---- job invocation

    private void call(String job, Firing firing) {
        if (firing.endIfAlreadyClaimed()) {
            releaseThread();
        } else {
            // Outer advice runs here, while the worker continues
            machine.execute(() -> claim(job, firing));
        }
    }

    private void claim(String job, Firing firing) {
        if (context.now() < declinesUntil) {
            requestedManualRuns.remove(job);
            end(firing, context.chanceOneIn(4) ? NotRun.NOT_REACHED : NotRun.DECLINED);
            return;
        }
        isClaiming = true;
        JobTick tick = firing.begin(HOLD);
        isClaiming = false;
        Attempt attempt =
                tick == null || machine.isDead ? null : walk.invariantsOf(job).onClaimConfirmed(machine, tick);
        if (attempt == null) {
            end(firing, new JobCallResult.Ran(null));
            return;
        }
        if (attempt.isManual() && !attempt.isRetry()) {
            context.require(requestedManualRuns.remove(job), "a manual run has no request", attempt);
        }
        walk.faultTriggers.onReached(job, Point.BEFORE_LOCK, this);
        machine.schedule(1, () -> run(attempt, firing));
    }

    private void run(Attempt attempt, Firing firing) {
        NotRun refusal = walk.lock(attempt.job).acquire(attempt);
        if (refusal != null) {
            boolean isRequested = attempt.isManual() && !attempt.isRetry();
            recordEnd(attempt, isRequested && refusal == NotRun.LOCK_BUSY ? Outcome.SKIPPED : null);
            if (isRequested && refusal != NotRun.LOCK_BUSY) {
                requestedManualRuns.add(attempt.job);
            }
            end(firing, refusal);
            return;
        }
        walk.invariantsOf(attempt.job).onStart(attempt);
        boolean isLong = walk.isInjectingFaults()
                && context.chanceOneIn(walk.faultTriggers.isRegistered(attempt.job, Point.DURING_RUN) ? 2 : 12);
        long maxHalfDuration = isLong ? walk.scenario.lease() : walk.scenario.maxRunDuration() / 2;
        machine.schedule(context.randomBetween(0, maxHalfDuration), () -> {
            walk.faultTriggers.onReached(attempt.job, Point.DURING_RUN, this);
            // The second half begins after a pause of the process
            machine.execute(
                    () -> machine.schedule(context.randomBetween(0, maxHalfDuration), () -> finish(attempt, firing)));
        });
    }

    private void finish(Attempt attempt, Firing firing) {
        boolean hasLostLease = !walk.lock(attempt.job).isHeldBy(attempt);
        if (walk.isInjectingFaults() && context.chanceOneIn(isStopping ? 2 : 40)) {
            context.count("lost releases");
        } else {
            walk.lock(attempt.job).release(attempt);
        }
        if (hasLostLease && context.chanceOneIn(3)) {
            // The fencing guard rejected the commit
            recordEnd(attempt, Outcome.CRASHED);
            end(firing, new JobCallResult.Aborted(new ArithmeticException()));
        } else if (context.chanceOneIn(isStopping ? 2 : 6)) {
            recordEnd(attempt, isStopping ? Outcome.CRASHED : Outcome.FAILED);
            end(firing, new JobCallResult.Ran(new ArithmeticException()));
        } else {
            recordEnd(attempt, Outcome.SUCCEEDED);
            end(firing, new JobCallResult.Ran(null));
        }
    }

    private void recordEnd(Attempt attempt, @Nullable Outcome outcome) {
        context.log(() -> attempt + " ends: " + outcome);
        attempt.outcome = outcome;
        attempt.endedAt = context.now();
    }

    private void end(Firing firing, JobCallResult result) {
        Object unused = firing.end(result).thenRun(this::releaseThread);
    }

    // ---- operators

    void runNow(String job) {
        requestedManualRuns.add(job);
        registry.runNow(job);
    }

    /** Does not wait for a run that is beginning, because that would block the only thread. */
    void pause(String job) {
        operate(() -> registry.pauses.pause(registry.require(job), "operator"));
    }

    void resume(String job) {
        operate(() -> registry.resume(job));
    }

    private void operate(Runnable action) {
        try {
            action.run();
        } catch (SimulatedStore.NoResponseException failure) {
            context.count("failed operator actions");
        }
    }

    boolean hasPendingManualRun() {
        return !requestedManualRuns.isEmpty();
    }

    /**
     * Stops the instance gracefully. The process exits after the grace period, as soon as the outcomes of its runs are
     * stored.
     */
    void stop(long gracePeriod) {
        isStopping = true;
        machine.markFaultyUntil(Long.MAX_VALUE);
        registry.stop();
        machine.schedule(gracePeriod, () -> {
            Object unused = registry.flush().thenRun(machine::kill);
        });
    }

    /** Lets a query read the store instantly and without faults, so that nothing changes in the meantime. */
    <T> T inspect(Supplier<T> query) {
        isInspecting = true;
        T result = query.get();
        isInspecting = false;
        return result;
    }

    // ---- store access

    @Override
    public Rows read(List<String> jobs) {
        if (isInspecting) {
            return walk.store.backingStore.read(jobs);
        }
        Rows rows = walk.store.read(machine, jobs);
        jobs.forEach(job -> walk.invariantsOf(job).onRead(machine));
        return rows;
    }

    @Override
    public Set<String> replace(List<Change> changes) {
        boolean isClaim = isClaiming;
        isClaiming = false;
        changes.forEach(change -> triggerFaultAt(change, isClaim ? Point.BEFORE_CLAIM : Point.BEFORE_END_WRITE));
        return walk.store.replace(
                machine,
                changes,
                change -> triggerFaultAt(change, isClaim ? Point.AFTER_CLAIM : Point.AFTER_END_WRITE));
    }

    private void triggerFaultAt(Change change, Point point) {
        if (point == Point.BEFORE_CLAIM
                || point == Point.AFTER_CLAIM
                || !change.history().isEmpty()) {
            walk.faultTriggers.onReached(change.job(), point, this);
        }
    }

    @Override
    public Map<String, String> histories(List<String> jobs) {
        return walk.store.backingStore.histories(jobs);
    }
}
