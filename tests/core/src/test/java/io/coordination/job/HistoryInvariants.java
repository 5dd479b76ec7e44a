package io.coordination.job;

import static io.coordination.job.TickInvariants.TOLERANCE_MILLIS;

import io.coordination.job.JobRun.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that the history and status of one job match the actual runs. */
final class HistoryInvariants {

    private static final long OVERDUE_AFTER_MILLIS = 60_000;
    private static final int HISTORY_SIZE = 20;

    private final SimulationContext context;
    private final WalkJob job;
    private final List<JobRun> lastRuns = new ArrayList<>();
    private final Set<Attempt> failuresSinceSuccess = new HashSet<>();
    private long lastSuccess;

    /**
     * The next tick (scheduled execution) lies between these two times. They differ if a run may have skipped ticks.
     */
    private long earliestTick;

    private long latestTick;

    HistoryInvariants(SimulationContext context, WalkJob job) {
        this.context = context;
        this.job = job;
    }

    long earliestTick() {
        return earliestTick;
    }

    void onEntriesWritten(List<JobRun> entries) {
        lastRuns.addAll(0, entries);
        lastRuns.subList(Math.min(HISTORY_SIZE, lastRuns.size()), lastRuns.size())
                .clear();
    }

    /** Called when the instance that ran the job has recorded the end of its run. */
    void onEndRecorded(Attempt attempt, JobRun run) {
        context.require(
                attempt.recordedOutcome == null
                        || (attempt.recordedOutcome == Outcome.CRASHED && attempt.wasConsideredCrashed),
                "a run is recorded twice",
                attempt);
        context.require(run.outcome() == attempt.outcome, "the history has a wrong outcome", List.of(attempt, run));
        context.require(
                (run.failure() != null) == (attempt.outcome == Outcome.FAILED || attempt.outcome == Outcome.CRASHED),
                "the history has a wrong exception",
                run);
        context.require(
                Math.abs(attempt.claimedAt() + run.duration().toMillis() - attempt.endedAt) <= TOLERANCE_MILLIS,
                "the history has a wrong time",
                List.of(attempt, run));
        add(attempt, run);
    }

    /** Called when another instance has recorded this run as crashed. */
    void onCrashSuspected(Attempt attempt, JobRun run) {
        context.require(run.outcome() == Outcome.CRASHED, "the history has a wrong outcome", List.of(attempt, run));
        add(attempt, run);
    }

    private void add(Attempt attempt, JobRun run) {
        attempt.recordedOutcome = run.outcome();
        attempt.wasConsideredCrashed |= run.outcome() == Outcome.CRASHED;

        if (run.outcome() == Outcome.SUCCEEDED) {
            lastSuccess = attempt.endedAt;
            failuresSinceSuccess.clear();
        } else if (run.outcome() != Outcome.SKIPPED) {
            failuresSinceSuccess.add(attempt);
        }
        if (!attempt.isManual()) {
            long end = run.outcome() == Outcome.CRASHED ? attempt.claimedAt() : attempt.endedAt;
            earliestTick = Math.max(earliestTick, job.expected().nextTick(attempt.tick(), end));
        }
        onClaimRemoved();
    }

    /** Called when a claim has been removed from the row, with or without a history entry. */
    void onClaimRemoved() {
        latestTick = job.expected().nextTick(context.now(), context.now());
    }

    void check(JobStatus status, List<JobRun> history, boolean isClaimed) {
        context.require(history.equals(lastRuns), "the history does not match the latest runs", job.name());
        context.require((status.running() != null) == isClaimed, "the status has a wrong current run", status);
        context.require(
                status.failures() == failuresSinceSuccess.size(), "the status has a wrong count of failures", status);
        long reportedLastSuccess =
                status.lastSuccess() == null ? 0 : status.lastSuccess().toEpochMilli();
        context.require(
                Math.abs(reportedLastSuccess - lastSuccess) <= TOLERANCE_MILLIS,
                "the status has a wrong last success",
                status);
        if (status.isFailingRepeatedly()) {
            context.count("jobs that keep failing");
        }
        long overdueThreshold = context.now() - OVERDUE_AFTER_MILLIS;
        if (status.overdue()) {
            context.count("overdue jobs");
            context.require(
                    earliestTick < overdueThreshold + TOLERANCE_MILLIS,
                    "an on-time job is reported as overdue",
                    status);
        } else if (!isClaimed && earliestTick > 0) {
            context.require(
                    latestTick > overdueThreshold - TOLERANCE_MILLIS,
                    "a stopped job is not reported as overdue",
                    status);
        }
    }
}
