package io.coordination.jdbc;

import io.coordination.support.server.RealRedis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Starts instances of one application on a real store: H2, POSTGRESQL, MARIADB, MYSQL or REDIS. The instances are
 * closed after each test.
 */
public final class StoreBackedInstances implements AfterEachCallback {
    public final String application = "shop-" + UUID.randomUUID();
    public final List<ConfigurableApplicationContext> running = new ArrayList<>();

    public ConfigurableApplicationContext start(String store, List<Class<?>> sources, String... arguments) {
        boolean isRedis = store.equals("REDIS");
        ConfigurableApplicationContext instance = new SpringApplicationBuilder(sources.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .properties(
                        "coordination.store=" + (isRedis ? "redis" : "jdbc"),
                        "spring.application.name=" + application,
                        "coordination.jdbc.initialize-schema=always",
                        "coordination.jdbc.lock-table=locks_of_copies",
                        "coordination.jdbc.state-table=states_of_copies",
                        "coordination.election.groups.jobs.priority=0",
                        "management.endpoints.web.exposure.include=coordination",
                        "spring.lifecycle.timeout-per-shutdown-phase=2s")
                .initializers((GenericApplicationContext context) -> {
                    if (isRedis) {
                        context.registerBean(
                                LettuceConnectionFactory.class,
                                () -> new LettuceConnectionFactory(
                                        "localhost", RealRedis.connections().getPort()));
                    } else {
                        context.getBeanFactory()
                                .registerSingleton(
                                        "dataSource",
                                        new DelegatingDataSource(
                                                RealDatabase.valueOf(store).dataSource()));
                    }
                })
                .run(arguments);
        running.add(instance);
        return instance;
    }

    public static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(assertion);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        running.forEach(ConfigurableApplicationContext::close);
    }
}
