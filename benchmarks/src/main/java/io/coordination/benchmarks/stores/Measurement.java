package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.ResultPage;

/** The implementation of one part of the suite. */
interface Measurement {

    /** Runs the measurement, and adds its result tables and performance goals. */
    void addTo(ResultPage page, GoalTable goals) throws Exception;
}
