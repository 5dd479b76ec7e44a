package io.coordination.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.autoconfigure.CoordinationPeersAutoConfiguration;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.messaging.MessageChannel;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * Spring Boot auto-configures executors if the application has none. The starter's executors must not disable that
 * auto-configuration.
 */
class ApplicationExecutorsTests {

    @Test
    void peersDoNotChangeApplicationExecutors() throws Exception {
        try (Cluster cluster = new Cluster(SchedulingApplication.class, WebApplicationType.SERVLET);
                ConfigurableApplicationContext withoutPeers = new SpringApplicationBuilder(SchedulingApplication.class)
                        .web(WebApplicationType.SERVLET)
                        .run("--server.port=0", "--coordination.store=local")) {
            cluster.assertLocksAreExclusive();

            for (Class<?> type : new Class<?>[] {
                Executor.class, TaskScheduler.class, ScheduledExecutorService.class, MessageChannel.class
            }) {
                assertThat(beanNamesOfType(cluster.app, type))
                        .as(type.getName())
                        .isEqualTo(beanNamesOfType(withoutPeers, type));
            }
            assertThat(beanNamesOfType(cluster.app, Executor.class)).contains("applicationTaskExecutor");
        }
    }

    @Test
    void customExecutorRemainsTheOnlyOne() throws Exception {
        try (Cluster cluster = new Cluster(CustomExecutorApplication.class, WebApplicationType.SERVLET)) {
            cluster.assertLocksAreExclusive();

            assertThat(beanNamesOfType(cluster.app, Executor.class)).containsExactly("customExecutor");
        }
    }

    @Test
    void peersAreNotConfiguredWithoutMembers() {
        try (ConfigurableApplicationContext withoutPeers = new SpringApplicationBuilder(SchedulingApplication.class)
                .web(WebApplicationType.NONE)
                .run("--coordination.store=local")) {
            assertThat(withoutPeers.getBeansOfType(CoordinationPeersAutoConfiguration.class))
                    .isEqualTo(Map.of());
        }
    }

    private static TreeSet<String> beanNamesOfType(ApplicationContext context, Class<?> type) {
        return new TreeSet<>(context.getBeansOfType(type).keySet());
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    static class SchedulingApplication {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class CustomExecutorApplication {

        @Bean
        Executor customExecutor() {
            return new SimpleAsyncTaskExecutor("custom-");
        }
    }
}
