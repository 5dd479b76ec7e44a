package io.coordination.job;

import io.coordination.job.JobRun.Outcome;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A claim of this instance, from its beginning until the store has its end. Pure, and not safe for threads. */
final class OwnRun {

    final Claim claim;

    private final JobSettings settings;
    private final Hold hold;
    private final long beganAt;
    private boolean mayHaveLocked;
    private boolean hasEnded;

    /** Null while it runs, and if the tick stays due. */
    private @Nullable JobRun result;

    OwnRun(Claim claim, JobSettings settings, Hold hold, Now now) {
        this.claim = claim;
        this.settings = settings;
        this.hold = hold;
        this.beganAt = now.nanos();
    }

    /** Whether this instance still tells the others that the run goes on. */
    boolean sendsHeartbeats(Now now) {
        return !hold.endsRun() || now.nanos() - beganAt < hold.maximum().toNanos();
    }

    void end(Outcome outcome, @Nullable Throwable failure, Now now) {
        Instant end = claim.startedAt().plusMillis((now.nanos() - beganAt) / 1_000_000);
        result = claim.run(
                end, outcome, failure == null ? null : failure.getClass().getName());
        mayHaveLocked = outcome != Outcome.SKIPPED;
        hasEnded = true;
    }

    /** Gives the tick back without a run. */
    void withdraw(Ending reason) {
        mayHaveLocked = reason != Ending.NotRun.LOCK_BUSY;
        hasEnded = true;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Whether a busy lock ends the tick. It may be held by an instance of release 0.2 that runs the same tick. */
    boolean isSkippedByBusyLock(JobState state, Now now) {
        JobTick tick = claim.tick();
        if (tick.attempt() > 1 || tick.cause() == JobTick.Cause.CATCH_UP) {
            return false;
        }
        boolean mayBeLeftOver = settings.catchUp() > 0 && now.time().isBefore(state.lockLingersUntil());
        return tick.cause() == JobTick.Cause.MANUAL
                || (claim.schedule().startsWith(Claim.CRON) && !settings.waitsForLock() && !mayBeLeftOver);
    }

    /** Whether the store still lacks the end. */
    boolean isOpenIn(JobState state) {
        // The state of a crash may be this end itself
        boolean replacesCrash = result != null && result.outcome() != Outcome.CRASHED;
        return replacesCrash ? state.awaitsEndOf(claim) : claim.isSameAs(state.running());
    }

    JobState endIn(JobState state, Now now) {
        JobState next = result == null ? state.withRunning(null) : state.after(claim, result, settings);
        if (result != null && mayHaveLocked) {
            next = next.withHeldUntil(claim.startedAt().plus(hold.minimum()));
        }
        // The release of the lock may not have reached the store
        return mayHaveLocked ? next.withLingeringLock(now.time().plus(settings.lease())) : next;
    }

    /** The line that {@link #endIn} adds to the history; empty if there is none. */
    String history(JobState state) {
        if (result == null) {
            return "";
        }
        boolean repeats = result.outcome() == Outcome.SKIPPED
                && state.wasSkipped()
                && claim.tick().cause() != JobTick.Cause.MANUAL;
        return repeats ? "" : JobText.of(result);
    }
}
