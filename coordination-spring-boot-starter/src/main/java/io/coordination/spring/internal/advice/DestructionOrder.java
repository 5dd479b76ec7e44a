package io.coordination.spring.internal.advice;

import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Makes Spring destroy lock managers and operation executors after the beans that use them. Spring does not know that
 * beans with annotated methods depend on them, or that other executors wait for tasks that call such methods.
 */
final class DestructionOrder {

    private DestructionOrder() {}

    static void register(ConfigurableListableBeanFactory beans, List<String> annotatedBeans) {
        List<String> dependents = new ArrayList<>(List.of(beans.getBeanNamesForType(Executor.class, false, false)));
        dependents.addAll(annotatedBeans);
        for (Class<?> type : List.of(DistributedLockManager.class, AtomicOperationExecutor.class)) {
            for (String dependency : beans.getBeanNamesForType(type, false, false)) {
                dependents.forEach(dependent -> beans.registerDependentBean(dependency, dependent));
            }
        }
    }
}
