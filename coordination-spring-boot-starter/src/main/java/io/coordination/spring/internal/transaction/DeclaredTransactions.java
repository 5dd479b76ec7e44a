package io.coordination.spring.internal.transaction;

import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/** Finds the transaction of a method as Spring's own advice would. */
public record DeclaredTransactions(ListableBeanFactory beans) {

    /** Returns null if the method is not transactional. */
    public @Nullable TransactionAttribute find(Method method, Class<?> targetClass) {
        return beans.getBeanProvider(TransactionAttributeSource.class).stream()
                .map(source -> source.getTransactionAttribute(method, targetClass))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Whether the method does not run in the transaction of its caller. */
    public static boolean suspendsCallers(TransactionAttribute attribute) {
        return attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW
                || attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
    }

    /** @throws org.springframework.beans.factory.NoSuchBeanDefinitionException if there is no such manager */
    public @Nullable TransactionManager findManager(TransactionAttribute attribute, Class<?> targetClass) {
        var resolver = new TransactionAspectSupport() {
            @Nullable
            TransactionManager resolve() {
                return determineTransactionManager(attribute, targetClass);
            }
        };
        resolver.setBeanFactory(beans);
        beans.getBeanProvider(TransactionInterceptor.class)
                .ifUnique(advice -> resolver.setTransactionManager(advice.getTransactionManager()));
        return resolver.resolve();
    }
}
