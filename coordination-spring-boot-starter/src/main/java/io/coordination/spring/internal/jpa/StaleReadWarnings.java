package io.coordination.spring.internal.jpa;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.runtime.internal.WarningLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Logs each kind of {@link StaleRead} once per method. */
public final class StaleReadWarnings {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private final WarningLimit warnings = new WarningLimit();

    private record WarningKey(StaleRead kind, LockingMethod method) {}

    private static boolean isHeld(Lease lease) {
        LeaseState state = lease.state();
        return state == LeaseState.HELD || state == LeaseState.AT_RISK;
    }

    /** Must be called on the thread that acquired the lease. */
    void report(StaleRead kind, Lease lease, Object detail) {
        report(kind, lease, detail, null);
    }

    void report(StaleRead kind, Lease lease, Object detail, @Nullable Throwable cause) {
        WarningKey key = new WarningKey(kind, LockingMethod.current());
        if (!warnings.isUnused(key)) {
            return;
        }
        Runnable warning = () -> {
            if (warnings.once(key)) {
                log.warn(
                        "{} may read stale data under the lock {}. {} This is logged once for each method.",
                        key.method().name(),
                        lease.resource().name(),
                        kind.describe(detail),
                        cause);
            }
        };
        if (ThreadTransaction.current() != null && kind != StaleRead.FENCED_SNAPSHOT) {
            TransactionSynchronizationManager.registerSynchronization(new DeferredWarning(key, lease, warning));
        } else {
            warning.run();
        }
    }

    /**
     * Logs the warning when the caller's transaction completes, unless the code under the lock suspended it: a new
     * transaction has its own snapshot and entities.
     */
    private static final class DeferredWarning implements TransactionSynchronization {

        private final WarningKey key;
        private final Lease lease;
        private final Runnable warning;
        private boolean hasOwnTransaction;

        DeferredWarning(WarningKey key, Lease lease, Runnable warning) {
            this.key = key;
            this.lease = lease;
            this.warning = warning;
        }

        @Override
        public void suspend() {
            // The lease of an annotated method outlives the method, so the lease state cannot show whether that method
            // is suspending the transaction
            hasOwnTransaction = hasOwnTransaction
                    || (key.method().isProxied() ? key.method().equals(LockingMethod.current()) : isHeld(lease));
        }

        @Override
        public void afterCompletion(int status) {
            if (!hasOwnTransaction) {
                warning.run();
            }
        }

        /** Spring keeps synchronizations in a set, so acquiring locks in a loop registers only one. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof DeferredWarning deferred && key.equals(deferred.key);
        }

        @Override
        public int hashCode() {
            return key.hashCode();
        }
    }
}
