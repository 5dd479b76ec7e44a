package io.coordination.spring.internal.transaction;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.DistributedLockManager;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Role;
import org.springframework.transaction.ConfigurableTransactionManager;

/**
 * Gives each transaction manager its {@link TransactionTracker}. No transaction then commits under a lost lease, or in a
 * durable operation that another instance has taken over. Beans are collected as they are created, because a lookup
 * could request one that the calling thread is still creating.
 */
@ConditionalOnClass(name = "org.springframework.transaction.ConfigurableTransactionManager")
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
public final class TransactionManagers
        implements BeanPostProcessor, SmartInitializingSingleton, TransactionTracker.Participant {

    private final List<ConfigurableTransactionManager> managers = new CopyOnWriteArrayList<>();
    private final List<TransactionTracker.Participant> participants = new CopyOnWriteArrayList<>();
    private final List<Runnable> commitChecks = new CopyOnWriteArrayList<>();

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        switch (bean) {
            case ConfigurableTransactionManager manager -> {
                TransactionTracker.attachTo(manager).add(this);
                managers.add(manager);
            }
            case TransactionTracker.Participant participant -> participants.add(participant);
            case DistributedLockManager locks -> commitChecks.add(locks::ensureHeld);
            case DurableOperations operations -> commitChecks.add(operations::ensureNotAborted);
            default -> {}
        }
        return bean;
    }

    /** Moves the trackers behind the listeners that other beans have added in the meantime. */
    @Override
    public void afterSingletonsInstantiated() {
        managers.forEach(manager -> TransactionTracker.attachTo(manager).add(this));
    }

    @Override
    public void afterBegin(ThreadTransaction transaction) {
        participants.forEach(participant -> participant.afterBegin(transaction));
    }

    @Override
    public void beforeCommit() {
        commitChecks.forEach(Runnable::run);
    }
}
