package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.causal.PublishOptions;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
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

class JdbcOutboxAutoConfigurationTests {

    private final ApplicationContextRunner context = new ApplicationContextRunner()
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

    private final ApplicationContextRunner embedded = context.withPropertyValues(
                    "spring.datasource.generate-unique-name=true")
            .withConfiguration(AutoConfigurations.of(
                    DataSourceAutoConfiguration.class,
                    DataSourceInitializationAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class,
                    TransactionAutoConfiguration.class));

    @Test
    void durableMessageJoinsApplicationTransaction() {
        embedded.withBean(MeterRegistry.class, SimpleMeterRegistry::new)
                .withBean(Books.class)
                .withPropertyValues("coordination.jdbc.outbox-table=letters")
                .run(started -> {
                    CrossInstanceSynchronizer messages = started.getBean(CrossInstanceSynchronizer.class);
                    JdbcTemplate jdbc = started.getBean(JdbcTemplate.class);
                    TransactionTemplate transaction = started.getBean(TransactionTemplate.class);
                    PublishOptions untilHandled = PublishOptions.defaults().withGuarantee(Guarantee.HANDLED);

                    transaction.executeWithoutResult(status -> {
                        messages.publish("sales", "undone");
                        status.setRollbackOnly();
                    });
                    CompletionStage<MessageId> done = Objects.requireNonNull(transaction.execute(status -> {
                        CompletionStage<MessageId> stage = messages.publish("sales", "done", untilHandled);
                        assertThat(jdbc.queryForList("select owner from letters", String.class))
                                .singleElement()
                                .asString()
                                .startsWith("box-a/");
                        return stage;
                    }));

                    done.toCompletableFuture().join();
                    assertThat(started.getBean(Books.class).sales).containsExactly("done");
                    Gauge outbox = started.getBean(MeterRegistry.class)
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
    void outboxIsNotCreatedWithoutDurableTopic() {
        embedded.withPropertyValues("coordination.messages.topics.sales.publish=after-commit")
                .run(started -> assertThat(started).hasNotFailed().doesNotHaveBean(Outbox.class));
    }

    @Test
    void missingDatabaseOrTableFailsStartupWithAdvice() {
        context.run(started -> assertThat(started)
                .getFailure()
                .rootCause()
                .hasMessageContaining("Add spring-boot-starter-jdbc and set spring.datasource.url"));
        embedded.withPropertyValues("coordination.jdbc.initialize-schema=never")
                .run(started -> assertThat(started)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("R__coordination_tables.sql"));
    }

    static class Books {

        final List<String> sales = new CopyOnWriteArrayList<>();

        @CausalListener(topic = "sales", exactlyOnce = true)
        void sold(String sale) {
            sales.add(sale);
        }
    }
}
