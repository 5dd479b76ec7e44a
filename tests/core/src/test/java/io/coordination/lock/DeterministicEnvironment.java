package io.coordination.lock;

import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The environment of the lock managers in a {@link ConcurrencyCheck}. It has no threads except those of the check, a
 * clock that advances by one nanosecond with every reading, and a timer that never fires. All progress must happen
 * without the timer, or the check reports a deadlock.
 */
final class DeterministicEnvironment implements TimeSource, Scheduler {

    /** Waits longer than any check takes, and retries on every wake-up. */
    static final LockOptions LONG_WAIT =
            LockOptions.defaults().withWaitAtMost(Duration.ofHours(1)).withRetryInterval(Duration.ofNanos(1));

    static final LockOptions NO_WAIT = LONG_WAIT.withWaitAtMost(Duration.ZERO);

    private final AtomicLong nanos = new AtomicLong();

    DistributedLockManager createManager(String nodeId, LeaseStore store) {
        return new LockManagerBuilder()
                .nodeId(nodeId)
                .store(store)
                .timeSource(this)
                .scheduler(this)
                .executor(Runnable::run)
                .build();
    }

    @Override
    public Moment now() {
        return new Moment(nanos.incrementAndGet(), 0);
    }

    @Override
    public Scheduled at(long dueAt, Runnable task) {
        return () -> {};
    }

    @Override
    public void close() {}
}
