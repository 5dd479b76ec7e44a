package io.coordination.job;

import io.coordination.job.JobRun.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to run a tick (a scheduled execution) of a job: the claim that the store has written, and what actually
 * happened to the run.
 */
final class Attempt {

    final String job;
    final Machine machine;
    final Claim claim;

    /** Whether the claiming instance has received confirmation that the claim was written. */
    boolean isConfirmed;

    boolean hasStarted;
    boolean wasConsideredCrashed;
    long endedAt = Long.MAX_VALUE;

    /** The actual outcome. Null until the attempt ends, and if the lock was unavailable. */
    @Nullable
    Outcome outcome;

    /** The outcome in the latest history entry for this attempt. */
    @Nullable
    Outcome recordedOutcome;

    Attempt(String job, Machine machine, Claim claim) {
        this.job = job;
        this.machine = machine;
        this.claim = claim;
    }

    long tick() {
        return claim.tick().time().toEpochMilli();
    }

    long claimedAt() {
        return claim.startedAt().toEpochMilli();
    }

    boolean isManual() {
        return claim.tick().cause() == JobTick.Cause.MANUAL;
    }

    boolean isRetry() {
        return claim.tick().attempt() > 1;
    }

    boolean isRunning() {
        return isConfirmed && endedAt == Long.MAX_VALUE && !machine.isDead;
    }

    boolean isComplete() {
        return outcome == Outcome.SUCCEEDED || outcome == Outcome.FAILED;
    }

    @Override
    public String toString() {
        return job + " " + claim.tick() + " on " + machine.name;
    }
}
