package io.coordination.job;

import io.coordination.job.JobRun.Outcome;
import io.coordination.job.JobStore.Change;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks which ticks (scheduled execution times) of one job run, when, and how often. An instance claims a tick in the
 * store before running it. Claims are checked before the lock is acquired, so that the lock cannot hide a bug.
 */
final class TickInvariants {

    /** An estimate of the store's clock may be off by the duration of a call plus the drift since then. */
    static final long TOLERANCE_MILLIS = 100;

    final WalkJob job;
    final HistoryInvariants history;
    final SkipInvariants skips;

    private final SimulationContext simulation;
    private final long lease;
    private final NavigableMap<Long, List<Attempt>> scheduledAttempts = new TreeMap<>();
    private final Map<Long, List<Attempt>> manualAttempts = new HashMap<>();
    private final Map<Machine, Attempt> lastClaims = new HashMap<>();
    private final Map<Machine, Long> firstReadsSinceWrite = new HashMap<>();
    private final List<Attempt> activeAttempts = new ArrayList<>();

    /** The attempt whose claim is currently stored in the job's row. */
    private @Nullable Attempt storedAttempt;

    private @Nullable Attempt lastRecorded;
    private long createdAt = Long.MAX_VALUE;
    private long writtenAt;

    /** When the last write was sent. It may have arrived much later. */
    private long sentAt;

    private long occupiedUntil;
    private long pauseChangedAt;
    private long resumedAt;
    boolean isPaused;

    TickInvariants(SimulationContext simulation, WalkJob job, long lease) {
        this.simulation = simulation;
        this.job = job;
        this.lease = lease;
        history = new HistoryInvariants(simulation, job);
        skips = new SkipInvariants(simulation, job);
    }

    private List<Attempt> attemptsOf(JobTick tick) {
        return (tick.cause() == JobTick.Cause.MANUAL ? manualAttempts : scheduledAttempts)
                .computeIfAbsent(tick.time().toEpochMilli(), time -> new ArrayList<>());
    }

    // ---- safety

    void onWrite(Machine writer, Change change) {
        simulation.log(() -> writer.name + " writes " + job.name() + ": "
                + (change.history() + change.next().state()).replace("\n", " | "));
        JobState state = JobFormat.parseState(job.name(), change.next());
        List<JobRun> entries = JobFormat.parseHistory(change.history());
        history.onEntriesWritten(entries);
        skips.onWrite(state, entries).ifPresent(run -> onRunRecorded(writer, run));
        Claim running = state.running();
        Attempt previous = storedAttempt;
        if (previous != null && !previous.claim.isSameAs(running)) {
            simulation.require(running == null, "a claim replaces another claim", previous);
            simulation.require(
                    !previous.hasStarted || previous.recordedOutcome != null,
                    "a run is missing from the history",
                    previous);
            history.onClaimRemoved();
            occupiedUntil = simulation.now();
        }
        storedAttempt = running == null
                ? null
                : attemptsOf(running.tick()).stream()
                        .filter(attempt -> attempt.claim.isSameAs(running))
                        .findAny()
                        .orElseGet(() -> onClaim(new Attempt(job.name(), writer, running)));
        simulation.require(
                storedAttempt == null
                        || storedAttempt.equals(previous)
                        || storedAttempt.recordedOutcome == null
                        || storedAttempt.equals(lastRecorded),
                "a crashed run claims the job again after a later run",
                job.name());
        if (state.isPaused() != isPaused) {
            isPaused = state.isPaused();
            pauseChangedAt = simulation.now();
            resumedAt = change.next().version();
            simulation.count(isPaused ? "job pauses" : "job resumes");
        }
        writtenAt = simulation.now();
        sentAt = change.next().version();
        firstReadsSinceWrite.clear();
        createdAt = Math.min(createdAt, writtenAt);
    }

    private Attempt onClaim(Attempt attempt) {
        List<Attempt> earlier = attemptsOf(attempt.claim.tick());
        simulation.require(attempt.tick() <= simulation.now() + TOLERANCE_MILLIS, "a tick runs early", attempt);
        simulation.require(!isPaused, "a tick is claimed during a pause", attempt);
        if (attempt.isRetry()) {
            simulation.require(
                    earlier.stream().anyMatch(other -> other.recordedOutcome == Outcome.CRASHED),
                    "a tick is repeated without a crash",
                    attempt);
        } else if (!attempt.isManual()) {
            checkTime(attempt);
        }
        earlier.add(attempt);
        lastClaims.put(attempt.machine, attempt);
        return attempt;
    }

    private void checkTime(Attempt attempt) {
        long tick = attempt.tick();
        long since = attempt.machine.startedAt + job.initialDelay() - TOLERANCE_MILLIS;
        simulation.require(simulation.now() >= since, "a tick runs within the initial delay", attempt);
        simulation.require(
                tick >= history.earliestTick() - TOLERANCE_MILLIS,
                "a tick follows the previous tick too soon",
                attempt);
        if (job.expected() instanceof ExpectedTicks.FixedTimes fixedTimes) {
            simulation.require(fixedTimes.times().contains(tick), "a tick is not in the schedule", attempt);
            simulation.require(tick >= resumedAt - TOLERANCE_MILLIS, "a tick of a pause is caught up", attempt);
            simulation.require(
                    job.catchUp() > 0 || job.runsMissedTick() || tick >= since,
                    "a missed tick runs without catchUp",
                    attempt);
        }
        // The limit applies to each schedule
        simulation.require(
                job.schedules().size() > 1
                        || job.expected()
                                        .ticksBetween(tick, attempt.claimedAt())
                                        .size()
                                <= job.catchUp(),
                "more ticks are caught up than catchUp allows",
                attempt);
        if (attempt.claim.tick().cause() == JobTick.Cause.CATCH_UP) {
            simulation.count("caught-up ticks");
        }
    }

    private void onRunRecorded(Machine writer, JobRun run) {
        Attempt attempt = attemptsOf(run.tick()).stream()
                .filter(candidate -> candidate.claim.startedAt().equals(run.startedAt())
                        && candidate.machine.name.equals(run.instance()))
                .findAny()
                .orElse(null);
        lastRecorded = attempt;
        if (attempt == null) {
            simulation.require(false, "the history has a run without a claim", run);
        } else if (attempt.machine.equals(writer)) {
            history.onEndRecorded(attempt, run);
        } else {
            simulation.require(
                    simulation.now() - sentAt >= lease - TOLERANCE_MILLIS,
                    "a crash is recorded within the lease",
                    attempt);
            simulation.require(
                    !attempt.isConfirmed
                            || attempt.machine.isolatedUntil >= sentAt - TOLERANCE_MILLIS
                            || hasMissedOutage(writer),
                    "a healthy instance is considered crashed",
                    attempt);
            simulation.count(attempt.machine.isDead ? "crashes" : "false suspicions");
            history.onCrashSuspected(attempt, run);
        }
    }

    void onRead(Machine reader) {
        firstReadsSinceWrite.putIfAbsent(reader, simulation.now());
    }

    /**
     * An instance that first sees a claim when it is already old cannot know whether an outage has silenced its owner.
     */
    private boolean hasMissedOutage(Machine observer) {
        return firstReadsSinceWrite.getOrDefault(observer, 0L) > sentAt + lease / 2;
    }

    /** Called when {@link Firing#begin} has returned this tick. Returns null after a violation. */
    @Nullable
    Attempt onClaimConfirmed(Machine machine, JobTick tick) {
        Attempt attempt = lastClaims.remove(machine);
        if (attempt == null || !attempt.claim.tick().equals(tick)) {
            simulation.require(false, "a run begins without a claim", job.name() + " " + tick + " on " + machine.name);
            return null;
        }
        attempt.isConfirmed = true;
        removeEndedRuns();
        activeAttempts.forEach(other ->
                simulation.require(isExplainedByCrash(attempt, other), "two runs overlap", List.of(other, attempt)));
        activeAttempts.add(attempt);
        return attempt;
    }

    void onStart(Attempt attempt) {
        simulation.log(() -> attempt + " starts");
        List<Attempt> earlier = attemptsOf(attempt.claim.tick()).stream()
                .filter(other -> other.hasStarted)
                .toList();
        attempt.hasStarted = true;
        earlier.forEach(other ->
                simulation.require(isExplainedByCrash(attempt, other), "a tick runs twice", List.of(other, attempt)));
        simulation.require(
                earlier.size() <= job.retries(), "a tick runs more often than retriesAfterCrash allows", attempt);
        simulation.count(!earlier.isEmpty() ? "repeats" : attempt.isManual() ? "manual runs" : "runs");
    }

    /** Whether a crash explains the two attempts. Each crash was already checked when it was recorded. */
    private static boolean isExplainedByCrash(Attempt attempt, Attempt other) {
        return attempt.wasConsideredCrashed || other.wasConsideredCrashed;
    }

    // ---- liveness

    private void removeEndedRuns() {
        for (Attempt attempt : activeAttempts) {
            occupiedUntil =
                    Math.max(occupiedUntil, attempt.machine.isDead ? 0 : Math.min(attempt.endedAt, simulation.now()));
        }
        activeAttempts.removeIf(attempt -> !attempt.isRunning());
    }

    boolean isClaimed() {
        return storedAttempt != null;
    }

    /**
     * Requires that the tick due at the given time has been claimed. The given instance and the store must have been
     * available since then.
     */
    void requireClaimSince(long time, Machine healthyMachine) {
        removeEndedRuns();
        simulation.count("on-time ticks");
        simulation.require(
                storedAttempt != null
                        || occupiedUntil >= time - TOLERANCE_MILLIS
                        || isPaused
                        || pauseChangedAt >= time - lease,
                "a tick is missed although an instance and the store are available",
                job.name() + " on " + healthyMachine.name);
    }

    /**
     * Requires that a dead instance does not keep its claim for much more than a lease.
     *
     * @param isWatchedSince tests whether a healthy instance has had time to notice a claim written at the given time
     */
    void requireCrashNoticed(LongPredicate isWatchedSince) {
        if (storedAttempt != null && storedAttempt.machine.isDead && simulation.now() - writtenAt > lease + 1_000) {
            simulation.require(
                    !isWatchedSince.test(writtenAt),
                    "a crashed run blocks its job for more than a lease",
                    storedAttempt);
        }
    }

    /**
     * Requires that no tick up to {@code time}, when fault injection stopped, was lost. Must be called long after that
     * time.
     */
    void requireAllTicksUntil(long time) {
        simulation.require(
                storedAttempt == null || storedAttempt.claimedAt() > time, "a claim stays in the store", job.name());
        if (!job.hasRetriesAndCatchUp() || pauseChangedAt > 0) {
            return;
        }
        long first = job.expected() instanceof ExpectedTicks.FixedTimes
                ? createdAt
                : scheduledAttempts.entrySet().stream()
                        .filter(tick -> tick.getValue().stream().anyMatch(attempt -> attempt.recordedOutcome != null))
                        .mapToLong(Map.Entry::getKey)
                        .findFirst()
                        .orElseThrow();
        for (long tick : job.expected().ticksBetween(first, time)) {
            List<Attempt> attempts = scheduledAttempts.getOrDefault(tick, List.of());
            if (attempts.stream().noneMatch(Attempt::isComplete)) {
                simulation.count("ticks that have used up their retries");
                simulation.require(
                        attempts.stream()
                                        .filter(candidate -> candidate.wasConsideredCrashed)
                                        .count()
                                > job.retries(),
                        "a tick is lost although retries and catch-up are enabled",
                        job.name() + " " + Instant.ofEpochMilli(tick) + " " + attempts);
            }
        }
    }
}
