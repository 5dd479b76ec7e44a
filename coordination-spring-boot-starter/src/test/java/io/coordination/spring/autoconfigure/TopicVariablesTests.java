package io.coordination.spring.autoconfigure;

import static io.coordination.spring.autoconfigure.ConfiguredApplications.startupFailure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.MessageId;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class TopicVariablesTests {

    private static final String VARIABLE_PREFIX = "COORDINATION_MESSAGES_TOPICS_";

    private final DataSource dataSource =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");

    @Test
    void environmentVariablesConfigureListener() {
        application(
                        "topic: order.paid",
                        VARIABLE_PREFIX + "ORDER_PAID_ATTEMPTS=2",
                        VARIABLE_PREFIX + "ORDERPAID_FIRST_BACKOFF=1ms")
                .withBean(FailingListener.class)
                .run(context -> {
                    context.getBean(CrossInstanceSynchronizer.class).publish("order.paid", "7");

                    await().untilAsserted(() -> assertThat(
                                    context.getBean(KeptDeadLetters.class).inMemory())
                            .extracting(DeadLetter::attempts)
                            .containsExactly(2));
                });
    }

    @Test
    void variableAppliesToTopicUsedOnlyInCode() {
        application("", VARIABLE_PREFIX + "ORDER_PAID_PUBLISH=after-commit").run(context -> {
            CompletableFuture<MessageId> sent = new TransactionTemplate(
                            context.getBean(PlatformTransactionManager.class))
                    .execute(transaction -> {
                        transaction.setRollbackOnly();
                        return publish(context, "orderPaid");
                    });

            assertThat(sent.handle((id, failure) -> failure).get(30, TimeUnit.SECONDS))
                    .isNotNull();
        });
    }

    @Test
    void variableMakesTopicWithKnownNameDurable() {
        String variable = VARIABLE_PREFIX + "ORDER_PAID_PUBLISH=durable";

        application("topic: order-paid", variable, VARIABLE_PREFIX + "ORDER_PAID_TIMEOUT=1 min")
                .withBean(FailingListener.class)
                .run(context ->
                        assertThat(isWrittenToLog(context, "order-paid")).isTrue());
        application("coordination.messages.topics.orderPaid:", variable)
                .run(context -> assertThat(isWrittenToLog(context, "orderPaid")).isTrue());
    }

    @Test
    void durableTopicWithAmbiguousNameIsRejected() {
        String expectedMessage = "A durable topic must be configured with its exact name";

        assertThat(startupFailure(application("", VARIABLE_PREFIX + "ORDER_PAID_PUBLISH=durable")))
                .contains(VARIABLE_PREFIX + "ORDER_PAID_PUBLISH", expectedMessage);
        assertThat(startupFailure(application("topic: order.paid", VARIABLE_PREFIX + "ORDERPAID_PUBLISH=durable")
                        .withBean(FailingListener.class)))
                .contains(VARIABLE_PREFIX + "ORDERPAID_PUBLISH", expectedMessage);
    }

    @Test
    void singleWordVariableMatchesOnlyLowerCaseTopic(CapturedOutput output) {
        application("", VARIABLE_PREFIX + "SALES_PUBLISH=durable").run(context -> {
            assertThat(isWrittenToLog(context, "sales")).isTrue();
            assertThat(isWrittenToLog(context, "Sales")).isFalse();
            assertThat(isWrittenToLog(context, "Sales")).isFalse();
        });

        assertThat(output).containsOnlyOnce("Messages of the topic \"Sales\" are not durable");
    }

    @Test
    void variableMatchingTwoTopicsIsRejected() {
        assertThat(startupFailure(application("topic: order.paid", VARIABLE_PREFIX + "ORDER_PAID_ATTEMPTS=2")
                        .withBean(FailingListener.class)
                        .withBean(OtherListener.class)))
                .contains("ORDER_PAID_ATTEMPTS matches several names: [order.paid, orderPaid]");
    }

    private boolean isWrittenToLog(ApplicationContext application, String topic) {
        Integer rows = new TransactionTemplate(application.getBean(PlatformTransactionManager.class))
                .execute(transaction -> {
                    transaction.setRollbackOnly();
                    var unused = publish(application, topic);
                    return new JdbcTemplate(dataSource)
                            .queryForObject("select count(*) from coordination_outbox_log", Integer.class);
                });
        return rows == 1;
    }

    private static CompletableFuture<MessageId> publish(ApplicationContext application, String topic) {
        return application
                .getBean(CrossInstanceSynchronizer.class)
                .publish(topic, "7")
                .toCompletableFuture();
    }

    private ApplicationContextRunner application(String yaml, String... variables) {
        return ConfiguredApplications.application(yaml, variables)
                .withPropertyValues("coordination.jdbc.initialize-schema=always")
                .withBean(DataSource.class, () -> dataSource)
                .withBean(PlatformTransactionManager.class, () -> new DataSourceTransactionManager(dataSource))
                .withConfiguration(AutoConfigurations.of(
                        CoordinationMessagesAutoConfiguration.class,
                        CoordinationOperationsAutoConfiguration.class,
                        JdbcFencingAutoConfiguration.class,
                        JdbcOutboxAutoConfiguration.class,
                        DurableTopicsAutoConfiguration.class));
    }

    static class FailingListener {

        @CausalListener("${topic}")
        public void on(String order) {
            throw new IllegalStateException("no such order");
        }
    }

    static class OtherListener {

        @CausalListener("orderPaid")
        public void on(String order) {}
    }
}
