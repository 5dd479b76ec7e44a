package io.coordination.spring.autoconfigure.internal.timer;

import io.coordination.durable.DurableTopics;
import io.coordination.jdbc.JdbcDurableStore;
import io.coordination.jdbc.internal.connection.Connections;
import io.coordination.jdbc.internal.connection.Priority;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableInitializer;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.message.MessageRuntime;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.store.TableInitializerBean;
import io.coordination.spring.internal.timer.TimerRuntime;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.timer.Timers;
import io.coordination.timer.internal.DurableTimers;
import io.coordination.timer.internal.TimerService;
import io.coordination.timer.internal.TimerStore;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Auto-configuration for timers and for the timeouts of shared states. */
@AutoConfiguration(
        afterName = {
            "io.coordination.spring.autoconfigure.CoordinationMessagesAutoConfiguration",
            "io.coordination.spring.autoconfigure.DurableTopicsAutoConfiguration"
        })
@ConditionalOnBean(MessageRuntime.class)
public final class TimersAutoConfiguration {

    private static final String TIMERS_BEAN = "coordinationTimers";

    @Bean(TIMERS_BEAN)
    @ConditionalOnMissingBean
    Timers coordinationTimers(ObjectProvider<TimerRuntime> runtime, LocalInstance instance) {
        return new DurableTimers(() -> TimerRuntime.require(runtime).service(), instance.time());
    }

    /** An application that looks up its timers later gets the same errors from its first call. */
    @Bean
    FeatureRuntime coordinationTimerChecks(
            ConfigurableListableBeanFactory beans, ObjectProvider<TimerRuntime> runtime) {
        return lifecycles -> {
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
                TimerRuntime.require(runtime).requireAtStartup(() -> {});
            }
        };
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean(name = {"coordinationDurableStore", "coordinationMessageRuntime"})
    static class InDatabase {

        @Bean
        TimerRuntime coordinationTimerRuntime(
                ObjectProvider<TimerService> timers,
                ObjectProvider<JdbcDurableStore> store,
                DataSources databases,
                @Qualifier("coordinationDurableTablesInitializer") ObjectProvider<TableInitializerBean> topicTables,
                MessageRuntime messages,
                LinkRuntime links) {
            return new TimerRuntime(timers, store, databases, topicTables, messages, links.gate);
        }

        @Bean
        TimerService coordinationTimerService(
                JdbcDurableStore store, DurableTopics topics, DataSources databases, LocalInstance instance) {

            TimerStore timers = store.timers(() -> {
                // Not on the pool, whose connections the first callers may all hold
                Connections connections = store.connections().share(Priority.CALLER, databases.jdbc.outboxTable());
                try (TableInitializer initializer = new TableInitializer(connections, () -> {}, List.of())) {
                    if (databases.mayCreateTables(store.connections().dataSource())) {
                        initializer.create(databases.tables(Feature.TIMER));
                    }
                }
            });
            return new TimerService(timers, topics.forTimers(), instance.id(), instance.time(), instance.scheduler());
        }
    }
}
