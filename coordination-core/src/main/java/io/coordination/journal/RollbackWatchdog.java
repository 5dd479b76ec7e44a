package io.coordination.journal;

import io.coordination.lock.internal.PoolGuard;
import io.coordination.runtime.LogText;
import io.coordination.runtime.RunningBody;
import io.coordination.time.Scheduler;
import java.util.function.BiConsumer;

/**
 * Monitors the rollback running on the calling thread until closed. It reports a timeout, and guards the pool against
 * the waiters of all guarded locks, because they may be waiting for a rollback on another instance whose pool is full
 * too.
 */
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
        this.stopGuard = new PoolGuard(
                        step.operationId(),
                        step.rollbackTimeout().dividedBy(2),
                        context::schedule,
                        owner::startedAttemptCount,
                        wait -> owner.isGuarded.test(
                                wait.description.wanted().getFirst().name()))
                .start();
    }

    @Override
    public void close() {
        runningBody.leave();
        timeout.cancel();
        stopGuard.run();
    }
}
