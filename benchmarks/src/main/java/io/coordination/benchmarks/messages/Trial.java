package io.coordination.benchmarks.messages;

import io.coordination.benchmarks.report.Latencies;
import java.util.List;

/**
 * The result of one implementation in one setting and round.
 *
 * @param perSecond the messages received per second by all members together
 * @param median the median time until a message is handled, in microseconds
 * @param p99 the 99th percentile of that time
 */
record Trial(double perSecond, double median, double p99) {

    private static final double MEDIAN = 0.5;
    private static final double P99 = 0.99;

    static Trial of(double perSecond, List<Latencies> latencies) {
        return new Trial(
                perSecond, Latencies.quantileMicros(latencies, MEDIAN), Latencies.quantileMicros(latencies, P99));
    }
}
