package io.coordination.job;

import io.coordination.job.JobCallResult.NotRun;
import org.jspecify.annotations.Nullable;

/** A model of a job's lock. If its holder can neither renew nor release it, it stays held until its lease expires. */
final class LingeringLock {

    private final SimulationContext context;
    private final SimulatedStore store;
    private final long lease;

    private @Nullable Attempt holder;
    private long expiresAt;

    LingeringLock(SimulationContext context, SimulatedStore store, long lease) {
        this.context = context;
        this.store = store;
        this.lease = lease;
    }

    /** Tries to acquire the lock. Returns null on success, or otherwise the reason why the job cannot run. */
    @Nullable
    NotRun acquire(Attempt attempt) {
        if (!store.isReachable(attempt.machine)) {
            return NotRun.LOCK_UNAVAILABLE;
        }
        if (context.now() < expiresAt) {
            context.count("busy locks");
            return NotRun.LOCK_BUSY;
        }
        holder = attempt;
        expiresAt = context.now() + lease;
        attempt.machine.schedule(lease / 3, () -> renew(attempt));
        return null;
    }

    boolean isHeldBy(Attempt attempt) {
        return attempt.equals(holder) && context.now() < expiresAt;
    }

    private void renew(Attempt attempt) {
        if (isHeldBy(attempt) && attempt.isRunning()) {
            expiresAt = store.isReachable(attempt.machine) ? context.now() + lease : expiresAt;
            attempt.machine.schedule(lease / 3, () -> renew(attempt));
        }
    }

    void release(Attempt attempt) {
        if (!isHeldBy(attempt)) {
            return;
        }
        if (store.isReachable(attempt.machine)) {
            expiresAt = 0;
        } else {
            attempt.machine.schedule(lease / 10, () -> release(attempt));
        }
    }
}
