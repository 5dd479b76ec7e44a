package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;

/** The implementation of one part of the suite. */
interface Measurement {

    /** Runs the measurement, and adds its result tables and ratios. */
    void addTo(ResultPage page, RatioTable ratios) throws Exception;
}
