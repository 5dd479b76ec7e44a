package io.coordination.operation;

import io.coordination.time.Alarm;
import java.time.Duration;

/**
 * Detects that queued operations have made no progress for some time. A stall is reported only once, until progress
 * resumes.
 */
final class StallDetector {

    final Duration threshold;
    private boolean isWatching;
    private long due = Alarm.NEVER;

    StallDetector(Duration threshold) {
        this.threshold = threshold;
    }

    /** Records the number of queued operations that have no slot. */
    void recordQueueSize(int count, long now) {
        if (count == 0) {
            isWatching = false;
            due = Alarm.NEVER;
        } else if (!isWatching) {
            isWatching = true;
            recordProgress(now);
        }
    }

    void recordProgress(long now) {
        if (isWatching) {
            due = now + threshold.toNanos();
        }
    }

    /**
     * Returns the time at which to report a stall, or {@link Alarm#NEVER} if it has been reported or nothing is queued.
     */
    long due() {
        return due;
    }

    boolean isDue(long now) {
        boolean isDue = now >= due;
        due = isDue ? Alarm.NEVER : due;
        return isDue;
    }
}
