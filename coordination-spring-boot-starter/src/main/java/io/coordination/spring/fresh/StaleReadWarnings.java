package io.coordination.spring.fresh;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Logs each kind of {@link StaleRead} once per method. */
final class StaleReadWarnings {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final int MAXIMUM_WARNINGS = 1_000;

    private final Set<Topic> logged = ConcurrentHashMap.newKeySet();

    private record Topic(StaleRead kind, LockingMethod method) {}

    static boolean isInTransaction() {
        return TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.isActualTransactionActive();
    }

    static boolean isHeld(Lease lease) {
        LeaseState state = lease.state();
        return state == LeaseState.HELD || state == LeaseState.AT_RISK;
    }

    /** Must be called on the thread that acquired the lease. */
    void report(StaleRead kind, Lease lease, Object detail) {
        report(kind, lease, detail, null);
    }

    void report(StaleRead kind, Lease lease, Object detail, @Nullable Throwable cause) {
        Topic topic = new Topic(kind, LockingMethod.onThisThread());
        if (logged.contains(topic)) {
            return;
        }
        Runnable warning = () -> {
            if (logged.size() < MAXIMUM_WARNINGS && logged.add(topic)) {
                log.warn(
                        "{} may read stale data under the lock {}. {} This is logged once for each method.",
                        topic.method().name(),
                        lease.resource().name(),
                        kind.describe(detail),
                        cause);
            }
        };
        if (isInTransaction()) {
            TransactionSynchronizationManager.registerSynchronization(new Deferred(topic, lease, warning));
        } else {
            warning.run();
        }
    }

    /**
     * Logs the warning when the caller's transaction completes, unless the locked work suspended it: a new transaction
     * has its own snapshot and entities.
     */
    private static final class Deferred implements TransactionSynchronization {

        private final Topic topic;
        private final Lease lease;
        private final Runnable warning;
        private boolean hasOwnTransaction;

        Deferred(Topic topic, Lease lease, Runnable warning) {
            this.topic = topic;
            this.lease = lease;
            this.warning = warning;
        }

        @Override
        public void suspend() {
            // The lease of an annotated method outlives the method, so it does not show which code is suspending the
            // transaction
            hasOwnTransaction = hasOwnTransaction
                    || (topic.method().isProxied()
                            ? topic.method().equals(LockingMethod.onThisThread())
                            : isHeld(lease));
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
            return other instanceof Deferred deferred && topic.equals(deferred.topic);
        }

        @Override
        public int hashCode() {
            return topic.hashCode();
        }
    }
}
