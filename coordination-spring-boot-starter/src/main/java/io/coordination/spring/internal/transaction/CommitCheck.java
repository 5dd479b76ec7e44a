package io.coordination.spring.internal.transaction;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.DistributedLockManager;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Prevents a transaction from committing under a lost lease, or in a durable operation that another instance has taken
 * over. Every transaction manager runs this check just before it commits, and rolls back if the check throws an
 * exception. The check thus precedes the commit even though the advice wraps the transaction. Lock managers are
 * collected as they are created, because a lookup at commit time could request a bean that the committing thread is
 * still creating.
 *
 * <p>Also gives each transaction manager its {@link TransactionTracker}.
 */
public final class CommitCheck implements BeanPostProcessor, SmartInitializingSingleton {

    private final List<ConfigurableTransactionManager> transactionManagers = new CopyOnWriteArrayList<>();

    private final List<DistributedLockManager> lockManagers = new CopyOnWriteArrayList<>();
    private final List<DurableOperations> journals = new CopyOnWriteArrayList<>();

    /**
     * The listener is not a bean, because Spring Boot would register it a second time, and the application may define
     * its own listener.
     */
    private final TransactionExecutionListener listener = new TransactionExecutionListener() {
        @Override
        public void beforeCommit(TransactionExecution transaction) {
            check();
            ThreadTransaction committing =
                    transaction instanceof DefaultTransactionStatus status && status.isNewSynchronization()
                            ? ThreadTransaction.open()
                            : null;
            if (committing != null && committing.flushesInCommit()) {
                // The flush may wait for row locks
                committing.beforeCommit(CommitCheck.this::check);
            }
        }
    };

    private void check() {
        lockManagers.forEach(DistributedLockManager::ensureHeld);
        journals.forEach(DurableOperations::ensureNotAborted);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean instanceof ConfigurableTransactionManager transactionManager) {
            transactionManager.addListener(listener);
            TransactionTracker.attachTo(transactionManager);
            transactionManagers.add(transactionManager);
        }
        if (bean instanceof DistributedLockManager locks) {
            lockManagers.add(locks);
        }
        if (bean instanceof DurableOperations journal) {
            journals.add(journal);
        }
        return bean;
    }

    /** Moves the trackers behind the listeners that other beans have added in the meantime. */
    @Override
    public void afterSingletonsInstantiated() {
        transactionManagers.forEach(TransactionTracker::attachTo);
    }
}
