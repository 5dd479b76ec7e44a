package io.coordination.spring.method;

import io.coordination.Internal;
import io.coordination.election.InstanceCoordinator;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.spring.internal.advice.AnnotatedBeans;
import io.coordination.spring.internal.advice.AnnotatedMethodAdvisor;
import io.coordination.spring.internal.advice.AnnotatedMethods;
import io.coordination.spring.internal.advice.AnnotationValidator;
import io.coordination.spring.internal.advice.ValidationOrderPostProcessor;
import io.coordination.spring.internal.fence.MethodFencing;
import io.coordination.spring.internal.fence.UnavailableFencing;
import io.coordination.spring.internal.lock.R2dbcCommitCheck;
import io.coordination.spring.internal.lock.RunningTransaction;
import io.coordination.spring.internal.lock.ThreadBoundTransaction;
import io.coordination.spring.internal.message.ListenerMethods;
import io.coordination.spring.internal.operation.DurableMethods;
import io.coordination.spring.internal.transaction.TransactionManagers;
import io.coordination.spring.job.ScheduledCalls;
import io.r2dbc.spi.ConnectionFactory;
import org.springframework.aop.config.AopConfigUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.annotation.Role;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;

/**
 * The infrastructure beans for {@code @WithLock}, {@code @AtomicOperation}, {@code @LeaderOnly} and
 * {@code @CausalListener}. Without AspectJ on the classpath, Spring silently ignores advisors that do not have the
 * infrastructure role.
 *
 * @hidden
 */
@Internal
@Configuration(proxyBeanMethods = false)
@Import({AnnotatedMethodsConfiguration.AutoProxyRegistrar.class, TransactionManagers.class})
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
public final class AnnotatedMethodsConfiguration {

    /** Makes Spring create proxies even if {@code spring.aop.auto} is false. */
    static final class AutoProxyRegistrar implements ImportBeanDefinitionRegistrar {

        @Override
        public void registerBeanDefinitions(
                AnnotationMetadata importingClassMetadata, BeanDefinitionRegistry registry) {
            AopConfigUtils.registerAutoProxyCreatorIfNecessary(registry);
        }
    }

    // Spring creates advisors before all other beans, so they take providers and look up other beans lazily.

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static AnnotatedMethodAdvisor coordinationAnnotatedMethodAdvisor(ObjectProvider<AnnotatedMethods> methods) {
        return new AnnotatedMethodAdvisor(SingletonSupplier.of(methods::getObject));
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static AnnotatedMethods coordinationAnnotatedMethods(
            ConfigurableListableBeanFactory beans,
            ConfiguredLocks configuredLocks,
            ScheduledCalls scheduledCalls,
            ObjectProvider<DurableOperations> journal,
            ObjectProvider<DistributedLockManager> locks,
            ObjectProvider<AtomicOperationExecutor> operations,
            ObjectProvider<InstanceCoordinator> coordinators,
            ObjectProvider<MethodFencing> fencing) {
        boolean hasTransactions = ClassUtils.isPresent(
                "org.springframework.transaction.TransactionExecution", beans.getBeanClassLoader());
        return new AnnotatedMethods(
                beans,
                configuredLocks,
                hasTransactions ? new ThreadBoundTransaction() : RunningTransaction.NONE,
                new DurableMethods(journal::getIfUnique),
                scheduledCalls,
                SingletonSupplier.of(locks::getObject),
                SingletonSupplier.of(operations::getObject),
                SingletonSupplier.of(coordinators::getObject),
                () -> fencing.getIfAvailable(UnavailableFencing::new));
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ScheduledCalls coordinationScheduledCalls() {
        return new ScheduledCalls();
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static AnnotatedBeans coordinationAnnotatedBeans(
            ConfigurableListableBeanFactory beans,
            ObjectProvider<AnnotatedMethods> methods,
            ObjectProvider<ConfiguredLocks> configuredLocks) {
        return new AnnotatedBeans(
                beans,
                () -> new AnnotationValidator(
                        beans, methods.getObject(), configuredLocks.getObject(), new ListenerMethods(beans)));
    }

    @Bean
    @ConditionalOnClass(name = "jakarta.validation.executable.ExecutableValidator")
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ValidationOrderPostProcessor coordinationValidationFirst() {
        return new ValidationOrderPostProcessor();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({R2dbcTransactionManager.class, ConnectionFactory.class, Mono.class})
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static class R2dbcTransactions {

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static R2dbcCommitCheck coordinationR2dbcCommitCheck() {
            return new R2dbcCommitCheck();
        }
    }
}
