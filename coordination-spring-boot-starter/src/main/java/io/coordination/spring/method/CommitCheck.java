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
 * Lets no transaction commit under a lost lease, or in a durable operation that was taken over: every transaction manager calls it just before it commits, and rolls back when it throws. So the check comes before the
 * commit although the advice lies around the transaction. Lock managers are noted when they are made: looking one up at a commit could ask for a bean that is being
 * created by the very thread that commits.
 */
final class CommitCheck implements BeanPostProcessor {

    private final List<DistributedLockManager> managers = new CopyOnWriteArrayList<>();
    private final List<DurableOperations> journals = new CopyOnWriteArrayList<>();

    /** Not a bean: Spring Boot would add it a second time, and an application may have one of its own. */
    private final TransactionExecutionListener listener = new TransactionExecutionListener() {
        @Override
        public void beforeCommit(TransactionExecution transaction) {
            managers.forEach(DistributedLockManager::ensureHeld);
            journals.forEach(DurableOperations::ensureNotAborted);
        }
    };

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean instanceof ConfigurableTransactionManager transactions) {
            transactions.addListener(listener);
        }
        if (bean instanceof DistributedLockManager locks) {
            managers.add(locks);
        }
        if (bean instanceof DurableOperations journal) {
            journals.add(journal);
        }
        return bean;
    }
}
