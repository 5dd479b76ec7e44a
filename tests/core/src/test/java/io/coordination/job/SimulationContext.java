package io.coordination.job;

import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The virtual clock, random numbers, event counts and first violation of one simulation run. Times are epoch
 * milliseconds on the store's clock.
 */
final class SimulationContext {

    final Random random;

    private final VirtualTime time = new VirtualTime();
    private final long origin;
    private final Map<String, Integer> counts;
    private final @Nullable StringBuilder trace;

    /**
     * The first violation. It is stored instead of thrown, because the production code catches any exception from a
     * store call.
     */
    private @Nullable AssertionError violation;

    SimulationContext(long seed, long origin, Map<String, Integer> counts, @Nullable StringBuilder trace) {
        // Scramble the seed, because adjacent seeds produce similar first numbers
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.origin = origin;
        this.counts = counts;
        this.trace = trace;
    }

    long nanos() {
        return time.nanos();
    }

    long now() {
        return origin + nanos() / 1_000_000;
    }

    void scheduleAt(long millis, Runnable event) {
        scheduleAtNanos((millis - origin) * 1_000_000, event);
    }

    void scheduleAfter(long millis, Runnable event) {
        scheduleAtNanos(nanos() + millis * 1_000_000, event);
    }

    void scheduleAtNanos(long nanos, Runnable event) {
        Object unused = time.at(nanos, () -> {
            try {
                if (violation == null) {
                    event.run();
                }
            } catch (RuntimeException failure) {
                violation = violation == null ? new AssertionError("an exception is thrown", failure) : violation;
            }
        });
    }

    /**
     * Advances time and runs other events in the meantime. An event may also call this, to simulate a blocked thread.
     */
    void advance(Duration duration) {
        time.advance(duration);
    }

    long randomBetween(long min, long max) {
        return random.nextLong(min, max + 1);
    }

    boolean chanceOneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    <T> T pickRandom(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    void count(String event) {
        counts.merge(event, 1, Integer::sum);
    }

    void log(Supplier<String> event) {
        if (trace != null && violation == null) {
            trace.append(Instant.ofEpochMilli(now()))
                    .append(' ')
                    .append(event.get())
                    .append('\n');
        }
    }

    void require(boolean condition, String rule, Object subject) {
        if (!condition && violation == null) {
            violation = new AssertionError(rule + "\nat " + Instant.ofEpochMilli(now()) + ": " + subject);
        }
    }

    boolean hasViolation() {
        return violation != null;
    }

    void throwIfViolated() {
        if (violation != null) {
            throw violation;
        }
    }
}
