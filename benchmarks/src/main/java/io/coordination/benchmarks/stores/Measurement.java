package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.Goals;
import io.coordination.benchmarks.report.Page;

/** The code of one part of the suite. */
interface Measurement {

    /** Measures, and adds the tables and goals. */
    void addTo(Page page, Goals goals) throws Exception;
}
