package io.coordination.job;

import io.coordination.Pause;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a job's state that operators see: its pause, its usual duration and its skipped ticks.
 *
 * @param lastDuration the duration of the last successful run
 * @param lastSkip the latest ticks that were skipped unintentionally
 * @param unlistedSkips the ticks that have found the lock busy since the last entry of the history. They become one
 *     entry when the series ends, so that they do not push the runs out of the history
 */
record JobNotes(
        @Nullable Pause pause,
        Duration lastDuration,
        @Nullable JobRun lastSkip,
        @Nullable JobRun unlistedSkips) {

    static final JobNotes EMPTY = new JobNotes(null, Duration.ZERO, null, null);

    private static final Duration MIN_UNUSUAL_DURATION = Duration.ofMinutes(10);
    private static final Duration RECENT = Duration.ofMinutes(15);

    JobNotes withPause(@Nullable Pause value) {
        return new JobNotes(value, lastDuration, lastSkip, unlistedSkips);
    }

    JobNotes withLastDuration(Duration value) {
        return new JobNotes(pause, value, lastSkip, unlistedSkips);
    }

    JobNotes withSkips(@Nullable JobRun last, @Nullable JobRun unlisted) {
        return new JobNotes(pause, lastDuration, last, unlisted);
    }

    /** Returns the duration beyond which a run is unusually long. */
    Duration unusualDuration() {
        return Collections.max(List.of(MIN_UNUSUAL_DURATION, lastDuration.multipliedBy(2)));
    }

    @Nullable
    JobRun recentSkip(ClockReading now) {
        return lastSkip != null && lastSkip.startedAt().plus(RECENT).isAfter(now.time()) ? lastSkip : null;
    }
}
