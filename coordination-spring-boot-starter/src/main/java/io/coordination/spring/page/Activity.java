package io.coordination.spring.page;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The activity of one instance over the last 15 minutes, divided into steps of 15 s. The steps are counted back from
 * the time of the request, so that the steps of different instances line up without comparing clocks.
 *
 * @param steps the steps, newest first; fewer than {@value #STEPS} if the instance started recently
 * @param contended the contended locks, counting only waits that have ended
 */
record Activity(List<Step> steps, Gauges now, List<Contention> contended) {

    static final int STEPS = 60;
    static final Duration STEP = Duration.ofSeconds(15);

    /**
     * The minimum interval over which a rate is computed. A shorter interval would show the first few acquisitions as a
     * spike.
     */
    private static final long MIN_RATE_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

    /**
     * The gauge values at one point in time.
     *
     * @param queued the number of operations that have not started yet
     * @param backlog the number of messages waiting in the memory of the instance
     * @param storedBacklog the number of stored durable messages in the whole application; null if the instance has not
     *     read it
     */
    record Gauges(
            long waiters,
            long queued,
            long backlog,
            @Nullable Long storedBacklog) {

        static final Gauges ZERO = new Gauges(0, 0, 0, null);

        /**
         * Adds the values of another instance. All instances see the same stored backlog, so only the first known value
         * is used.
         */
        Gauges plus(Gauges other) {
            return new Gauges(
                    waiters + other.waiters,
                    queued + other.queued,
                    backlog + other.backlog,
                    storedBacklog == null ? other.storedBacklog : storedBacklog);
        }

        Gauges max(Gauges other) {
            boolean useOtherBacklog =
                    storedBacklog == null || (other.storedBacklog != null && other.storedBacklog > storedBacklog);
            return new Gauges(
                    Math.max(waiters, other.waiters),
                    Math.max(queued, other.queued),
                    Math.max(backlog, other.backlog),
                    useOtherBacklog ? other.storedBacklog : storedBacklog);
        }

        long totalBacklog() {
            return storedBacklog == null ? backlog : backlog + storedBacklog;
        }
    }

    /** @param waitMicros the total wait time of all acquisitions */
    record Counts(long acquisitions, long waitMicros, long failures) {

        static final Counts ZERO = new Counts(0, 0, 0);

        Counts plus(Counts other) {
            return new Counts(
                    acquisitions + other.acquisitions, waitMicros + other.waitMicros, failures + other.failures);
        }

        Counts minus(Counts other) {
            return new Counts(
                    acquisitions - other.acquisitions, waitMicros - other.waitMicros, failures - other.failures);
        }
    }

    /**
     * One data point of the charts. It is serialized as an array of integers, because a dashboard view with 50 instances
     * parses 3,000 steps.
     */
    record Step(double locksPerSecond, Counts counts, Gauges peak) {

        static final Step EMPTY = new Step(0, Counts.ZERO, Gauges.ZERO);

        /** Encodes the rate in thousandths, and a null stored backlog as -1. */
        @JsonValue
        long[] toJson() {
            return new long[] {
                Math.round(locksPerSecond * 1_000),
                counts.acquisitions,
                counts.waitMicros,
                counts.failures,
                peak.waiters,
                peak.queued,
                peak.backlog,
                peak.storedBacklog == null ? -1 : peak.storedBacklog
            };
        }

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Step fromJson(long[] values) {
            return new Step(
                    values[0] / 1_000.0,
                    new Counts(values[1], values[2], values[3]),
                    new Gauges(values[4], values[5], values[6], values[7] < 0 ? null : values[7]));
        }

        /** Adds the values of another instance. */
        Step plus(Step other) {
            return new Step(locksPerSecond + other.locksPerSecond, counts.plus(other.counts), peak.plus(other.peak));
        }
    }

    /** @param totals the counts since the instance started */
    record Sample(long nanos, Counts totals, Gauges gauges) {}

    /**
     * The wait statistics of one lock.
     *
     * @param key null for the combined entry of all keys of this name that were not counted separately
     * @param failed the number of waits that ended without acquiring the lock
     */
    record Contention(String name, @Nullable String key, long waits, long failed, long totalMicros, long maxMicros) {

        /** Creates the entry for a single wait. */
        static Contention of(String name, @Nullable String key, long micros, boolean failed) {
            return new Contention(name, key, 1, failed ? 1 : 0, micros, micros);
        }

        Contention plus(Contention other) {
            return new Contention(
                    name,
                    key,
                    waits + other.waits,
                    failed + other.failed,
                    totalMicros + other.totalMicros,
                    Math.max(maxMicros, other.maxMicros));
        }

        /** Sums the entries of each lock, and returns those with the longest total wait. */
        static List<Contention> top(List<Contention> entries, int limit) {
            return entries.stream()
                    .collect(Collectors.toMap(entry -> entry.name + "\n" + entry.key, entry -> entry, Contention::plus))
                    .values()
                    .stream()
                    .sorted(Comparator.comparingLong(Contention::totalMicros).reversed())
                    .limit(limit)
                    .toList();
        }
    }

    /** @param samples the samples, newest first; the first one must be current */
    static List<Step> steps(List<Sample> samples) {
        long now = samples.get(0).nanos;
        List<Step> steps = new ArrayList<>();
        int next = 0;
        while (next < samples.size() && steps.size() < STEPS) {
            long maxAge = (steps.size() + 1) * STEP.toNanos();
            int first = next;
            Gauges peak = Gauges.ZERO;
            while (next < samples.size() && now - samples.get(next).nanos < maxAge) {
                peak = peak.max(samples.get(next++).gauges);
            }
            steps.add(step(samples.get(Math.min(next, samples.size() - 1)), samples.get(first), peak));
        }
        return steps;
    }

    private static Step step(Sample from, Sample to, Gauges peak) {
        Counts counts = to.totals.minus(from.totals);
        double seconds = Math.max(MIN_RATE_INTERVAL_NANOS, to.nanos - from.nanos) / 1e9;
        return new Step(counts.acquisitions / seconds, counts, peak);
    }
}
