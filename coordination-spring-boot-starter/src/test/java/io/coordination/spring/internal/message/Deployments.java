package io.coordination.spring.internal.message;

import static io.coordination.spring.TestEnvironment.overriding;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.PublishOptions;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.journal.DurableOperations;
import io.coordination.journal.StuckOperation;
import io.coordination.spring.autoconfigure.EnableStarter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Starts versions of one application on one database, without links. They are closed after each test. */
public final class Deployments implements AfterEachCallback {

    @Configuration(proxyBeanMethods = false)
    @EnableStarter(with = {"Transaction", "Jackson"})
    static class App {}

    /** What the listeners and rollbacks of all versions have received. */
    public record Calls(List<Object> all) {

        public void add(Object... values) {
            all.add(values.length == 1 ? values[0] : Arrays.asList(values));
        }
    }

    /** A running instance. */
    public record Instance(ConfigurableApplicationContext context) {

        public <T> T bean(Class<T> type) {
            return context.getBean(type);
        }

        public void publish(String topic, Object payload) {
            publish(topic, payload, PublishOptions.defaults());
        }

        public void publish(String topic, Object payload, PublishOptions options) {
            bean(CrossInstanceSynchronizer.class).publish(topic, payload, options);
        }

        TransactionTemplate transaction() {
            return new TransactionTemplate(bean(PlatformTransactionManager.class));
        }

        public List<StuckOperation> stuck() {
            return bean(DurableOperations.class).stuck(1_000);
        }

        /** Tries the rollbacks that an earlier version has left stuck. */
        public void retryStuck() {
            stuck().forEach(operation -> bean(DurableOperations.class).retry(operation.id()));
        }

        List<StoredDeadLetter> deadLetters() {
            return bean(DurableListeners.class).deadLetters(null, 1_000);
        }

        public void stop() {
            context.close();
        }
    }

    public final List<Object> calls = new CopyOnWriteArrayList<>();
    public final JdbcTemplate jdbc;

    private final DataSource dataSource;
    private final List<Instance> instances = new ArrayList<>();

    public Deployments() {
        this(newH2());
    }

    public Deployments(DataSource dataSource) {
        this.dataSource = dataSource;
        this.jdbc = new JdbcTemplate(dataSource);
    }

    public static DataSource newH2() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    public Instance start(List<Class<?>> beans, String... properties) {
        return start(context -> beans.forEach(context::registerBean), properties);
    }

    public Instance start(Consumer<GenericApplicationContext> beans, String... properties) {
        Instance instance = new Instance(new SpringApplicationBuilder(App.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .logStartupInfo(false)
                .properties(
                        "spring.application.name=shop",
                        "coordination.node-id=shop",
                        "coordination.store=local",
                        "coordination.jdbc.initialize-schema=always",
                        "coordination.operations.rollback-attempts=1",
                        "coordination.operations.durable.retry-backoff=15m",
                        "coordination.operations.durable.lease=1s")
                .environment(overriding(properties))
                .initializers((GenericApplicationContext context) -> {
                    context.getBeanFactory().registerSingleton("dataSource", dataSource);
                    context.registerBean(JdbcTemplate.class, () -> jdbc);
                    context.registerBean(
                            PlatformTransactionManager.class, () -> new JdbcTransactionManager(dataSource));
                    context.registerBean(Calls.class, () -> new Calls(calls));
                    beans.accept(context);
                })
                .run());
        instances.add(instance);
        return instance;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        close();
    }

    public void close() {
        instances.forEach(Instance::stop);
    }
}
