package io.coordination.spring.job;

import org.springframework.beans.factory.annotation.Autowired;

/** A bean whose methods record their calls. */
class RecordingBean {

    /** February 30, so that the job runs only on request. */
    static final String NEVER = "0 0 0 30 2 *";

    static final String EACH_SECOND = "* * * * * *";

    @Autowired
    Recorder recorder;

    @Autowired
    RecordedRuns runs;
}
