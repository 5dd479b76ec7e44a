package io.coordination.journal;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseGuard;
import io.coordination.runtime.LogText;
import io.coordination.time.Scheduler;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches a running rollback until it is closed. It reports the time-out, and ends a wait in a circle: callers that wait for the rollback's lock within
 * their transactions can hold all connections, of which the rollback needs one.
 */
final class RollbackWatch implements AutoCloseable {

    /** Most rollbacks have ended by then, and no caller is refused for them. */
    private static final Duration REFUSES_AFTER = Duration.ofSeconds(2);

    /** Other callers get the freed connections first, and then wait for the lock too. */
    private static final Duration REFUSAL_INTERVAL = Duration.ofMillis(20);

    private final JournalContext context;
    private final Intent step;
    private final Collection<Lease> leases;
    private final Scheduler.Scheduled timeout;
    private volatile Scheduler.@Nullable Scheduled check;
    private volatile boolean isClosed;

    /** @param timedOut gets the problem, on another thread */
    RollbackWatch(JournalContext context, Intent step, Collection<Lease> leases, Consumer<String> timedOut) {
        this.context = context;
        this.step = step;
        this.leases = leases;
        this.timeout = context.after(
                step.rollbackTimeout(),
                () -> timedOut.accept("The rollback of \"" + step.name() + "\" has not ended within "
                        + step.rollbackTimeout() + "."));
        this.check = leases.isEmpty() ? null : context.after(REFUSES_AFTER, this::freeConnections);
    }

    private void freeConnections() {
        if (isClosed) {
            return;
        }
        if (context.journal().get().isPoolExhausted()) {
            String reason = "The rollback of " + LogText.of(step.operationId())
                    + " has the lock, and may be waiting for a connection of the exhausted pool. Try again, and take the lock before the transaction.";
            leases.forEach(lease -> LeaseGuard.refuseWaiters(lease, reason));
        }
        check = context.after(REFUSAL_INTERVAL, this::freeConnections);
    }

    @Override
    public void close() {
        isClosed = true;
        timeout.cancel();
        Scheduler.Scheduled next = check;
        if (next != null) {
            next.cancel();
        }
    }
}
