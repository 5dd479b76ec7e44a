package io.coordination.spring.autoconfigure.internal.timer;

import io.coordination.durable.DurableTopics;
import io.coordination.jdbc.JdbcDurableStore;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableInitializer;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.message.MessageRuntime;
import io.coordination.spring.internal.store.DataSources;
import io.coordination.spring.internal.timer.TimerRuntime;
import io.coordination.timer.Timers;
import io.coordination.timer.internal.DurableTimers;
import io.coordination.timer.internal.TimerService;
import io.coordination.timer.internal.TimerStore;
import java.util.List;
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

    @Bean
    TimerRuntime coordinationTimerRuntime(ConfigurableListableBeanFactory beans, LinkRuntime links) {
        return new TimerRuntime(beans, links.gate);
    }

    @Bean
    @ConditionalOnMissingBean
    Timers coordinationTimers(TimerRuntime runtime, LocalInstance instance) {
        return new DurableTimers(runtime::service, instance.time());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean(name = {"coordinationDurableStore", "coordinationMessageRuntime"})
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
    }
}
