package io.coordination.job;

import io.coordination.job.Ending.NotRun;
import io.coordination.job.JobRun.Outcome;
import io.coordination.job.Traps.Point;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An application built around the production {@link JobRegistry}. It calls each {@link Firing} as the starter does. */
final class SimulatedInstance implements JobStore {

    private static final Hold HOLD = new Hold(Duration.ZERO, Duration.ofMinutes(10), false);

    final Machine machine;
    final JobRegistry registry;

    /** Until this time, the instance runs no job, like an instance that is not the leader. */
    long declinesUntil;

    private final World world;
    private final JobWalk walk;
    private final Queue<Runnable> waitingCalls = new ArrayDeque<>();
    private final Set<String> requested = new HashSet<>();
    private int freeThreads;
    private int owners;
    private boolean isStopping;
    private boolean isClaiming;
    private boolean isInspected;

    SimulatedInstance(JobWalk walk, String name) {
        this.walk = walk;
        world = walk.world;
        machine = new Machine(world, name);
        freeThreads = world.oneIn(3) ? 1 : walk.scenario.jobs().size();
        registry = new JobRegistry(() -> this, name, () -> name + "-" + owners++, machine::execute, machine, machine);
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
            world.count("calls that wait for a thread");
            waitingCalls.add(call);
        }
    }

    private void freeThread() {
        Runnable next = waitingCalls.poll();
        if (next == null) {
            freeThreads++;
        } else {
            machine.markFaultyUntil(world.now());
            machine.execute(next);
        }
    }

    /** Simulates another application task that occupies a thread. */
    void occupyThread(long millis) {
        schedule(() -> machine.after(millis, this::freeThread));
    }

    // ---- job invocation

    private void call(String job, Firing firing) {
        if (firing.endIfAlreadyClaimed()) {
            freeThread();
        } else {
            // Outer advice runs here, while the worker continues
            machine.execute(() -> claim(job, firing));
        }
    }

    private void claim(String job, Firing firing) {
        if (world.now() < declinesUntil) {
            requested.remove(job);
            end(firing, world.oneIn(4) ? NotRun.NOT_REACHED : NotRun.DECLINED);
            return;
        }
        isClaiming = true;
        JobTick tick = firing.begin(HOLD);
        isClaiming = false;
        Attempt attempt =
                tick == null || machine.isDead ? null : walk.ticks(job).onClaimConfirmed(machine, tick);
        if (attempt == null) {
            end(firing, new Ending.Ran(null));
            return;
        }
        if (attempt.isManual() && !attempt.isRetry()) {
            world.require(requested.remove(job), "a manual run has no request", attempt);
        }
        walk.traps.reached(job, Point.BEFORE_LOCK, this);
        machine.after(1, () -> run(attempt, firing));
    }

    private void run(Attempt attempt, Firing firing) {
        NotRun refusal = walk.lock(attempt.job).acquire(attempt);
        if (refusal != null) {
            recordEnd(attempt, refusal == NotRun.LOCK_BUSY ? Outcome.SKIPPED : null);
            end(firing, refusal);
            return;
        }
        walk.ticks(attempt.job).onStart(attempt);
        boolean isLong = walk.hasFaults() && world.oneIn(walk.traps.isSet(attempt.job, Point.DURING_RUN) ? 2 : 12);
        long half = isLong ? walk.scenario.lease() : walk.scenario.run() / 2;
        machine.after(world.between(0, half), () -> {
            walk.traps.reached(attempt.job, Point.DURING_RUN, this);
            // The second half begins after a pause of the process
            machine.execute(() -> machine.after(world.between(0, half), () -> finish(attempt, firing)));
        });
    }

    private void finish(Attempt attempt, Firing firing) {
        boolean hasLostLease = !walk.lock(attempt.job).isHeldBy(attempt);
        if (walk.hasFaults() && world.oneIn(isStopping ? 2 : 40)) {
            world.count("lost releases");
        } else {
            walk.lock(attempt.job).release(attempt);
        }
        if (hasLostLease && world.oneIn(3)) {
            // The fencing guard rejected the commit
            recordEnd(attempt, Outcome.CRASHED);
            end(firing, new Ending.Aborted(new ArithmeticException()));
        } else if (world.oneIn(isStopping ? 2 : 6)) {
            recordEnd(attempt, isStopping ? Outcome.CRASHED : Outcome.FAILED);
            end(firing, new Ending.Ran(new ArithmeticException()));
        } else {
            recordEnd(attempt, Outcome.SUCCEEDED);
            end(firing, new Ending.Ran(null));
        }
    }

    private void recordEnd(Attempt attempt, @Nullable Outcome outcome) {
        world.log(() -> attempt + " ends: " + outcome);
        attempt.outcome = outcome;
        attempt.endedAt = world.now();
    }

    private void end(Firing firing, Ending ending) {
        Object unused = firing.end(ending).thenRun(this::freeThread);
    }

    // ---- operators

    void runNow(String job) {
        requested.add(job);
        registry.runNow(job);
    }

    boolean hasOpenRequest() {
        return !requested.isEmpty();
    }

    /**
     * Stops the instance gracefully. The process exits after the grace period, as soon as the outcomes of its runs are
     * stored.
     */
    void stop(long grace) {
        isStopping = true;
        machine.markFaultyUntil(Long.MAX_VALUE);
        registry.stop();
        machine.after(grace, () -> {
            Object unused = registry.flush().thenRun(machine::kill);
        });
    }

    /** Lets a query read the store instantly and without faults, so that nothing changes in the meantime. */
    <T> T inspect(Supplier<T> query) {
        isInspected = true;
        T result = query.get();
        isInspected = false;
        return result;
    }

    // ---- store access

    @Override
    public Rows read(List<String> jobs) {
        return isInspected ? walk.store.rows.read(jobs) : walk.store.read(machine, jobs);
    }

    @Override
    public Set<String> replace(List<Change> changes) {
        boolean isClaim = isClaiming;
        isClaiming = false;
        changes.forEach(change -> reportTrapPoint(change, isClaim ? Point.BEFORE_CLAIM : Point.BEFORE_END_WRITE));
        return walk.store.replace(
                machine,
                changes,
                change -> reportTrapPoint(change, isClaim ? Point.AFTER_CLAIM : Point.AFTER_END_WRITE));
    }

    private void reportTrapPoint(Change change, Point point) {
        if (point == Point.BEFORE_CLAIM
                || point == Point.AFTER_CLAIM
                || !change.history().isEmpty()) {
            walk.traps.reached(change.job(), point, this);
        }
    }

    @Override
    public Map<String, String> histories(List<String> jobs) {
        return walk.store.rows.histories(jobs);
    }
}
