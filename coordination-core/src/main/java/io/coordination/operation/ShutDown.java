package io.coordination.operation;

import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Whether an executor ends its operations, and whether it takes more. Guarded by its lock. */
final class ShutDown {

    /** How often it looks for operations whose thread has called {@link System#exit}. */
    private static final long CHECK_INTERVAL = Duration.ofSeconds(1).toNanos();

    private final Duration timeout;
    CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    boolean isUnderWay;
    /** Takes no more operations, for good. */
    volatile boolean refuses;
    /** When operations that still run are cancelled. */
    private long due = Alarm.NEVER;

    ShutDown(Duration timeout) {
        this.timeout = timeout;
    }

    /** Begins it unless it has begun. */
    void begin(long now) {
        if (!isUnderWay) {
            isUnderWay = true;
            due = now + timeout.toNanos();
        }
    }

    /** When the next step is needed; {@link Alarm#NEVER} if it is not under way, or has cancelled all operations. */
    long nextCheck(long now) {
        return due == Alarm.NEVER ? due : Math.min(due, now + CHECK_INTERVAL);
    }

    /** Whether to cancel operations that still run; true only once. */
    boolean isDue(long now) {
        boolean isDue = now >= due;
        due = isDue ? Alarm.NEVER : due;
        return isDue;
    }

    /** The last operation is over. Returns the future to complete; later operations are not part of this. */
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
