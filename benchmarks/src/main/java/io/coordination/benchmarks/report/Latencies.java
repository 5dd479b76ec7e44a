package io.coordination.benchmarks.report;

import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** Records the duration of each of many calls. Written by a single thread. */
public final class Latencies {

    private static final double NANOS_PER_MICRO = 1_000;

    private long[] nanos = new long[1 << 8];
    private int count;

    public void add(long latencyNanos) {
        if (count == nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * count);
        }
        nanos[count++] = latencyNanos;
    }

    public int count() {
        return count;
    }

    private LongStream stream() {
        return Arrays.stream(nanos, 0, count);
    }

    /** Returns the given quantile of the combined latencies, in microseconds. */
    public static double quantileMicros(List<Latencies> recorders, double quantile) {
        long[] sorted =
                recorders.stream().flatMapToLong(Latencies::stream).sorted().toArray();
        return sorted[(int) Math.min(sorted.length - 1L, Math.round(quantile * sorted.length))] / NANOS_PER_MICRO;
    }
}
