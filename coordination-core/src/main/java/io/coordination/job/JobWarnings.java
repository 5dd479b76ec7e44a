package io.coordination.job;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Logs the problems of one job: each condition once while it lasts, and skipped ticks once a minute. Not thread-safe.
 */
final class JobWarnings {

    private static final Logger log = SanitizingLogger.named("io.coordination.job");
    private static final Duration SKIP_INTERVAL = Duration.ofMinutes(1);

    private final WarningLimit warning = new WarningLimit();
    private long unreportedTicks;
    private boolean wasOverdue;
    private @Nullable Claim longRun;

    void onSkipped(String job, JobTick first, JobRun.Skip skip, ClockReading now) {
        if (skip.reason().isIntended()) {
            return;
        }
        if (!warning.every(SKIP_INTERVAL, now.nanos())) {
            unreportedTicks += skip.ticks();
            return;
        }
        log.warn(
                "The job {} has skipped {} from {}{}. {} {}",
                job,
                skip.ticks() == 1 ? "1 tick" : skip.ticks() + " ticks",
                first.time(),
                unreportedTicks == 0 ? "" : ", and " + unreportedTicks + " more since the last warning",
                explain(skip.reason()),
                first.cause() == JobTick.Cause.MANUAL
                        ? "Request the run again."
                        : "Set catchUp to run such ticks later.");
        unreportedTicks = 0;
    }

    private static String explain(JobRun.SkipReason reason) {
        return switch (reason) {
            case STILL_RUNNING -> "An earlier run was still in progress.";
            case CRASH -> "An earlier run had crashed.";
            case NO_THREAD ->
                "Its thread did not start in time. The instance was overloaded or paused, or the scheduler that the job names has too few threads.";
            case STORE_UNAVAILABLE -> "The store was unavailable.";
            case NO_INSTANCE -> "No instance was ready to run it.";
            case LOCK_BUSY, MINIMUM_HOLD, PAUSED -> "Its lock was busy.";
        };
    }

    /** A job that keeps failing is overdue too, but its exceptions are logged already. */
    void checkOverdue(String job, JobState state, boolean isOverdue) {
        if (isOverdue && !wasOverdue && state.failures() == 0) {
            log.warn(
                    "The job {} is overdue: a tick was due more than a minute ago, and has not run. Check the store, the"
                            + " lock of the job and the threads of the scheduler, or run the job now.",
                    job);
        }
        wasOverdue = isOverdue;
    }

    void checkDuration(String job, JobState state, Claim localClaim, ClockReading now) {
        if (localClaim.isSameAs(state.running()) && state.runsLong(now) && !localClaim.isSameAs(longRun)) {
            longRun = localClaim;
            log.warn(
                    "The job {} has been running since {}, which is unusually long. If it hangs, take a thread dump of"
                            + " this instance. To limit its runs, set maximumHold.",
                    job,
                    localClaim.startedAt());
        }
    }
}
