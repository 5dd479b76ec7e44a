package io.coordination.timer.internal;

import io.coordination.runtime.Workers;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the pending timers in the background, and only while meters or the dashboard ask. Thread-safe. */
public final class TimerCount {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.durable");
    private static final long MIN_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    /** Counting a million timers must not keep the database busy. */
    private static final int PAUSE_TO_QUERY_TIME_RATIO = 100;

    private final TimerStore store;
    private final TimeSource time;
    private final Executor executor = Workers.onDemand("coordination-timer-count");
    private final AtomicLong nextCountAt = new AtomicLong(Long.MIN_VALUE);
    private volatile @Nullable Long count;

    TimerCount(TimerStore store, TimeSource time) {
        this.store = store;
        this.time = time;
    }

    /** Returns the last count, or null if there is none or it has failed. Begins a new count, and does not block. */
    public @Nullable Long get() {
        long dueAt = nextCountAt.get();
        if (dueAt <= time.nanos() && nextCountAt.compareAndSet(dueAt, Long.MAX_VALUE)) {
            executor.execute(this::update);
        }
        return count;
    }

    private void update() {
        long start = time.nanos();
        try {
            count = store.count();
        } catch (RuntimeException failure) {
            count = null;
            log.debug("The pending timers could not be counted", failure);
        } finally {
            long end = time.nanos();
            nextCountAt.set(
                    end + Math.clamp(PAUSE_TO_QUERY_TIME_RATIO * (end - start), MIN_PAUSE_NANOS, MAX_PAUSE_NANOS));
        }
    }
}
