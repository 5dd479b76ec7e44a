package io.coordination.jdbc.internal.transaction;

import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The outcome of the work that a transaction has done so far. It differs from that of the transaction after a rollback
 * to an earlier savepoint. Thread-safe once created.
 */
public final class TransactionOutcome {

    public enum Status {
        COMMITTED,
        ROLLED_BACK,
        /** The commit was sent, and no reply has arrived. */
        UNKNOWN
    }

    private final ThreadTransaction transaction;
    private final Consumer<Status> earlyListener;

    private volatile @Nullable Consumer<Status> completionListener;
    private volatile boolean isRolledBackToSavepoint;
    private volatile boolean isCommitted;

    private TransactionOutcome(
            ThreadTransaction transaction, Consumer<Status> earlyListener, @Nullable Consumer<Status> listener) {
        this.transaction = transaction;
        this.earlyListener = earlyListener;
        this.completionListener = listener;
    }

    /** Adds a listener that runs after the existing ones. Returns a callback that removes it. */
    public static Runnable addListener(ThreadTransaction transaction, Consumer<Status> listener) {
        return new TransactionOutcome(transaction, status -> {}, listener).listen(OutcomeGroup.Order.LAST);
    }

    /**
     * Adds a listener that runs before the existing ones. Returns a callback that removes it.
     *
     * @param earlyListener is told at once of a commit, and of a rollback to a savepoint
     */
    public static Runnable addListenerFirst(
            ThreadTransaction transaction, Consumer<Status> earlyListener, Consumer<Status> listener) {
        return new TransactionOutcome(transaction, earlyListener, listener).listen(OutcomeGroup.Order.FIRST);
    }

    private Runnable listen(OutcomeGroup.Order order) {
        transaction.watch();
        OutcomeGroup.of(transaction, order).add(this);
        return () -> completionListener = null;
    }

    /** Tracks the outcome without a listener, and without {@linkplain ThreadTransaction#watch() watching}. */
    public static TransactionOutcome track(ThreadTransaction transaction) {
        TransactionOutcome outcome = new TransactionOutcome(transaction, status -> {}, null);
        OutcomeGroup.of(transaction, OutcomeGroup.Order.LAST).add(outcome);
        return outcome;
    }

    /** Whether the database has confirmed the commit. A result of false does not prove a rollback. */
    public boolean isConfirmed() {
        return isCommitted && !isRolledBackToSavepoint && transaction.isVerified();
    }

    public boolean isRolledBackToSavepoint() {
        return isRolledBackToSavepoint;
    }

    private void tellEarly(Status status) {
        if (completionListener != null) {
            earlyListener.accept(status);
        }
    }

    private void onCompletion(int reportedStatus) {
        Consumer<Status> listener = completionListener;
        if (listener != null) {
            Status status = toStatus(reportedStatus);
            Runnable restoreTransaction = hideTransaction();
            try {
                listener.accept(status);
            } finally {
                restoreTransaction.run();
            }
        }
    }

    private Status toStatus(int reportedStatus) {
        if (isRolledBackToSavepoint) {
            return Status.ROLLED_BACK;
        }
        // Spring reports an unknown status if a method joined this transaction after its commit
        if (isCommitted && reportedStatus == TransactionSynchronization.STATUS_UNKNOWN) {
            return Status.COMMITTED;
        }
        return switch (reportedStatus) {
            case TransactionSynchronization.STATUS_COMMITTED -> Status.COMMITTED;
            case TransactionSynchronization.STATUS_ROLLED_BACK -> Status.ROLLED_BACK;
            default -> Status.UNKNOWN;
        };
    }

    /** Returns the resources of the thread's transaction by their Spring resource key, even while they are hidden. */
    public static Map<?, ?> heldResources() {
        return ThreadTransaction.isOnThread()
                ? TransactionSynchronizationManager.getResourceMap()
                : TransactionSynchronizationManager.getResource(TransactionOutcome.class) instanceof Map<?, ?> hidden
                        ? hidden
                        : Map.of();
    }

    /**
     * Suspends the thread's transaction without its manager, and returns a callback that resumes it. Spring keeps the
     * connections of a completed transaction bound until all listeners have run, and a write on them could be lost.
     */
    public static Runnable hideTransaction() {
        List<TransactionSynchronization> synchronizations = TransactionSynchronizationManager.isSynchronizationActive()
                ? TransactionSynchronizationManager.getSynchronizations()
                : null;
        if (synchronizations != null) {
            synchronizations.forEach(TransactionSynchronization::suspend);
        }
        Map<Object, Object> resources = Map.copyOf(TransactionSynchronizationManager.getResourceMap());
        boolean wasActive = TransactionSynchronizationManager.isActualTransactionActive();
        boolean wasReadOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
        String name = TransactionSynchronizationManager.getCurrentTransactionName();
        Integer isolation = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
        resources.keySet().forEach(TransactionSynchronizationManager::unbindResource);
        TransactionSynchronizationManager.clear();
        TransactionSynchronizationManager.bindResource(TransactionOutcome.class, resources);
        return () -> {
            TransactionSynchronizationManager.unbindResource(TransactionOutcome.class);
            resources.forEach(TransactionSynchronizationManager::bindResource);
            TransactionSynchronizationManager.setActualTransactionActive(wasActive);
            TransactionSynchronizationManager.setCurrentTransactionReadOnly(wasReadOnly);
            TransactionSynchronizationManager.setCurrentTransactionName(name);
            TransactionSynchronizationManager.setCurrentTransactionIsolationLevel(isolation);
            if (synchronizations != null) {
                TransactionSynchronizationManager.initSynchronization();
                synchronizations.forEach(TransactionSynchronizationManager::registerSynchronization);
                synchronizations.forEach(TransactionSynchronization::resume);
            }
        };
    }

    /**
     * Passes the events of a transaction to its outcomes. They share one synchronization, because
     * Spring sorts and calls all synchronizations for each savepoint.
     */
    private static final class OutcomeGroup implements TransactionSynchronization {

        private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

        enum Order {
            /** Before the application's synchronizations, the latest outcome first. */
            FIRST,
            /** After those that the application has registered earlier, the latest outcome last. */
            LAST
        }

        private final ThreadTransaction transaction;
        private final boolean wasOpen;
        private final Order order;

        /** With JTA, another thread may complete the transaction. */
        private final Deque<TransactionOutcome> outcomes = new ConcurrentLinkedDeque<>();

        /** The outcomes that no rollback to a savepoint has undone, oldest first. */
        private final List<TransactionOutcome> intact = new ArrayList<>();

        /** How many outcomes were intact at each savepoint. A savepoint that is missing precedes all of them. */
        private final Map<Object, Integer> intactAtSavepoint = new HashMap<>(0);

        private OutcomeGroup(ThreadTransaction transaction, Order order) {
            this.transaction = transaction;
            this.wasOpen = transaction.isOpen();
            this.order = order;
        }

        static OutcomeGroup of(ThreadTransaction transaction, Order order) {
            Function<ThreadTransaction, OutcomeGroup> register = owner -> {
                OutcomeGroup created = new OutcomeGroup(owner, order);
                owner.register(created);
                return created;
            };
            // A method that joins an ended transaction has synchronizations of its own
            return transaction.isOpen() ? transaction.attribute(order, register) : register.apply(transaction);
        }

        void add(TransactionOutcome outcome) {
            intact.add(outcome);
            if (order == Order.FIRST) {
                outcomes.addFirst(outcome);
            } else {
                outcomes.addLast(outcome);
            }
        }

        @Override
        public int getOrder() {
            return order == Order.FIRST ? -1 : LOWEST_PRECEDENCE;
        }

        @Override
        public void savepoint(Object savepoint) {
            intactAtSavepoint.put(savepoint, intact.size());
        }

        @Override
        public void savepointRollback(Object savepoint) {
            int kept = Math.min(intact.size(), intactAtSavepoint.getOrDefault(savepoint, 0));
            List<TransactionOutcome> undone = intact.subList(kept, intact.size());
            for (TransactionOutcome outcome : undone) {
                outcome.isRolledBackToSavepoint = true;
                outcome.tellEarly(Status.ROLLED_BACK);
            }
            undone.clear();
        }

        @Override
        public void afterCommit() {
            outcomes.forEach(outcome -> outcome.isCommitted = true);
            intact.forEach(outcome -> outcome.tellEarly(Status.COMMITTED));
        }

        @Override
        public void afterCompletion(int status) {
            if (wasOpen) {
                transaction.withRealStatus(status, this::complete);
            } else {
                complete(status);
            }
        }

        private void complete(int status) {
            for (TransactionOutcome outcome : outcomes) {
                try {
                    outcome.onCompletion(status);
                } catch (RuntimeException | Error failure) {
                    log.error(
                            "A callback has failed after the end of its transaction. The other callbacks still run.",
                            failure);
                }
            }
        }
    }
}
