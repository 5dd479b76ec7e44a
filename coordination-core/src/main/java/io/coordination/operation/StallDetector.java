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
    private long dueAt = Alarm.NEVER;

    StallDetector(Duration threshold) {
        this.threshold = threshold;
    }

    /** Records the number of queued operations that have no slot. */
    void recordQueueSize(int count, long now) {
        if (count == 0) {
            isWatching = false;
            dueAt = Alarm.NEVER;
        } else if (!isWatching) {
            isWatching = true;
            recordProgress(now);
        }
    }

    void recordProgress(long now) {
        if (isWatching) {
            dueAt = now + threshold.toNanos();
        }
    }

    /**
     * Returns the time at which to report a stall, or {@link Alarm#NEVER} if it has been reported or nothing is queued.
     */
    long dueAt() {
        return dueAt;
    }

    boolean isDue(long now) {
        boolean isDue = now >= dueAt;
        dueAt = isDue ? Alarm.NEVER : dueAt;
        return isDue;
    }
}
