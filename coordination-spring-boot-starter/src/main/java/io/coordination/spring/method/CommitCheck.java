package io.coordination.spring.method;

import io.coordination.journal.DurableOperations;
import io.coordination.lock.DistributedLockManager;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Prevents a transaction from committing under a lost lease, or in a durable operation that another instance has taken
 * over. Every transaction manager runs this check just before it commits, and rolls back if the check throws an
 * exception. The check thus precedes the commit even though the advice wraps the transaction. Lock managers are
 * collected as they are created, because a lookup at commit time could request a bean that the committing thread is
 * still creating.
 */
final class CommitCheck implements BeanPostProcessor {

    private final List<DistributedLockManager> lockManagers = new CopyOnWriteArrayList<>();
    private final List<DurableOperations> journals = new CopyOnWriteArrayList<>();

    /**
     * The listener is not a bean, because Spring Boot would register it a second time, and the application may define
     * its own listener.
     */
    private final TransactionExecutionListener listener = new TransactionExecutionListener() {
        @Override
        public void beforeCommit(TransactionExecution transaction) {
            lockManagers.forEach(DistributedLockManager::ensureHeld);
            journals.forEach(DurableOperations::ensureNotAborted);
        }
    };

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean instanceof ConfigurableTransactionManager transactionManager) {
            transactionManager.addListener(listener);
        }
        if (bean instanceof DistributedLockManager locks) {
            lockManagers.add(locks);
        }
        if (bean instanceof DurableOperations journal) {
            journals.add(journal);
        }
        return bean;
    }
}
