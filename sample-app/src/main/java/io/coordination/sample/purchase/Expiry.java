package io.coordination.sample.purchase;

import io.coordination.annotation.LeaderOnly;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Deletes the stories of old purchases. The job is scheduled on all instances, and runs only on the leader. */
@Component
@EnableScheduling
class Expiry {

    static final String GROUP = "expiry";

    private final Stories stories;

    Expiry(Stories stories) {
        this.stories = stories;
    }

    /** Needs no fencing token: a former leader that still runs deletes only rows that its successor would delete too. */
    @Scheduled(fixedDelay = 5_000)
    @LeaderOnly(GROUP)
    void expire() {
        stories.deleteExpired();
    }
}
