package io.coordination.jdbc.internal.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** Tells each {@link ThreadTransaction} of a transaction manager when it begins, commits and ends. Thread-safe. */
public final class TransactionTracker implements TransactionExecutionListener, ThreadTransaction.Tracker {

    /** These managers do nothing between their last listener and the commit. Subclasses might. */
    private static final Set<String> JDBC_MANAGERS = Set.of(
            "org.springframework.jdbc.support.JdbcTransactionManager",
            "org.springframework.jdbc.datasource.DataSourceTransactionManager");

    private static final String JPA_MANAGER = "org.springframework.orm.jpa.JpaTransactionManager";

    private static final ThreadLocal<Boolean> WATCHES_ALL = ThreadLocal.withInitial(() -> false);

    /** The part that a feature has in the transactions of a manager. */
    public interface Participant {

        /** An exception rolls the transaction back, and reaches the caller. */
        void afterBegin(ThreadTransaction transaction);

        /** Called before any commit of the manager. An exception prevents it. */
        default void beforeCommit() {}
    }

    private final @Nullable ConfigurableTransactionManager manager;
    private final CopyOnWriteArrayList<Participant> participants = new CopyOnWriteArrayList<>();

    /** @param manager null if it is unknown, in which case no statement is sent together with a commit */
    public TransactionTracker(@Nullable ConfigurableTransactionManager manager) {
        this.manager = manager;
    }

    /** Returns the manager's tracker, after making it the last listener. Creates it if the manager has none. */
    public static TransactionTracker attachTo(ConfigurableTransactionManager manager) {
        // Copy the list, because transactions may be running
        List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
        TransactionTracker tracker = listeners.stream()
                .filter(TransactionTracker.class::isInstance)
                .map(TransactionTracker.class::cast)
                .findFirst()
                .orElseGet(() -> new TransactionTracker(manager));
        if (!tracker.isLastListener()) {
            listeners.remove(tracker);
            listeners.add(tracker);
            manager.setTransactionExecutionListeners(listeners);
        }
        return tracker;
    }

    /**
     * {@linkplain ThreadTransaction#watch() Watches} each transaction that the calling thread begins, until it runs the
     * returned action.
     */
    public static Runnable watchNewTransactions() {
        boolean previous = WATCHES_ALL.get();
        WATCHES_ALL.set(true);
        return () -> WATCHES_ALL.set(previous);
    }

    public void add(Participant participant) {
        participants.addIfAbsent(participant);
    }

    @Override
    public boolean isLastBeforeCommit(ThreadTransaction transaction) {
        String type = manager == null ? "" : manager.getClass().getName();
        return transaction.flushesInCommit()
                ? type.equals(JPA_MANAGER)
                : JDBC_MANAGERS.contains(type) && isLastListener();
    }

    @Override
    public boolean isOnlyListener() {
        return manager != null && manager.getTransactionExecutionListeners().size() == 1;
    }

    @Override
    public void observeCommitErrors() {
        CommitErrors.observe(manager);
    }

    private boolean isLastListener() {
        return manager != null
                && manager.getTransactionExecutionListeners() instanceof List<?> listeners
                && !listeners.isEmpty()
                && equals(listeners.getLast());
    }

    private static boolean isTrackable(DefaultTransactionStatus status) {
        return status.isNewTransaction() && status.isNewSynchronization();
    }

    @Override
    public void afterBegin(TransactionExecution execution, @Nullable Throwable failure) {
        ThreadTransaction enclosing = execution.isNested() ? ThreadTransaction.innermost() : null;
        if (enclosing != null) {
            // In an ended transaction, a savepoint begins new work on the connection
            enclosing.isEndConfirmed = false;
        }
        if (failure != null || !(execution instanceof DefaultTransactionStatus status) || !isTrackable(status)) {
            return;
        }
        ThreadTransaction known = ThreadTransaction.of(status);
        ThreadTransaction transaction = known == null ? ThreadTransaction.begin(status) : known;
        transaction.tracker = this;
        try {
            participants.forEach(participant -> participant.afterBegin(transaction));
        } catch (RuntimeException reason) {
            abandon(status, reason);
            transaction.forget();
            throw reason;
        }
        if (WATCHES_ALL.get()) {
            transaction.watch();
        }
    }

    /** After an exception of a listener, Spring resumes the outer transaction, but leaves the new one open. */
    private void abandon(DefaultTransactionStatus status, RuntimeException reason) {
        DefaultTransactionStatus withoutOuter = status.getSuspendedResources() == null
                ? status
                : new DefaultTransactionStatus(
                        status.getTransactionName(),
                        status.getTransaction(),
                        true,
                        true,
                        false,
                        status.isReadOnly(),
                        status.isDebug(),
                        null);
        try {
            ((PlatformTransactionManager) Objects.requireNonNull(manager)).rollback(withoutOuter);
        } catch (RuntimeException failure) {
            reason.addSuppressed(failure);
        }
    }

    @Override
    public void beforeCommit(TransactionExecution execution) {
        Runnable checks = () -> participants.forEach(Participant::beforeCommit);
        checks.run();
        ThreadTransaction transaction = ThreadTransaction.of(execution);
        if (transaction != null && transaction.flushesInCommit()) {
            // The flush may wait for row locks
            transaction.beforeCommit(checks);
        }
        if (transaction != null && transaction.tracker == this) {
            transaction.prepareCommit();
        }
    }

    @Override
    public void beforeRollback(TransactionExecution execution) {
        ThreadTransaction transaction = find(execution);
        if (transaction != null) {
            transaction.markEnded();
        }
    }

    @Override
    public void afterCommit(TransactionExecution execution, @Nullable Throwable failure) {
        onEnd(execution, failure);
    }

    @Override
    public void afterRollback(TransactionExecution execution, @Nullable Throwable failure) {
        onEnd(execution, failure);
    }

    private void onEnd(TransactionExecution execution, @Nullable Throwable failure) {
        ThreadTransaction transaction = find(execution);
        if (transaction != null) {
            transaction.commit.onEnd(failure);
            transaction.forget();
            RuntimeException reason = transaction.takeFailure();
            if (reason != null) {
                throw reason;
            }
        } else if (execution.isNested() && execution instanceof DefaultTransactionStatus) {
            ThreadTransaction enclosing = ThreadTransaction.open();
            if (enclosing != null && enclosing.tracker == this) {
                enclosing.rollbackWatch.onNestedEnd(failure != null);
            }
        }
    }

    private @Nullable ThreadTransaction find(TransactionExecution execution) {
        ThreadTransaction transaction = ThreadTransaction.of(execution);
        return transaction != null && transaction.tracker == this ? transaction : null;
    }
}
