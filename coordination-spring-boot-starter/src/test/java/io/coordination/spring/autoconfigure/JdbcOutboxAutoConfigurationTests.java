package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageId;
import io.coordination.causal.PublishOptions;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("integration")
class JdbcOutboxAutoConfigurationTests {

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=local")
            .withPropertyValues("coordination.node-id=box-a", "coordination.messages.topics.sales.publish=durable")
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    CoordinationMessagesAutoConfiguration.class,
                    CoordinationMetricsAutoConfiguration.class,
                    CoordinationOperationsAutoConfiguration.class,
                    AnnotatedMethodsAutoConfiguration.class,
                    JdbcFencingAutoConfiguration.class,
                    JdbcInboxAutoConfiguration.class,
                    JdbcOutboxAutoConfiguration.class,
                    DurableTopicsAutoConfiguration.class));

    private final ApplicationContextRunner embeddedDatabaseRunner = contextRunner
            .withPropertyValues("spring.datasource.generate-unique-name=true")
            .withConfiguration(AutoConfigurations.of(
                    DataSourceAutoConfiguration.class,
                    DataSourceInitializationAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class,
                    TransactionAutoConfiguration.class));

    @Test
    void durableMessageJoinsApplicationTransaction() {
        embeddedDatabaseRunner
                .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
                .withBean(SalesListener.class)
                .withPropertyValues("coordination.jdbc.outbox-table=letters")
                .run(app -> {
                    CrossInstanceSynchronizer messages = app.getBean(CrossInstanceSynchronizer.class);
                    JdbcTemplate jdbc = app.getBean(JdbcTemplate.class);
                    TransactionTemplate transaction = app.getBean(TransactionTemplate.class);
                    PublishOptions untilHandled = PublishOptions.defaults().withGuarantee(Guarantee.HANDLED);

                    transaction.executeWithoutResult(status -> {
                        messages.publish("sales", "undone");
                        status.setRollbackOnly();
                    });
                    CompletionStage<MessageId> published = Objects.requireNonNull(transaction.execute(status -> {
                        CompletionStage<MessageId> stage = messages.publish("sales", "done", untilHandled);
                        assertThat(jdbc.queryForList("select sender from letters_log", String.class))
                                .singleElement()
                                .asString()
                                .startsWith("box-a/");
                        return stage;
                    }));

                    published.toCompletableFuture().join();
                    assertThat(app.getBean(SalesListener.class).sales).containsExactly("done");
                    Gauge outbox = app.getBean(MeterRegistry.class)
                            .get("coordination.messages.outbox")
                            .gauge();
                    await().untilAsserted(() -> {
                        assertThat(jdbc.queryForList("select owner from letters", String.class))
                                .isEmpty();
                        assertThat(outbox.value()).isZero();
                    });
                });
    }

    @Test
    void missingDatabaseOrTableFailsStartupWithAdvice() {
        contextRunner.run(app -> assertThat(app)
                .getFailure()
                .rootCause()
                .hasMessageContaining("Add spring-boot-starter-jdbc and set spring.datasource.url"));
        embeddedDatabaseRunner
                .withPropertyValues("coordination.jdbc.initialize-schema=never")
                .run(app ->
                        assertThat(app).getFailure().rootCause().hasMessageContaining("R__coordination_tables.sql"));
    }

    static class SalesListener {

        final List<String> sales = new CopyOnWriteArrayList<>();

        @CausalListener(topic = "sales", exactlyOnce = true)
        void onSale(String sale) {
            sales.add(sale);
        }
    }
}
