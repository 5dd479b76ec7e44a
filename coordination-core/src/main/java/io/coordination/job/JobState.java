package io.coordination.job;

import io.coordination.job.JobRun.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a job, and its changes. Immutable. A time that was never set is {@link Instant#EPOCH}.
 *
 * @param cursors for each schedule, the time after which its next tick is searched
 * @param lastCronTick no cron schedule has a tick up to this time left, so two schedules with a common time cause one run
 * @param running the run that has begun and not ended
 * @param crashed the last run, if it has crashed
 * @param wasSkipped whether the last tick has found the lock busy
 * @param heldUntil the end of the minimum hold of the last run
 * @param lockLingersUntil until then, a busy lock may be left over from an earlier run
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
        Instant lockLingersUntil) {

    static final JobState EMPTY =
            new JobState(Map.of(), Instant.EPOCH, null, null, Instant.EPOCH, 0, false, Instant.EPOCH, Instant.EPOCH);

    JobState withCursors(Map<String, Instant> value, Instant cronTick) {
        return new JobState(
                value, cronTick, running, crashed, lastSuccess, failures, wasSkipped, heldUntil, lockLingersUntil);
    }

    JobState withRunning(@Nullable Claim value) {
        return new JobState(
                cursors, lastCronTick, value, crashed, lastSuccess, failures, wasSkipped, heldUntil, lockLingersUntil);
    }

    JobState withHeldUntil(Instant value) {
        return new JobState(
                cursors, lastCronTick, running, crashed, lastSuccess, failures, wasSkipped, value, lockLingersUntil);
    }

    JobState withLingeringLock(Instant until) {
        return new JobState(
                cursors,
                lastCronTick,
                running,
                crashed,
                lastSuccess,
                failures,
                wasSkipped,
                heldUntil,
                Now.later(lockLingersUntil, until));
    }

    /** The tick to repeat; null if there is none. */
    @Nullable
    JobTick retry(JobSettings settings) {
        if (crashed == null || crashed.tick().attempt() > settings.retriesAfterCrash()) {
            return null;
        }
        return new JobTick(
                crashed.tick().time(), crashed.tick().cause(), crashed.tick().attempt() + 1);
    }

    /** Whether the end of this claim is still to be recorded. The owner of a run that was taken for crashed may still report it. */
    boolean awaitsEndOf(Claim claim) {
        return claim.isSameAs(running) || claim.isSameAs(crashed);
    }

    /** The state after a run has ended. A retry that another instance has begun meanwhile goes on. */
    JobState after(Claim claim, JobRun run, JobSettings settings) {
        Outcome outcome = run.outcome();
        JobState moved = movedPast(claim, run, settings);
        int newFailures = outcome == Outcome.SKIPPED || claim.isSameAs(crashed) ? failures : failures + 1;
        return new JobState(
                moved.cursors,
                moved.lastCronTick,
                claim.isSameAs(running) ? null : running,
                outcome == Outcome.CRASHED ? claim : null,
                outcome == Outcome.SUCCEEDED ? run.startedAt().plus(run.duration()) : lastSuccess,
                outcome == Outcome.SUCCEEDED ? 0 : newFailures,
                outcome == Outcome.SKIPPED,
                heldUntil,
                lockLingersUntil);
    }

    private JobState movedPast(Claim claim, JobRun run, JobSettings settings) {
        if (claim.schedule().equals(Claim.NO_SCHEDULE)) {
            return this;
        }
        Instant tick = claim.tick().time();
        Duration duration = run.outcome() == Outcome.CRASHED ? Duration.ZERO : run.duration();
        boolean isCron = claim.schedule().startsWith(Claim.CRON);
        Instant cursor = tick;
        if (isCron && settings.catchUp() == 0) {
            // Skips the ticks that a punctual run of this length would have overlapped
            cursor = tick.plus(duration);
        } else if (claim.schedule().startsWith(Claim.FIXED_DELAY)) {
            cursor = run.startedAt().plus(duration);
        }
        Map<String, Instant> moved = new HashMap<>(cursors);
        moved.merge(claim.schedule(), cursor, Now::later);
        return withCursors(moved, isCron ? Now.later(lastCronTick, tick) : lastCronTick);
    }
}
