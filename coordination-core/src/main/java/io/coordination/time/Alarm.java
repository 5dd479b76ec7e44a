package io.coordination.time;

import io.coordination.Internal;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One timer shared by many tasks. It is rescheduled only if a task becomes due earlier than before. If it fires
 * unnecessarily, the only cost is one call of its callback.
 *
 * @hidden
 */
@Internal
public final class Alarm {

    /** A time that is later than any other. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final Scheduler.Scheduled NO_TIMER = () -> {};

    private final Scheduler scheduler;
    private final LongSupplier callback;
    private volatile long scheduledAt = NEVER;
    private Scheduler.Scheduled scheduled = NO_TIMER;
    private boolean closed;

    /** {@return the end of a time limit that starts at {@code nanos}, or {@link #NEVER} if the limit is null} */
    public static long after(long nanos, @Nullable Duration limit) {
        return limit == null ? NEVER : nanos + limit.toNanos();
    }

    /**
     * Creates an alarm. {@code callback} must perform the due work without blocking, and return the time at which the
     * alarm should fire next.
     */
    public Alarm(Scheduler scheduler, LongSupplier callback) {
        this.scheduler = scheduler;
        this.callback = callback;
    }

    /** Ensures that the alarm fires no later than the given time on the scheduler's clock. */
    public void ringNoLaterThan(long nanos) {
        if (nanos >= scheduledAt) {
            return;
        }
        synchronized (this) {
            if (nanos < scheduledAt && !closed) {
                scheduled.cancel();
                scheduledAt = nanos;
                scheduled = scheduler.at(nanos, this::fire);
            }
        }
    }

    /** Stops the timer permanently. */
    public synchronized void close() {
        closed = true;
        scheduled.cancel();
    }

    private void fire() {
        synchronized (this) {
            scheduledAt = NEVER;
            scheduled = NO_TIMER;
        }
        ringNoLaterThan(callback.getAsLong());
    }
}
