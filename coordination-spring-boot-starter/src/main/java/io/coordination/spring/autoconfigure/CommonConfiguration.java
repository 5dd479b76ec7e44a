package io.coordination.spring.autoconfigure;

import io.coordination.ContextPropagator;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.channel.PeerChannel;
import io.coordination.election.InstanceCoordinator;
import io.coordination.journal.DurableOperations;
import io.coordination.runtime.Callbacks;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.spring.internal.context.PropagatingContext;
import io.coordination.spring.internal.context.WorkObservations;
import io.coordination.spring.internal.lifecycle.ApplicationEvents;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.ThreadCleanup;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.link.ExpectedUse;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.link.NodeIdClaim;
import io.coordination.spring.internal.operation.AbandonedOperations;
import io.coordination.spring.internal.operation.OperationRuntime;
import io.coordination.spring.internal.transaction.TransactionManagers;
import io.coordination.time.TimeSource;
import io.coordination.work.internal.WorkContext;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/** Beans shared by several auto-configurations. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(CoordinationProperties.class)
@Import(TransactionManagers.class)
final class CommonConfiguration {

    private static final String OBSERVATION_REGISTRY = "io.micrometer.observation.ObservationRegistry";

    @Bean
    @ConditionalOnMissingBean
    TimeSource coordinationTimeSource() {
        return new SystemTimeSource();
    }

    @Bean
    LocalInstance coordinationOwnProcess(
            CoordinationProperties properties,
            TimeSource time,
            Environment environment,
            ObjectProvider<NodeIdClaim> claims,
            LinkRuntime links) {
        return LocalInstance.create(properties, environment, time, claims::getIfAvailable, links.gate);
    }

    @Bean
    static UsedBeans coordinationUsedBeans(ConfigurableListableBeanFactory beans) {
        return UsedBeans.onDemand(beans);
    }

    @Bean
    static ThreadCleanup coordinationThreadCleanup() {
        return new ThreadCleanup();
    }

    @Bean
    Lifecycles coordinationLifecycles(ConfigurableApplicationContext context) {
        return new Lifecycles(context);
    }

    @Bean
    LinkRuntime coordinationLinkRuntime(
            CoordinationProperties properties, ConfigurableListableBeanFactory beans, Environment environment) {
        return new LinkRuntime(
                () -> new ExpectedUse(beans, environment).needsLinks(properties),
                UsedBeans.of(beans),
                beans.getBeanProvider(PeerChannel.class),
                List.of(
                        beans.getBeanProvider(CrossInstanceSynchronizer.class),
                        beans.getBeanProvider(InstanceCoordinator.class)));
    }

    @Bean
    OperationRuntime coordinationOperationRuntime(
            BeanFactory beans,
            ObjectProvider<DurableOperations> durable,
            ObjectProvider<AbandonedOperations> abandoned) {
        return new OperationRuntime(UsedBeans.of(beans), durable, abandoned);
    }

    @Bean
    ApplicationEvents coordinationApplicationEvents(ApplicationEventPublisher publisher, Environment environment) {
        return new ApplicationEvents(publisher, createCallbackExecutor(environment));
    }

    /** Returns a virtual thread executor if the application enables virtual threads. */
    static Optional<Executor> createVirtualThreadExecutor(String prefix, Environment environment) {
        return environment.getProperty("spring.threads.virtual.enabled", boolean.class, false)
                ? Optional.of(Workers.virtual(prefix))
                : Optional.empty();
    }

    /** Returns an executor for application callbacks. */
    static Executor createCallbackExecutor(Environment environment) {
        return createVirtualThreadExecutor("coordination-", environment).orElseGet(Callbacks::defaultExecutor);
    }

    private static WorkContext propagating(ObjectProvider<ContextPropagator> propagators) {
        return new PropagatingContext(
                SingletonSupplier.of(() -> propagators.orderedStream().toList())::obtain);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = OBSERVATION_REGISTRY)
    static class Observed {

        @Bean
        WorkObservations coordinationWorkContext(
                ObjectProvider<ContextPropagator> propagators, ObjectProvider<ObservationRegistry> registry) {
            return new WorkObservations(
                    propagating(propagators), () -> registry.getIfUnique(() -> ObservationRegistry.NOOP));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingClass(OBSERVATION_REGISTRY)
    static class NotObserved {

        @Bean
        WorkContext coordinationWorkContext(ObjectProvider<ContextPropagator> propagators) {
            return propagating(propagators);
        }
    }
}
