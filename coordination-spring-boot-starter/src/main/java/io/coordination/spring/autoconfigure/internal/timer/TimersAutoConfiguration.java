package io.coordination.spring.autoconfigure.internal.timer;

import io.coordination.durable.DurableTopics;
import io.coordination.jdbc.JdbcDurableStore;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableInitializer;
import io.coordination.spring.internal.lifecycle.CoordinationLifecycle;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.message.MessageSubscribers;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.timer.TimerSetup;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.timer.Timers;
import io.coordination.timer.internal.DurableTimers;
import io.coordination.timer.internal.TimerService;
import io.coordination.timer.internal.TimerStore;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Auto-configuration for timers and for the timeouts of shared states. */
@AutoConfiguration(
        afterName = {
            "io.coordination.spring.autoconfigure.CoordinationMessagesAutoConfiguration",
            "io.coordination.spring.autoconfigure.DurableTopicsAutoConfiguration"
        })
@ConditionalOnBean(MessageSubscribers.class)
public final class TimersAutoConfiguration {

    private static final String TIMERS_BEAN = "coordinationTimers";
    private static final long STOP_TIMEOUT_SECONDS = 1;

    @Bean
    TimerSetup coordinationTimerSetup(BeanFactory beans) {
        return new TimerSetup(beans);
    }

    @Bean(TIMERS_BEAN)
    @ConditionalOnMissingBean
    Timers coordinationTimers(TimerSetup setup, LocalInstance instance) {
        return new DurableTimers(setup::service, instance.time());
    }

    /** An application that looks the bean up later gets the same errors from its first call. */
    @Bean
    SmartInitializingSingleton coordinationTimersCheck(ConfigurableListableBeanFactory beans) {
        return () -> {
            for (StateDefinition<?, ?> definition :
                    beans.getBeansOfType(StateDefinition.class, false, false).values()) {
                if (definition.hasTimeouts()) {
                    beans.getBeanProvider(SharedStates.class)
                            .getIfUnique(() -> {
                                throw new IllegalStateException(
                                        "The timeouts of \"" + definition.name()
                                                + "\" need shared states in a database. Add spring-boot-starter-jdbc and a DataSource.");
                            })
                            .registerTimeouts(definition);
                }
            }
            if (beans.getDependentBeans(TIMERS_BEAN).length > 0
                    && beans.getBean(TIMERS_BEAN) instanceof DurableTimers) {
                beans.getBean(TimerSetup.class).requireAtStartup(() -> {});
            }
        };
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean(name = {"coordinationDurableStore", "coordinationMessageSubscribers"})
    static class InDatabase {

        @Bean
        TimerService coordinationTimerService(
                JdbcDurableStore store, DurableTopics topics, DataSources databases, LocalInstance instance) {

            TimerStore timers = store.timers(() -> {
                // Not on the pool, whose connections the first callers may all hold
                try (TableInitializer initializer = new TableInitializer(store.connections(), () -> {}, List.of())) {
                    if (databases.mayCreateTables(store.connections().dataSource())) {
                        initializer.create(databases.tables(Feature.TIMER));
                    }
                }
            });
            return new TimerService(timers, topics.forTimers(), instance.id(), instance.time(), instance.scheduler());
        }

        @Bean
        CoordinationLifecycle coordinationTimersLifecycle(
                ObjectProvider<TimerService> service, StartGate links, ApplicationContext context) {
            Supplier<CompletionStage<?>> stop = () -> service.getObject()
                    .stop()
                    .thenApply(done -> true)
                    .completeOnTimeout(false, STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return new CoordinationLifecycle(Phases.TIMERS, context)
                    .behind(links)
                    .onEveryStart(() -> service.getObject().start())
                    .onPause(stop)
                    .onClose(stop);
        }
    }
}
