package io.coordination.spring.autoconfigure;

import io.coordination.runtime.Callbacks;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.spring.internal.lifecycle.ApplicationEvents;
import io.coordination.spring.internal.lifecycle.LazyStarterBeans;
import io.coordination.spring.internal.lifecycle.ShutdownAwaiter;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.link.LinkUsers;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.link.NodeIdClaim;
import io.coordination.spring.internal.properties.ConditionalOnSetting;
import io.coordination.spring.internal.transaction.TransactionManagers;
import io.coordination.time.TimeSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Beans shared by several auto-configurations. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(CoordinationProperties.class)
@Import({WorkConfiguration.class, TransactionManagers.class})
final class CommonConfiguration {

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
            StartGate links) {
        return LocalInstance.create(properties, environment, time, claims::getIfAvailable, links);
    }

    @Bean
    @ConditionalOnSetting(name = "coordination.on-demand")
    static LazyStarterBeans coordinationLazyBeans() {
        return new LazyStarterBeans();
    }

    @Bean
    @ConditionalOnSetting(name = "coordination.on-demand")
    static UsedBeans coordinationUsedBeans(ConfigurableListableBeanFactory beans) {
        return UsedBeans.onDemand(beans);
    }

    @Bean
    StartGate coordinationLinkGate(CoordinationProperties properties, ListableBeanFactory beans) {
        StartGate gate = new StartGate();
        if (!properties.onDemand() || LinkUsers.exist(properties, beans)) {
            gate.open();
        }
        return gate;
    }

    @Bean
    ApplicationEvents coordinationApplicationEvents(ApplicationEventPublisher publisher, Environment environment) {
        return new ApplicationEvents(publisher, createCallbackExecutor(environment));
    }

    @Bean
    ShutdownAwaiter coordinationShutdownWaits() {
        return new ShutdownAwaiter();
    }

    /** Returns a virtual thread executor if the application enables virtual threads and the JDK supports them. */
    static Optional<Executor> createVirtualThreadExecutor(String prefix, Environment environment) {
        return environment.getProperty("spring.threads.virtual.enabled", boolean.class, false)
                        && Runtime.version().feature() >= 21
                ? Optional.of(Workers.virtual(prefix))
                : Optional.empty();
    }

    /** Returns an executor for application callbacks. */
    static Executor createCallbackExecutor(Environment environment) {
        return createVirtualThreadExecutor("coordination-", environment).orElseGet(Callbacks::defaultExecutor);
    }
}
