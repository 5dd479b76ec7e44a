package io.coordination.spring.adapter;

import io.coordination.job.HoldLimits;
import io.coordination.lock.LockNotAcquiredException.Reason;
import io.coordination.lock.LockOptions;
import io.coordination.spring.job.ScheduledCall;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * A ShedLock lock acquired for a tick, that is, one scheduled execution time of a job. Unlocking it ends the job run.
 */
record ShedLockTick(ScheduledCall call, SimpleLock lock) implements SimpleLock {

    /** Claims the tick and then acquires the lock. */
    static Optional<SimpleLock> lock(
            ScheduledCall call, LockConfiguration configuration, Supplier<Optional<SimpleLock>> acquire) {
        Duration maximumHold = configuration.getLockAtMostFor().compareTo(LockOptions.LONGEST) > 0
                ? LockOptions.LONGEST
                : configuration.getLockAtMostFor();
        Optional<SimpleLock> lock = Optional.empty();
        Reason reason = Reason.STORE_UNAVAILABLE;
        try {
            if (call.begin(new HoldLimits(configuration.getLockAtLeastFor(), maximumHold)) != null) {
                lock = acquire.get();
                reason = Reason.BUSY;
            }
            return lock.map(acquired -> new ShedLockTick(call, acquired));
        } finally {
            if (lock.isEmpty()) {
                call.onLockNotAcquired(reason);
                finishCall(call);
            }
        }
    }

    @Override
    public void unlock() {
        try {
            lock.unlock();
        } finally {
            finishCall(call);
        }
    }

    @Override
    public Optional<SimpleLock> extend(Duration lockAtMostFor, Duration lockAtLeastFor) {
        return lock.extend(lockAtMostFor, lockAtLeastFor).map(acquired -> new ShedLockTick(call, acquired));
    }

    private static void finishCall(ScheduledCall call) {
        call.leave();
        call.finish(null);
    }
}
