package io.coordination.job;

import io.coordination.Pause;
import io.coordination.job.JobRun.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a job, and its transitions. Immutable. A time that has never been set is {@link Instant#EPOCH}.
 *
 * @param cursors for each schedule, the time after which its next {@linkplain JobTick tick} is looked up. Also has
 *     the marks of {@link RowChoice}
 * @param lastCronTick the time up to which all cron ticks are consumed, so that two schedules with a common time cause
 *     only one run
 * @param running the run in progress
 * @param crashed the last run, if it crashed
 * @param wasSkipped whether the lock was busy at the last tick
 * @param heldUntil the end of the last run's minimum hold
 */
record JobState(
        Map<String, Instant> cursors,
        Instant lastCronTick,
        @Nullable Claim running,
        @Nullable Claim crashed,
        Instant lastSuccess,
        int failures,
        boolean wasSkipped,
        Instant heldUntil,
        JobNotes notes) {

    static final JobState EMPTY =
            new JobState(Map.of(), Instant.EPOCH, null, null, Instant.EPOCH, 0, false, Instant.EPOCH, JobNotes.EMPTY);

    JobState withCursors(Map<String, Instant> value, Instant cronTick) {
        return new JobState(value, cronTick, running, crashed, lastSuccess, failures, wasSkipped, heldUntil, notes);
    }

    JobState withRunning(@Nullable Claim value) {
        return new JobState(cursors, lastCronTick, value, crashed, lastSuccess, failures, wasSkipped, heldUntil, notes);
    }

    JobState withHeldUntil(Instant value) {
        return new JobState(cursors, lastCronTick, running, crashed, lastSuccess, failures, wasSkipped, value, notes);
    }

    JobState withNotes(JobNotes value) {
        return new JobState(
                cursors, lastCronTick, running, crashed, lastSuccess, failures, wasSkipped, heldUntil, value);
    }

    JobState withPause(@Nullable Pause pause) {
        return withNotes(notes.withPause(pause));
    }

    boolean isPaused() {
        return notes.pause() != null;
    }

    boolean runsLong(ClockReading now) {
        return running != null
                && running.startedAt().plus(notes.unusualDuration()).isBefore(now.time());
    }

    /** Returns the tick to retry, or null if there is none. */
    @Nullable
    JobTick tickToRetry(JobSettings settings) {
        if (crashed == null || crashed.tick().attempt() > settings.retriesAfterCrash()) {
            return null;
        }
        return new JobTick(
                crashed.tick().time(), crashed.tick().cause(), crashed.tick().attempt() + 1);
    }

    /**
     * Whether the end of this claim has yet to be recorded. The owner of a run that was presumed crashed may still
     * report it.
     */
    boolean isAwaitingEndOf(Claim claim) {
        return claim.isSameAs(running) || claim.isSameAs(crashed);
    }

    /** Returns the state after a run has ended. A retry that another instance has started in the meantime continues. */
    JobState withRunEnded(Claim claim, JobRun run, JobSettings settings) {
        Outcome outcome = run.outcome();
        JobState advanced = withCursorAdvanced(claim, run, settings);
        int newFailures = outcome == Outcome.SKIPPED || claim.isSameAs(crashed) ? failures : failures + 1;
        return new JobState(
                advanced.cursors,
                advanced.lastCronTick,
                claim.isSameAs(running) ? null : running,
                outcome == Outcome.CRASHED ? claim : null,
                outcome == Outcome.SUCCEEDED ? run.startedAt().plus(run.duration()) : lastSuccess,
                outcome == Outcome.SUCCEEDED ? 0 : newFailures,
                outcome == Outcome.SKIPPED,
                heldUntil,
                outcome == Outcome.SUCCEEDED ? notes.withLastDuration(run.duration()) : notes);
    }

    private JobState withCursorAdvanced(Claim claim, JobRun run, JobSettings settings) {
        if (claim.schedule().equals(Claim.NO_SCHEDULE)) {
            return this;
        }
        Instant tick = claim.tick().time();
        Duration duration = run.outcome() == Outcome.CRASHED ? Duration.ZERO : run.duration();
        boolean isCron = claim.schedule().startsWith(Claim.CRON);
        Instant cursor = tick;
        if (isCron && settings.catchUp() == 0) {
            // Skip the ticks that an on-time run of this duration would have overlapped
            cursor = tick.plus(duration);
        } else if (claim.schedule().startsWith(Claim.FIXED_DELAY)) {
            cursor = run.startedAt().plus(duration);
        }
        Map<String, Instant> advanced = new HashMap<>(cursors);
        advanced.merge(claim.schedule(), cursor, ClockReading::later);
        return withCursors(advanced, isCron ? ClockReading.later(lastCronTick, tick) : lastCronTick);
    }
}
