package io.coordination.spring.internal.fence;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;

/**
 * Tells {@link TransactionFences} when any transaction manager begins a transaction. Both are collected as they are
 * created, because a lookup could request a bean that the calling thread is still creating.
 */
public final class FencedManagers implements BeanPostProcessor, TransactionTracker.BeginListener {

    private volatile @Nullable TransactionFences fences;

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean instanceof ConfigurableTransactionManager manager) {
            TransactionTracker.attachTo(manager).add(this);
        } else if (bean instanceof TransactionFences created) {
            fences = created;
        }
        return bean;
    }

    @Override
    public void afterBegin(ThreadTransaction transaction) {
        TransactionFences known = fences;
        if (known != null) {
            known.afterBegin(transaction);
        }
    }
}
