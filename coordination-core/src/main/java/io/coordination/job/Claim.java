package io.coordination.job;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The right of one process to run one tick (one scheduled execution) of a job.
 *
 * @param owner identifies one job in one process, and is never reused
 * @param number distinguishes the claims of an owner
 * @param schedule the id of the schedule, or {@link #NO_SCHEDULE} for a manual run
 * @param maximumHold the maximum expected duration of the run
 */
record Claim(
        String owner,
        long number,
        String schedule,
        JobTick tick,
        String instance,
        Instant startedAt,
        Duration maximumHold) {

    /**
     * The prefixes of schedule ids. An id starts with the kind of its schedule, so that an instance without that
     * schedule can still advance its {@linkplain JobState#cursors cursor}.
     */
    static final String CRON = "c";

    static final String FIXED_RATE = "r";
    static final String FIXED_DELAY = "d";
    static final String NO_SCHEDULE = "-";

    boolean isSameAs(@Nullable Claim other) {
        return other != null && owner.equals(other.owner) && number == other.number;
    }

    JobRun toJobRun(Instant until, JobRun.Outcome outcome, @Nullable String failure) {
        Duration duration = Duration.between(startedAt, ClockReading.later(startedAt, until));
        return new JobRun(tick, instance, startedAt, duration, outcome, failure);
    }
}
