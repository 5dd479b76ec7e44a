package io.coordination.benchmarks.peers;

import io.coordination.benchmarks.report.Latencies;
import java.util.List;

/**
 * The result of one lock implementation in one scenario and round. Times are in microseconds.
 *
 * @param perSecond the number of locks acquired and released per second
 */
record Trial(double perSecond, double acquireMedian, double acquireP99, double releaseMedian, double releaseP99) {

    private static final double MEDIAN = 0.5;
    private static final double P99 = 0.99;

    static Trial of(double seconds, List<Latencies> acquireLatencies, List<Latencies> releaseLatencies) {
        int operations = acquireLatencies.stream().mapToInt(Latencies::count).sum();
        return new Trial(
                operations / seconds,
                Latencies.quantileMicros(acquireLatencies, MEDIAN),
                Latencies.quantileMicros(acquireLatencies, P99),
                Latencies.quantileMicros(releaseLatencies, MEDIAN),
                Latencies.quantileMicros(releaseLatencies, P99));
    }
}
