package io.coordination.operation;

import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether an executor is draining its operations and whether it accepts new ones. Guarded by the executor's
 * lock.
 */
final class ShutdownState {

    /** The interval between checks for operations whose thread has called {@link System#exit}. */
    private static final long CHECK_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final Duration timeout;
    CompletableFuture<@Nullable Void> completion = new CompletableFuture<>();
    boolean isInProgress;
    /** Whether new operations are permanently rejected. */
    volatile boolean rejectsSubmissions;
    /** The time at which operations that are still running are cancelled. */
    private long cancelAt = Alarm.NEVER;

    ShutdownState(Duration timeout) {
        this.timeout = timeout;
    }

    /** Starts the shutdown unless it is already in progress. */
    void begin(long now) {
        if (!isInProgress) {
            isInProgress = true;
            cancelAt = now + timeout.toNanos();
        }
    }

    /**
     * Returns the time of the next check, or {@link Alarm#NEVER} if no shutdown is in progress or all operations have
     * been cancelled.
     */
    long nextCheck(long now) {
        return cancelAt == Alarm.NEVER ? cancelAt : Math.min(cancelAt, now + CHECK_INTERVAL_NANOS);
    }

    /** Whether running operations must now be cancelled. Returns true only once. */
    boolean isDue(long now) {
        boolean isDue = now >= cancelAt;
        cancelAt = isDue ? Alarm.NEVER : cancelAt;
        return isDue;
    }

    /**
     * Called when the last operation has finished. Returns the future to complete; later operations are not part of
     * this shutdown.
     */
    CompletableFuture<@Nullable Void> end() {
        CompletableFuture<@Nullable Void> future = completion;
        if (!rejectsSubmissions) {
            isInProgress = false;
            cancelAt = Alarm.NEVER;
            completion = new CompletableFuture<>();
        }
        return future;
    }
}
