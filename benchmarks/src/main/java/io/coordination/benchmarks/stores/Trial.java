package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.Spread;

/** The result of one run of a load. The percentiles include failed calls. */
public record Trial(long succeeded, long failed, double seconds, double medianMillis, double p99Millis) {

    public double perSecond() {
        return succeeded / seconds;
    }

    @Override
    public String toString() {
        return Spread.formatNumber(perSecond()) + "/s, median " + Spread.formatNumber(medianMillis) + " ms, p99 "
                + Spread.formatNumber(p99Millis) + " ms, " + failed + " failed";
    }
}
