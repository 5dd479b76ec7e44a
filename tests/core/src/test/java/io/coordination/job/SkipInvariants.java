package io.coordination.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Checks that the history counts exactly the ticks of a cron job that no instance has claimed. */
final class SkipInvariants {

    private final SimulationContext context;
    private final WalkJob job;
    private final Set<Long> claimedTicks = new HashSet<>();

    /** The number of skipped ticks, by the first tick of their series. */
    private final NavigableMap<Long, Integer> series = new TreeMap<>();

    private JobState previous = JobState.EMPTY;
    private long firstCursor;

    SkipInvariants(SimulationContext context, WalkJob job) {
        this.context = context;
        this.job = job;
    }

    /** Returns the entry that records the end of a claim, if there is one. */
    Optional<JobRun> onWrite(JobState state, List<JobRun> entries) {
        if (firstCursor == 0) {
            firstCursor = state.cursors().values().stream()
                    .mapToLong(Instant::toEpochMilli)
                    .min()
                    .orElse(0);
        }
        List<JobRun> skipped = new ArrayList<>(entries);
        boolean isResume = previous.isPaused() && !state.isPaused();
        JobRun unlisted = state.notes().unlistedSkips();
        JobRun run = skipped.isEmpty() || isResume || unlisted != null ? null : skipped.remove(0);
        if (run != null && previous.notes().unlistedSkips() != null) {
            skipped.remove(skipped.size() - 1);
        }
        if (run != null && run.tick().cause() != JobTick.Cause.MANUAL) {
            claimedTicks.add(run.tick().time().toEpochMilli());
        }
        // A claim may lose its tick to a series of busy locks, to a resume, or to the late end of an earlier run
        Claim running = previous.running();
        if (running != null
                && !state.cursors()
                        .getOrDefault(running.schedule(), Instant.EPOCH)
                        .isBefore(running.tick().time())) {
            claimedTicks.add(running.tick().time().toEpochMilli());
        }
        for (JobRun entry : skipped) {
            context.count("skips for " + entry.skip().reason());
            series.merge(entry.tick().time().toEpochMilli(), entry.skip().ticks(), Integer::sum);
        }
        previous = state;
        return Optional.ofNullable(run);
    }

    /** Must be called long after the given time, around which no tick may have been skipped. */
    void requireAllCountedUntil(long time) {
        if (job.expected() instanceof ExpectedTicks.FixedTimes) {
            long unclaimed = job.expected().ticksBetween(firstCursor, time).stream()
                    .filter(tick -> !claimedTicks.contains(tick))
                    .count();
            long counted = series.headMap(time, true).values().stream()
                    .mapToLong(Integer::longValue)
                    .sum();
            context.require(
                    counted == unclaimed,
                    "the history has a wrong number of skipped ticks",
                    job.name() + ": " + counted + " instead of " + unclaimed);
        }
    }
}
