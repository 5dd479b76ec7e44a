package io.coordination.journal;

import io.coordination.runtime.LogText;
import io.coordination.runtime.RunningBody;
import io.coordination.time.Scheduler;
import java.time.Duration;
import java.util.function.BiConsumer;

/**
 * Monitors the rollback running on the calling thread until closed. It reports a timeout and breaks a possible
 * deadlock: callers that wait for locks inside their transactions can hold all connections, while the rollback holds a
 * lock and needs a connection. Those callers may be waiting for a rollback on another instance with the same problem,
 * so the waiters of all guarded locks are rejected, if their own pool reports that threads are waiting for it.
 */
final class RollbackWatchdog implements AutoCloseable {

    /**
     * The delay before the first deadlock check. A pool that is merely busy will have provided a connection to the
     * rollback within this time.
     */
    private static final Duration DEADLOCK_CHECK_DELAY = Duration.ofSeconds(1);

    /** The check repeats, because other callers may take the freed connections first and then also wait for a lock. */
    private static final Duration DEADLOCK_CHECK_INTERVAL = Duration.ofMillis(50);

    private final RunningBody runningBody = new RunningBody();

    private final JournalContext context;
    private final Owner owner;
    private final Intent step;
    private final Scheduler.Scheduled timeout;
    private volatile Scheduler.Scheduled deadlockCheck;
    private volatile boolean isClosed;
    private volatile long lastAttemptCount = -1;

    /**
     * Starts monitoring.
     *
     * @param onTimeout called with a description of the problem, on another thread
     */
    RollbackWatchdog(JournalContext context, Owner owner, Intent step, BiConsumer<RunningBody, String> onTimeout) {
        this.context = context;
        this.owner = owner;
        this.step = step;
        String problem = "The rollback of \"" + step.name() + "\" did not finish within "
                + LogText.of(step.rollbackTimeout()) + ".";
        this.timeout = context.schedule(step.rollbackTimeout(), () -> onTimeout.accept(runningBody, problem));
        this.deadlockCheck = context.schedule(DEADLOCK_CHECK_DELAY, this::checkForDeadlock);
    }

    private void checkForDeadlock() {
        long previousAttemptCount = lastAttemptCount;
        lastAttemptCount = owner.startedAttemptCount();
        // As long as new operations are starting, connections are still being released
        if (lastAttemptCount == previousAttemptCount && runningBody.isIdle() && !isClosed) {
            String reason =
                    "This caller was rejected to avoid a deadlock: it waited inside a transaction while the rollback of "
                            + LogText.of(step.operationId())
                            + " needed a connection from the exhausted pool. Retry, and acquire the lock before starting the transaction.";
            owner.waitersInTransactions.stream()
                    .filter(waiter -> waiter.isPoolStarved().getAsBoolean())
                    .toList()
                    .forEach(waiter -> waiter.reject().accept(reason));
        }
        if (!isClosed) {
            deadlockCheck = context.schedule(DEADLOCK_CHECK_INTERVAL, this::checkForDeadlock);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        runningBody.leave();
        timeout.cancel();
        deadlockCheck.cancel();
    }
}
