package io.coordination.election;

import io.coordination.time.Alarm;
import java.time.Duration;

/**
 * Finds out whether the store answers this process. A process whose requests arrive, but whose answers are lost, would
 * otherwise acquire the lease without knowing it, and block the group until it expires.
 */
final class StoreProbe {

    private static final long RETRY_NANOS = Duration.ofMillis(250).toNanos();

    private final ElectionEffects effects;
    private boolean isPending;
    private boolean hasFailed;
    private long retryAt = Alarm.NEVER;

    StoreProbe(ElectionEffects effects) {
        this.effects = effects;
    }

    void send() {
        retryAt = Alarm.NEVER;
        if (!isPending) {
            isPending = true;
            effects.probeStore();
        }
    }

    void onResult(boolean isAnswered, long now) {
        isPending = false;
        hasFailed = !isAnswered;
        retryAt = isAnswered ? Alarm.NEVER : now + RETRY_NANOS;
    }

    /** Counts a pending probe as failed until its answer arrives. */
    void onTimeout() {
        hasFailed |= isPending;
    }

    boolean hasFailed() {
        return hasFailed;
    }

    long retryAt() {
        return retryAt;
    }
}
