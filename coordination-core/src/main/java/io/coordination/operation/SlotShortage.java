package io.coordination.operation;

import io.coordination.time.Alarm;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Notices that an operation has waited long although it needed only a slot. Reports that once. */
final class SlotShortage {

    static final Duration THRESHOLD = Duration.ofSeconds(1);

    private boolean isReported;

    /** Since when there have always been operations that need only a slot. */
    private long since = Alarm.NEVER;

    /** When the first of them has waited too long. */
    private long due = Alarm.NEVER;

    /**
     * Returns whether to report now. To be called at the end of each step.
     *
     * @param first the next operation, which has its key and its dependencies, but no slot; null if there is none
     */
    boolean isNoticed(@Nullable Turn first, long now) {
        if (isReported) {
            return false;
        }
        isReported = now >= due;
        since = first == null ? Alarm.NEVER : Math.min(since, now);
        due = first == null ? Alarm.NEVER : Math.max(since, first.submittedAt) + THRESHOLD.toNanos();
        return isReported;
    }
}
