package io.coordination.sample.purchase;

import io.coordination.annotation.LeaderOnly;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Deletes the timelines of old purchases. The job is scheduled on all instances, and runs only on the leader. */
@Component
@EnableScheduling
class TimelineCleanup {

    static final String GROUP = "expiry";

    private final Timelines timelines;

    TimelineCleanup(Timelines timelines) {
        this.timelines = timelines;
    }

    /**
     * Needs no fencing token: a former leader that is still running deletes only rows that its successor would delete
     * too.
     */
    @Scheduled(fixedDelay = 5_000)
    @LeaderOnly(GROUP)
    void expire() {
        timelines.deleteExpired();
    }
}
