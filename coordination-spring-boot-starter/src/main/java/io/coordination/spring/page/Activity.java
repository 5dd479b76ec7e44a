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
 * The last 15 minutes of one instance. Its steps count back from the moment of the request, so those of different instances line up without comparing
 * clocks.
 *
 * @param steps the latest first; fewer than {@value #STEPS} if the instance is younger
 * @param contended only waits that have ended
 */
record Activity(List<Step> steps, Gauges now, List<Contention> contended) {

    static final int STEPS = 60;
    static final Duration STEP = Duration.ofSeconds(15);

    /** A shorter time would turn the first few acquisitions into a spike. */
    private static final long MIN_NANOS_FOR_A_RATE = Duration.ofSeconds(5).toNanos();

    /**
     * Values at one moment.
     *
     * @param queued operations that have not started yet
     * @param backlog messages that wait in the memory of the instance
     * @param storedBacklog durable messages of the whole application; null if the instance has not read them
     */
    record Gauges(
            long waiters,
            long queued,
            long backlog,
            @Nullable Long storedBacklog) {

        static final Gauges ZERO = new Gauges(0, 0, 0, null);

        /** Adds another instance. All instances see the same stored backlog, so only the first one counts. */
        Gauges plus(Gauges other) {
            return new Gauges(
                    waiters + other.waiters,
                    queued + other.queued,
                    backlog + other.backlog,
                    storedBacklog == null ? other.storedBacklog : storedBacklog);
        }

        Gauges max(Gauges other) {
            boolean otherStoresMore =
                    storedBacklog == null || (other.storedBacklog != null && other.storedBacklog > storedBacklog);
            return new Gauges(
                    Math.max(waiters, other.waiters),
                    Math.max(queued, other.queued),
                    Math.max(backlog, other.backlog),
                    otherStoresMore ? other.storedBacklog : storedBacklog);
        }

        long totalBacklog() {
            return storedBacklog == null ? backlog : backlog + storedBacklog;
        }
    }

    /** @param waitMicros the sum over all acquisitions */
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

    /** One point of the charts. Its JSON is an array of integers, as one view of 50 instances parses 3,000 steps. */
    record Step(double locksPerSecond, Counts counts, Gauges peak) {

        static final Step EMPTY = new Step(0, Counts.ZERO, Gauges.ZERO);

        /** The rate is in thousandths, and a stored backlog of -1 stands for null. */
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

        /** Adds another instance. */
        Step plus(Step other) {
            return new Step(locksPerSecond + other.locksPerSecond, counts.plus(other.counts), peak.plus(other.peak));
        }
    }

    /** @param totals since the start of the instance */
    record Sample(long nanos, Counts totals, Gauges gauges) {}

    /**
     * The waits for one lock.
     *
     * @param key null for the keys of this name that were not counted separately
     * @param failed waits that ended without the lock
     */
    record Contention(String name, @Nullable String key, long waits, long failed, long totalMicros, long maxMicros) {

        /** A single wait. */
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
        static List<Contention> top(List<Contention> all, int maximum) {
            return all.stream()
                    .collect(Collectors.toMap(it -> it.name + "\n" + it.key, it -> it, Contention::plus))
                    .values()
                    .stream()
                    .sorted(Comparator.comparingLong(Contention::totalMicros).reversed())
                    .limit(maximum)
                    .toList();
        }
    }

    /** @param samples the latest first, beginning with one that was taken now */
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
        double seconds = Math.max(MIN_NANOS_FOR_A_RATE, to.nanos - from.nanos) / 1e9;
        return new Step(counts.acquisitions / seconds, counts, peak);
    }
}
