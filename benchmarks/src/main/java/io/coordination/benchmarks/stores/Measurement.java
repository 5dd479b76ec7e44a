package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.Goals;
import io.coordination.benchmarks.report.Page;

/** The implementation of one part of the suite. */
interface Measurement {

    /** Runs the measurement and adds its tables and goals. */
    void addTo(Page page, Goals goals) throws Exception;
}
