package io.coordination.spring.internal.operation;

import io.coordination.spring.autoconfigure.AnnotatedMethodsAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationOperationsAutoConfiguration;
import io.coordination.spring.autoconfigure.DurableOperationsAutoConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

/** Applications with durable operations that share one H2 database. */
final class DurableApplications implements AutoCloseable {

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final List<ConfigurableApplicationContext> startedContexts = new ArrayList<>();

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        AopAutoConfiguration.class,
        LifecycleAutoConfiguration.class,
        DataSourceAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class,
        TransactionAutoConfiguration.class,
        JdbcTemplateAutoConfiguration.class,
        CoordinationAutoConfiguration.class,
        CoordinationOperationsAutoConfiguration.class,
        AnnotatedMethodsAutoConfiguration.class,
        DurableOperationsAutoConfiguration.class
    })
    static class App {}

    ConfigurableApplicationContext start(List<Class<?>> beans, String... properties) {
        ConfigurableApplicationContext application = new SpringApplicationBuilder(App.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .initializers((GenericApplicationContext context) -> beans.forEach(context::registerBean))
                .properties(
                        "spring.datasource.url=" + url,
                        "coordination.store=local",
                        "spring.lifecycle.timeout-per-shutdown-phase=200ms",
                        "coordination.operations.cancel-grace=0s",
                        "coordination.operations.shutdown.timeout=1ms")
                .properties(properties)
                .run();
        startedContexts.add(application);
        return application;
    }

    @Override
    public void close() {
        startedContexts.forEach(ConfigurableApplicationContext::close);
    }
}
