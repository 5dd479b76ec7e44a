package io.coordination.operation;

import io.coordination.time.Alarm;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Detects that an operation has waited a long time only because no execution slot was free. Reports this only once. */
final class SlotShortageDetector {

    static final Duration THRESHOLD = Duration.ofSeconds(1);

    private boolean isReported;

    /** The start of the current period in which at least one operation has been waiting only for a slot. */
    private long waitingSince = Alarm.NEVER;

    /** The time at which the first of these operations exceeds the threshold. */
    private long reportAt = Alarm.NEVER;

    /**
     * Returns whether to report the shortage now. Must be called at the end of each step.
     *
     * @param nextOperation the next operation, whose key is free and whose dependencies are met, but which has no slot;
     *     null if there is none
     */
    boolean shouldReport(@Nullable OperationTask nextOperation, long now) {
        if (isReported) {
            return false;
        }
        isReported = now >= reportAt;
        waitingSince = nextOperation == null ? Alarm.NEVER : Math.min(waitingSince, now);
        reportAt = nextOperation == null
                ? Alarm.NEVER
                : Math.max(waitingSince, nextOperation.submittedAt) + THRESHOLD.toNanos();
        return isReported;
    }
}
