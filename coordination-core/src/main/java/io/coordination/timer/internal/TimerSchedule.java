package io.coordination.timer.internal;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides when an instance reads the due times again, and where that read begins. A pure state machine, whose
 * {@code nanos} come from the instance's monotonic clock. Not thread-safe.
 *
 * <p>A read begins behind the timers that have fired, because PostgreSQL visits their dead rows while any transaction
 * has an old snapshot. One read for each heartbeat begins at zero, and finds the timers of other instances.
 */
final class TimerSchedule {

    /** The pause while due timers are locked by an open transaction, or by an instance that fires them. */
    private static final long RETRY_MICROS = 50_000;

    private TimerStore.@Nullable DueTimes lastRead;
    private long lastReadNanos;
    private long from;

    /** Returns a time that the database's clock has reached, which is zero before the first read. */
    long estimateNow(long nanos) {
        return lastRead == null ? 0 : lastRead.now() + (nanos - lastReadNanos) / 1_000;
    }

    void restartAtZero() {
        from = 0;
    }

    /** Returns the delay until the next read, or null if the timer needs none. */
    @Nullable
    Duration onSet(long dueAt, long nanos) {
        from = Math.min(from, dueAt);
        return lastRead == null ? Duration.ZERO : delayUntil(dueAt, nanos);
    }

    /** Returns the due time at which the read begins. If it fails, the caller must restart at zero. */
    long beginRead() {
        long begin = from;
        from = TimerStore.NONE;
        return begin;
    }

    void onRead(TimerStore.DueTimes times, long nanos) {
        lastRead = times;
        lastReadNanos = nanos;
        from = Math.min(from, Math.min(times.first(), times.now()));
    }

    /** Returns the delay until the next read after one that has fired nothing, or null to wait for the heartbeat. */
    @Nullable
    Duration nextDelay(long nanos) {
        TimerStore.DueTimes times = Objects.requireNonNull(lastRead);
        boolean hasDue = times.first() <= times.now();
        return delayUntil(hasDue ? Math.min(times.next(), times.now() + RETRY_MICROS) : times.next(), nanos);
    }

    private @Nullable Duration delayUntil(long dueAt, long nanos) {
        long micros = Math.max(0, dueAt - estimateNow(nanos));
        return micros > TimerStore.HORIZON_MICROS ? null : Duration.of(micros, ChronoUnit.MICROS);
    }

    /** Returns how long the first timer of the last read has been due. It keeps growing while reads fail. */
    Duration overdue(long nanos) {
        return Duration.of(
                lastRead == null ? 0 : Math.max(0, estimateNow(nanos) - lastRead.first()), ChronoUnit.MICROS);
    }
}
