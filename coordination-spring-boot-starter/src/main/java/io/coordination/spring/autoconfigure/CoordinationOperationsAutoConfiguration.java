package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.SpringTransactions;
import io.coordination.jdbc.internal.connection.PoolState;
import io.coordination.jdbc.internal.transaction.PoolWaits;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationObserver;
import io.coordination.operation.OperationSurroundings;
import io.coordination.spring.actuate.OperationHistory;
import io.coordination.spring.actuate.OperationTotals;
import io.coordination.spring.actuate.OperationsView;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.metrics.ObservedOperations;
import io.coordination.spring.metrics.OperationObservationConvention;
import io.coordination.spring.metrics.TurnTimes;
import io.coordination.spring.surroundings.LayeredSurroundings;
import io.coordination.spring.surroundings.LogKeys;
import io.coordination.spring.surroundings.PropagatedContext;
import io.coordination.time.TimeSource;
import io.coordination.work.internal.WorkContext;
import io.micrometer.context.ContextSnapshotFactory;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/** Auto-configuration for the operation executor and the context in which it runs operations. */
@AutoConfiguration(after = CoordinationAutoConfiguration.class)
public final class CoordinationOperationsAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    AtomicOperationExecutor coordinationOperationExecutor(
            CoordinationProperties properties,
            TimeSource time,
            ObjectProvider<DistributedLockManager> locks,
            ObjectProvider<OperationObserver> observers,
            ObjectProvider<OperationSurroundings> surroundings,
            WorkContext workContext,
            BeanFactory beans,
            Environment environment) {
        OperationExecutorBuilder builder = properties
                .operations()
                .builder()
                .timeSource(time)
                .workContext(workContext)
                .surroundings(
                        new LayeredSurroundings(surroundings.orderedStream().toList()));
        CommonConfiguration.createVirtualThreadExecutor("coordination-operations-", environment)
                .ifPresent(virtual -> builder.workers(virtual).callbacks(virtual));
        locks.ifUnique(builder::locks);
        UsedBeans used = UsedBeans.of(beans);
        builder.storedSuccesses(() -> {
            DurableOperations durable = used.find(DurableOperations.class);
            return durable == null ? null : durable.storedSuccesses();
        });
        observers.orderedStream().forEach(builder::observer);
        return builder.build();
    }

    @Bean
    @ConditionalOnMissingBean
    OperationTotals coordinationOperationTotals() {
        return new OperationTotals();
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnSingleCandidate(AtomicOperationExecutor.class)
    OperationsView coordinationOperationsView(
            AtomicOperationExecutor executor, OperationTotals totals, ObjectProvider<OperationHistory> history) {
        return new OperationsView(executor, totals, history.getIfAvailable());
    }

    /**
     * Runs innermost among the built-in {@link OperationSurroundings}, so that log lines from observation handlers are
     * not attributed to the operation.
     */
    @Bean
    @Order(200)
    @ConditionalOnMissingBean
    LogKeys coordinationOperationLogKeys() {
        return new LogKeys();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(TransactionSynchronizationManager.class)
    static class Transactions {

        @Bean
        @ConditionalOnMissingBean
        SpringTransactions coordinationTransactions() {
            return new SpringTransactions(PoolState::hasSpareConnection);
        }

        @Bean
        PoolWaits coordinationPoolWaits() {
            return new PoolWaits();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ObservationRegistry.class)
    static class Observed {

        /**
         * Looks up the registry on the first operation, because the registry's dependencies may depend on the executor.
         */
        @Bean
        @Order(100)
        @ConditionalOnMissingBean
        ObservedOperations coordinationObservedOperations(
                CoordinationProperties properties,
                ObjectProvider<ObservationRegistry> registry,
                ObjectProvider<OperationObservationConvention> convention,
                ObjectProvider<TurnTimes> times) {
            return new ObservedOperations(
                    OperationProperties.EXECUTOR_NAME,
                    properties.operations().options(),
                    SingletonSupplier.of(() -> registry.getIfUnique(() -> ObservationRegistry.NOOP)),
                    convention.getIfUnique(),
                    times.getIfUnique(() -> TurnTimes.NONE));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ContextSnapshotFactory.class)
    static class Propagated {

        /**
         * Runs outermost among the built-in {@link OperationSurroundings}, so that it restores the thread-locals last.
         */
        @Bean
        @Order(0)
        @ConditionalOnMissingBean
        PropagatedContext coordinationPropagatedContext(ObjectProvider<ContextSnapshotFactory> factory) {
            return new PropagatedContext(factory.getIfUnique(
                    () -> ContextSnapshotFactory.builder().clearMissing(true).build()));
        }
    }
}
