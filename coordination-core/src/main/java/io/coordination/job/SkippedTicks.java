package io.coordination.job;

import io.coordination.job.JobRun.SkipReason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Accounts for the ticks of one job that never run. The write that moves a cursor past such ticks also records them, so
 * exactly one instance records each of them. Performs no I/O and is not thread-safe.
 */
final class SkippedTicks {

    /**
     * A write that consumes ticks.
     *
     * @param history the new entries of the history, latest first
     * @param skips all ticks that are skipped, including those that the history does not list yet
     */
    record Recording(JobState state, List<JobRun> history, List<JobRun> skips) {}

    private final Timetable timetable;
    private final String instance;

    /** What has last kept this instance from running the job, and until when. */
    private SkipReason obstacle = SkipReason.NO_INSTANCE;

    private Instant obstacleUntil = Instant.EPOCH;

    /** The first tick after the last dispatch. A call that begins later has waited too long for a thread. */
    private Instant nextTickAtDispatch = Instant.MAX;

    /** The skipped ticks of the last write, which count once the row is known to have that write's version. */
    private List<JobRun> unconfirmed = List.of();

    private long unconfirmedVersion;
    private final List<JobRun> stored = new ArrayList<>();

    SkippedTicks(Timetable timetable, String instance) {
        this.timetable = timetable;
        this.instance = instance;
    }

    void noteObstacle(SkipReason reason, ClockReading now) {
        obstacle = reason;
        obstacleUntil = now.time();
    }

    void onDispatch(JobState state, ClockReading now) {
        nextTickAtDispatch = timetable.next(state, now);
    }

    void onClaim(ClockReading now) {
        if (!now.time().isBefore(nextTickAtDispatch)) {
            noteObstacle(SkipReason.NO_THREAD, now);
        }
    }

    void onWrite(Recording recording, long version) {
        unconfirmed = recording.skips();
        unconfirmedVersion = version;
    }

    void onVersionStored(long version) {
        if (version == unconfirmedVersion) {
            stored.addAll(unconfirmed);
            unconfirmed = List.of();
        }
    }

    /** Returns the skipped ticks that this instance has stored since the last call. */
    List<JobRun> takeStored() {
        List<JobRun> taken = List.copyOf(stored);
        stored.clear();
        return taken;
    }

    /** @param run the end of a claim that the change from {@code before} to {@code after} stores */
    Recording recordEnd(JobState before, JobState after, JobRun run, ClockReading now) {
        Instant tick = run.tick().time();
        List<Instant> claimed = before.running() == null
                ? List.of(tick)
                : List.of(tick, before.running().tick().time());
        NavigableSet<Instant> passed = timetable.passedTicks(before, after, claimed, now);
        List<JobRun> skips = new ArrayList<>();
        toSeries(passed.tailSet(tick), SkipReason.STILL_RUNNING, now).ifPresent(skips::add);
        toSeries(passed.headSet(tick), findReason(passed, before, run), now).ifPresent(skips::add);

        boolean continuesSeries =
                run.skip() != null && before.wasSkipped() && run.tick().cause() != JobTick.Cause.MANUAL;
        JobRun unlisted = before.notes().unlistedSkips();
        List<JobRun> history = new ArrayList<>(skips);
        if (continuesSeries) {
            unlisted = unlisted == null || unlisted.skip() == null
                    ? run
                    : unlisted.withSkip(
                            unlisted.skip().reason(), unlisted.skip().ticks() + 1);
        } else {
            history.add(0, run);
            Optional.ofNullable(unlisted).ifPresent(history::add);
            unlisted = null;
        }
        if (run.skip() != null) {
            skips.add(0, run);
        }
        JobRun lastSkip = skips.stream()
                .filter(series ->
                        series.skip() != null && !series.skip().reason().isIntended())
                .findFirst()
                .orElse(before.notes().lastSkip());
        return new Recording(after.withNotes(after.notes().withSkips(lastSkip, unlisted)), history, skips);
    }

    /** Ends a pause. Its ticks are not caught up. */
    Recording recordResume(JobState paused, ClockReading now) {
        JobState resumed = timetable.withoutPastTicks(paused.withPause(null), now);
        List<Instant> claimed = paused.running() == null
                ? List.of()
                : List.of(paused.running().tick().time());
        List<JobRun> skips =
                toSeries(timetable.passedTicks(paused, resumed, claimed, now), SkipReason.PAUSED, now).stream()
                        .toList();
        return new Recording(resumed, skips, skips);
    }

    private SkipReason findReason(NavigableSet<Instant> passed, JobState before, JobRun run) {
        if (passed.isEmpty() || obstacleUntil.isBefore(passed.first())) {
            return SkipReason.NO_INSTANCE;
        }
        if (obstacle == SkipReason.STILL_RUNNING && before.crashed() != null) {
            return SkipReason.CRASH;
        }
        // The run that this instance has watched explains nothing about the ticks before it
        boolean hasWatchedRun =
                obstacle == SkipReason.STILL_RUNNING && !run.instance().equals(instance);
        return hasWatchedRun ? SkipReason.NO_INSTANCE : obstacle;
    }

    private Optional<JobRun> toSeries(SortedSet<Instant> ticks, SkipReason reason, ClockReading now) {
        return ticks.stream()
                .findFirst()
                .map(first -> new JobTick(first, JobTick.Cause.SCHEDULE, 1))
                .map(first -> new JobRun(first, instance, now.time(), Duration.ZERO, JobRun.Outcome.SKIPPED, null)
                        .withSkip(reason, ticks.size()));
    }
}
