package io.coordination.spring.job;

import org.springframework.beans.factory.annotation.Autowired;

/** A bean whose methods record their calls. */
class RecordingBean {

    /** A cron expression for February 30, so that the job runs only when it is triggered manually. */
    static final String NEVER = "0 0 0 30 2 *";

    static final String EVERY_SECOND = "* * * * * *";

    @Autowired
    Recorder recorder;

    @Autowired
    RecordedRuns runs;
}
