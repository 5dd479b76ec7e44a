package io.coordination.operation;

import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether an executor is draining its operations and whether it accepts new ones. Guarded by the executor's
 * lock.
 */
final class ShutDown {

    /** The interval between checks for operations whose thread has called {@link System#exit}. */
    private static final long CHECK_INTERVAL = Duration.ofSeconds(1).toNanos();

    private final Duration timeout;
    CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    boolean isUnderWay;
    /** Whether new operations are permanently rejected. */
    volatile boolean refuses;
    /** The time at which operations that are still running are cancelled. */
    private long due = Alarm.NEVER;

    ShutDown(Duration timeout) {
        this.timeout = timeout;
    }

    /** Starts the shutdown unless it is already in progress. */
    void begin(long now) {
        if (!isUnderWay) {
            isUnderWay = true;
            due = now + timeout.toNanos();
        }
    }

    /**
     * Returns the time of the next check, or {@link Alarm#NEVER} if no shutdown is in progress or all operations have
     * been cancelled.
     */
    long nextCheck(long now) {
        return due == Alarm.NEVER ? due : Math.min(due, now + CHECK_INTERVAL);
    }

    /** Whether running operations must now be cancelled. Returns true only once. */
    boolean isDue(long now) {
        boolean isDue = now >= due;
        due = isDue ? Alarm.NEVER : due;
        return isDue;
    }

    /**
     * Called when the last operation has finished. Returns the future to complete; later operations are not part of
     * this shutdown.
     */
    CompletableFuture<@Nullable Void> end() {
        CompletableFuture<@Nullable Void> over = ended;
        if (!refuses) {
            isUnderWay = false;
            due = Alarm.NEVER;
            ended = new CompletableFuture<>();
        }
        return over;
    }
}
