package io.coordination.journal;

import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.PoolGuard;
import io.coordination.runtime.LogText;
import io.coordination.runtime.RunningBody;
import io.coordination.time.Scheduler;
import java.util.List;
import java.util.function.BiConsumer;

/** Monitors the rollback running on the calling thread until closed. It reports a timeout, and guards the pool. */
final class RollbackWatchdog implements AutoCloseable {

    private final RunningBody runningBody = new RunningBody();
    private final Scheduler.Scheduled timeout;
    private final Runnable stopGuard;

    /**
     * Starts monitoring.
     *
     * @param onTimeout called with a description of the problem, on another thread
     */
    RollbackWatchdog(JournalContext context, Owner owner, Intent step, BiConsumer<RunningBody, String> onTimeout) {
        String problem = "The rollback of \"" + step.name() + "\" did not finish within "
                + LogText.of(step.rollbackTimeout()) + ".";
        this.timeout = context.schedule(step.rollbackTimeout(), () -> onTimeout.accept(runningBody, problem));
        List<LeaseOwner> owners = LeaseOwner.enteredByThread();
        owners.add(LeaseOwner.ofThread());
        this.stopGuard = new PoolGuard(step.operationId(), owners, context::schedule, owner::startedAttemptCount)
                .start(step.rollbackTimeout().dividedBy(2), null);
    }

    @Override
    public void close() {
        runningBody.leave();
        timeout.cancel();
        stopGuard.run();
    }
}
