package io.coordination.benchmarks.messages;

import io.coordination.benchmarks.report.Latencies;
import java.util.List;

/**
 * The result of one contender in one setting and round.
 *
 * @param perSecond the messages received per second by all members together
 * @param median the median time until a message is handled, in microseconds
 * @param worst the 99th percentile of that time
 */
record Trial(double perSecond, double median, double worst) {

    private static final double MIDDLE = 0.5;
    private static final double WORST = 0.99;

    static Trial of(double perSecond, List<Latencies> latencies) {
        return new Trial(perSecond, Latencies.micros(latencies, MIDDLE), Latencies.micros(latencies, WORST));
    }
}
