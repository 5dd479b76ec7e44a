package io.coordination.spring.job;

import static io.coordination.spring.TestEnvironment.overriding;

import io.coordination.jdbc.JobDatabases;
import io.coordination.spring.autoconfigure.AnnotatedMethodsAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationAutoConfiguration;
import io.coordination.spring.autoconfigure.JdbcLocksAutoConfiguration;
import io.coordination.spring.autoconfigure.JobsAutoConfiguration;
import io.coordination.spring.autoconfigure.RedisLocksAutoConfiguration;
import io.coordination.support.server.RealRedis;
import io.coordination.test.network.Wire;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * Instances of one application with jobs. They use only the auto-configuration that jobs need, so that they start
 * quickly.
 */
final class JobInstances implements AutoCloseable {

    /** Records the job calls of all instances. */
    final RecordedRuns runs = new RecordedRuns();

    private final String application = "shop-" + UUID.randomUUID();
    private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();
    private final List<Wire> proxies = new ArrayList<>();

    /**
     * Starts an instance with the store LOCAL, H2, POSTGRESQL, MARIADB, MYSQL or REDIS. Its node id is the next letter
     * of the alphabet.
     */
    JobInstance start(String store, List<Class<?>> beans, String... properties) {
        String nodeId = String.valueOf((char) ('a' + contexts.size()));
        SpringApplicationBuilder builder = new SpringApplicationBuilder(beans.toArray(Class<?>[]::new))
                .sources(Scheduling.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .logStartupInfo(false)
                .properties(
                        "spring.application.name=" + application,
                        "coordination.node-id=" + nodeId,
                        "coordination.jdbc.initialize-schema=always",
                        "spring.task.scheduling.pool.size=4")
                .initializers(context -> context.getBeanFactory().registerSingleton("runs", runs));
        switch (store) {
            case "LOCAL" -> builder.properties("coordination.store=local");
            case "REDIS" ->
                builder.sources(Redis.class)
                        .properties(
                                "coordination.store=redis",
                                "redis.port=" + RealRedis.connections().getPort());
            default ->
                builder.sources(Database.class)
                        .properties("coordination.store=jdbc", "spring.datasource.url=" + JobDatabases.url(store));
        }
        ConfigurableApplicationContext context =
                builder.environment(overriding(properties)).run();
        contexts.add(context);
        return new JobInstance(nodeId, context);
    }

    /**
     * Returns a TCP proxy to a server on this machine, which a test can disconnect. The proxy is closed after the
     * instances.
     */
    Wire createProxy(int port) {
        Wire proxy = new Wire(0, port);
        proxies.add(proxy);
        return proxy;
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(assertion);
    }

    @Override
    public void close() {
        runs.releaseAll();
        proxies.forEach(Wire::heal);
        contexts.forEach(ConfigurableApplicationContext::close);
        proxies.forEach(Wire::close);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    @Import(Recorder.class)
    @ImportAutoConfiguration({
        AopAutoConfiguration.class,
        TaskSchedulingAutoConfiguration.class,
        CoordinationAutoConfiguration.class,
        AnnotatedMethodsAutoConfiguration.class,
        JobsAutoConfiguration.class
    })
    static class Scheduling {

        @Bean
        ThreadPoolTaskSchedulerCustomizer schedulerCustomizer(Environment environment, RecordedRuns runs) {
            Duration skew = environment.getProperty("clock.skew", Duration.class, Duration.ZERO);
            String date = environment.getProperty("clock.date");
            Duration offset = date == null ? skew : Duration.between(Instant.now(), Instant.parse(date));
            return scheduler -> {
                scheduler.setClock(Clock.offset(Clock.systemUTC(), offset));
                scheduler.setErrorHandler(runs.errors::add);
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({DataSourceAutoConfiguration.class, JdbcLocksAutoConfiguration.class})
    static class Database {}

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(RedisLocksAutoConfiguration.class)
    static class Redis {

        @Bean
        LettuceConnectionFactory redis(@Value("${redis.port}") int port) {
            return new LettuceConnectionFactory("localhost", port);
        }
    }

    /** Enables all auto-configuration for an instance, as in a real application. */
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class FullAutoConfiguration {}
}
