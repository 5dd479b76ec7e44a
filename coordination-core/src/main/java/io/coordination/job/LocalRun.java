package io.coordination.job;

import io.coordination.job.JobRun.Outcome;
import io.coordination.job.JobRun.SkipReason;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A run of a job on this instance, from the moment that it {@linkplain Claim claims} its tick until its outcome has
 * been stored. Performs no I/O and is not thread-safe.
 */
final class LocalRun {

    final Claim claim;

    private final JobSettings settings;
    private final HoldLimits hold;
    private final long startedAt;

    private boolean hasEnded;

    /** The result; null while the job is running, or if the tick remains due. */
    private @Nullable JobRun result;

    LocalRun(Claim claim, JobSettings settings, HoldLimits hold, ClockReading now) {
        this.claim = claim;
        this.settings = settings;
        this.hold = hold;
        this.startedAt = now.nanos();
    }

    /** Whether this instance still sends heartbeats for the run. */
    boolean isSendingHeartbeats(ClockReading now) {
        return now.nanos() - startedAt < hold.maximum().toNanos();
    }

    void end(Outcome outcome, @Nullable Throwable failure, ClockReading now) {
        Instant end = claim.startedAt().plusMillis((now.nanos() - startedAt) / 1_000_000);
        result = failure == null
                ? claim.toJobRun(end, outcome, null)
                : claim.toJobRun(end, outcome, failure.getClass().getName()).withMessage(failure.getMessage());

        hasEnded = true;
    }

    /** Consumes the tick without running the job, because its lock is busy. */
    void skip(JobState state, ClockReading now) {
        end(Outcome.SKIPPED, null, now);
        SkipReason reason = now.time().isBefore(state.heldUntil()) ? SkipReason.MINIMUM_HOLD : SkipReason.LOCK_BUSY;
        result = Objects.requireNonNull(result).withSkip(reason, 1);
    }

    /** Releases the tick without running the job. */
    void withdraw() {
        hasEnded = true;
    }

    boolean hasRun() {
        return result != null && result.skip() == null;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** A busy lock skips a manual run, and a cron tick within the job's own minimum hold. All other ticks wait. */
    boolean isSkippedByBusyLock(JobState state, ClockReading now) {
        JobTick tick = claim.tick();
        if (tick.attempt() > 1 || tick.cause() == JobTick.Cause.CATCH_UP) {
            return false;
        }
        return tick.cause() == JobTick.Cause.MANUAL
                || (claim.schedule().startsWith(Claim.CRON) && now.time().isBefore(state.heldUntil()));
    }

    /** Whether the end of the run is still missing from the given state. */
    boolean isUnrecordedIn(JobState state) {
        // The recorded crash may already be the outcome of this run
        boolean replacesCrash = result != null && result.outcome() != Outcome.CRASHED;
        return replacesCrash ? state.isAwaitingEndOf(claim) : claim.isSameAs(state.running());
    }

    JobState recordEndIn(JobState state) {
        JobState next = result == null ? state.withRunning(null) : state.withRunEnded(claim, result, settings);
        return hasRun() ? next.withHeldUntil(claim.startedAt().plus(hold.minimum())) : next;
    }

    /** Returns null if the tick remains due. */
    @Nullable
    JobRun result() {
        return result;
    }
}
