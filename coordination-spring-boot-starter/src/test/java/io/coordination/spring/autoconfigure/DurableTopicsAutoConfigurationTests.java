package io.coordination.spring.autoconfigure;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Subscriber;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.ListenerBacklog;
import io.coordination.jdbc.OutboxTable;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.spring.method.SubscriberRegistry;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Tests listeners of durable topics in an application. */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class DurableTopicsAutoConfigurationTests {

    private static final String DURABLE_TOPIC_ARGUMENT = "--coordination.messages.topics.sales.publish=durable";

    @RegisterExtension
    final StoreBackedInstances instances = new StoreBackedInstances();

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final JdbcTemplate adminJdbc = new JdbcTemplate(new DriverManagerDataSource(url, "sa", ""));

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=local")
            .withPropertyValues(
                    "coordination.node-id=box-a", DURABLE_TOPIC_ARGUMENT.substring(2), "spring.datasource.url=" + url)
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    CoordinationMessagesAutoConfiguration.class,
                    CoordinationOperationsAutoConfiguration.class,
                    AnnotatedMethodsAutoConfiguration.class,
                    JdbcInboxAutoConfiguration.class,
                    JdbcOutboxAutoConfiguration.class,
                    DurableTopicsAutoConfiguration.class,
                    DataSourceAutoConfiguration.class,
                    DataSourceInitializationAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class,
                    TransactionAutoConfiguration.class));

    record Order(int id, int step) {}

    static class ShippingListener {

        final List<Order> shipped = new CopyOnWriteArrayList<>();

        /** Blocks the first four orders until they are all being handled concurrently. */
        private final CountDownLatch allStarted = new CountDownLatch(4);

        @CausalListener(topic = "sales", oncePerApplication = true, key = "#order.id")
        void ship(Order order) throws InterruptedException {
            allStarted.countDown();
            allStarted.await();
            shipped.add(order);
        }
    }

    static class Mails {

        final List<String> mailed = new CopyOnWriteArrayList<>();

        @CausalListener(topic = "sales", name = "mails")
        void mail(String order) {
            mailed.add(order);
        }
    }

    @Test
    void keysAreHandledInParallelWithOrderPreservedPerKey() {
        contextRunner.withBean(ShippingListener.class).run(applicationContext -> {
            List<Order> orders = IntStream.range(0, 40)
                    .mapToObj(number -> new Order(number % 4, number / 4))
                    .toList();
            orders.forEach(order -> synchronizer(applicationContext).publish("sales", order));

            List<Order> shipped = applicationContext.getBean(ShippingListener.class).shipped;
            eventually(() -> assertThat(shipped).hasSameSizeAs(orders));
            assertThat(shipped.stream().collect(Collectors.groupingBy(Order::id)))
                    .isEqualTo(orders.stream().collect(Collectors.groupingBy(Order::id)));
        });
    }

    static class Invoices {

        final List<String> written = new CopyOnWriteArrayList<>();

        @CausalListener(topic = "sales", name = "invoices", oncePerApplication = true)
        void write(String order) {
            written.add(order);
        }
    }

    @Test
    void pausedContextResumesLikeANewInstance() {
        ApplicationContextRunner shopRunner =
                contextRunner.withBean(Mails.class).withBean(Invoices.class);
        shopRunner.run(first -> {
            first.pause();
            shopRunner.withPropertyValues("coordination.node-id=box-b").run(second -> {
                synchronizer(second).publish("sales", "during the pause");
                assertHandledOnly(second, "during the pause");
            });
            first.restart();
            synchronizer(first).publish("sales", "after the pause");
            assertHandledOnly(first, "after the pause");
        });
    }

    private static void assertHandledOnly(ApplicationContext instance, String order) {
        eventually(() -> {
            assertThat(instance.getBean(Mails.class).mailed).containsExactly(order);
            assertThat(instance.getBean(Invoices.class).written).containsExactly(order);
        });
    }

    @Retention(RetentionPolicy.RUNTIME)
    @CausalListener(topic = "sales", oncePerApplication = true, concurrency = 1)
    @interface OneAtATime {}

    static class AttributeListeners {

        @CausalListener(topic = "sales", oncePerApplication = true)
        void implicit(String order) {}

        @CausalListener(topic = "sales", oncePerApplication = true, concurrency = 1, attempts = 5)
        void explicitDefaults(String order) {}

        @OneAtATime
        void composed(String order) {}
    }

    @Test
    void explicitAttributesApplyEvenIfEqualToDefaults() {
        Map<String, List<Integer>> optionsByListener = new HashMap<>();
        SubscriberRegistry registry = new SubscriberRegistry() {
            @Override
            public void add(Subscriber<?> subscriber) {
                optionsByListener.put(
                        subscriber.name(),
                        List.of(
                                subscriber.options().concurrency(),
                                subscriber.options().attempts()));
            }

            @Override
            public String findOncePerApplicationProblem(String topic) {
                return null;
            }
        };

        contextRunner
                .withBean("a", AttributeListeners.class)
                .withBean(SubscriberRegistry.class, () -> registry, definition -> definition.setPrimary(true))
                .run(applicationContext -> assertThat(optionsByListener)
                        .isEqualTo(Map.of(
                                "a.implicit",
                                List.of(4, 35),
                                "a.explicitDefaults",
                                List.of(1, 5),
                                "a.composed",
                                List.of(1, 35))));
    }

    static class InvalidListeners {

        @CausalListener(topic = "prices", oncePerApplication = true)
        void notDurable(String price) {}

        @CausalListener(topic = "sales", key = "#order")
        void keyOnly(String order) {}

        @CausalListener(topic = "sales", oncePerApplication = true, exactlyOnce = true)
        void conflictingAttributes(String order) {}

        @CausalListener(topic = "sales", oncePerApplication = true, key = "#ordr.id")
        void typo(Order order) {}
    }

    @Test
    void startupReportsAllInvalidListeners() {
        contextRunner
                .withPropertyValues("coordination.messages.topics.prices.publish=after-commit")
                .withBean(InvalidListeners.class)
                .run(applicationContext -> assertThat(applicationContext)
                        .getFailure()
                        .hasMessageContainingAll(
                                "coordination.messages.topics[prices].publish=durable",
                                "Add oncePerApplication = true",
                                "Remove exactlyOnce",
                                "#ordr"));
    }

    @Test
    void missingTablesFailTheStart() {
        createPreviousReleaseTables();

        contextRunner
                .withPropertyValues("coordination.jdbc.initialize-schema=never")
                .withBean(Mails.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("R__coordination_tables.sql"));
    }

    @Test
    void failingSchemaScriptFailsTheStart() {
        String nameTooLongForSuffix = "o".repeat(62);
        assertThatThrownBy(() -> instances.start(
                        "MARIADB",
                        List.of(Application.class),
                        DURABLE_TOPIC_ARGUMENT,
                        "--coordination.jdbc.outbox-table=" + nameTooLongForSuffix))
                .hasStackTraceContaining("R__coordination_tables.sql");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void messagesAreDeliveredOnceIfDatabaseStartsLate(boolean hasTables) {
        createPreviousReleaseTables();
        if (hasTables) {
            createCurrentTables();
        }
        AtomicBoolean isUp = new AtomicBoolean();
        DataSource initiallyUnavailable = new AbstractDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                if (!isUp.get()) {
                    throw new SQLException("Connection refused", "08001");
                }
                return adminJdbc.getDataSource().getConnection();
            }

            @Override
            public Connection getConnection(String user, String password) throws SQLException {
                return getConnection();
            }
        };

        contextRunner
                .withBean(DataSource.class, () -> initiallyUnavailable)
                .withBean(Mails.class)
                .withPropertyValues("spring.application.name=shop", "coordination.jdbc.initialize-schema=never")
                .run(applicationContext -> {
                    isUp.set(true);
                    if (!hasTables) {
                        assertThatThrownBy(
                                        () -> synchronizer(applicationContext).publish("sales", "refused"))
                                .hasMessageContaining("Durable topics need their tables");
                        createCurrentTables();
                    }
                    publishUntilHandled(applicationContext, "first");
                    publishUntilHandled(applicationContext, "second");

                    eventually(() -> assertThat(applicationContext.getBean(Mails.class).mailed)
                            .containsExactly("first", "second"));
                });
    }

    @EnableAutoConfiguration
    static class Application {}

    static class StuckListeners {

        final AtomicInteger prices = new AtomicInteger();

        @CausalListener(topic = "sales", attempts = Integer.MAX_VALUE)
        void mail(String order) throws IOException {
            throw new IOException("The mail server is not responding.");
        }

        @CausalListener("prices")
        void clear(String price) {
            prices.incrementAndGet();
        }
    }

    @Test
    void stuckDurableTopicDoesNotBlockOtherTopics() {
        contextRunner
                .withBean(StuckListeners.class)
                .withPropertyValues("coordination.messages.window=8")
                .run(applicationContext -> {
                    for (int number = 0; number < 200; number++) {
                        synchronizer(applicationContext).publish("sales", "order");
                        synchronizer(applicationContext).publish("prices", "tea");
                    }

                    eventually(() -> assertThat(applicationContext.getBean(StuckListeners.class).prices)
                            .hasValue(200));
                });
    }

    @Test
    void listenerReceivesMessagesFromInstanceWithoutTopicTables() {
        ConfigurableApplicationContext first =
                instances.start("H2", List.of(Application.class, ShippingListener.class), DURABLE_TOPIC_ARGUMENT);
        ConfigurableApplicationContext second =
                instances.start("H2", List.of(Application.class, ShippingListener.class), DURABLE_TOPIC_ARGUMENT);
        ConfigurableApplicationContext withoutTables = instances.start(
                "H2",
                List.of(Application.class),
                DURABLE_TOPIC_ARGUMENT,
                "--spring.autoconfigure.exclude=" + DurableTopicsAutoConfiguration.class.getName());
        List<Order> orders =
                IntStream.range(0, 30).mapToObj(number -> new Order(number, 0)).toList();
        Stream.of(first, second)
                .forEach(instance -> IntStream.range(0, 4)
                        .forEach(i -> instance.getBean(ShippingListener.class)
                                .allStarted
                                .countDown()));

        orders.forEach(order -> publishUntilHandled(order.id() % 2 == 0 ? withoutTables : first, order));

        eventually(() -> assertThat(first.getBean(DurableListeners.class).backlogs())
                .extracting(ListenerBacklog::messages)
                .containsExactly(0L));
        assertThat(Stream.of(first, second)
                        .flatMap(instance -> instance.getBean(ShippingListener.class).shipped.stream()))
                .containsExactlyInAnyOrderElementsOf(orders);
    }

    private void createCurrentTables() {
        new ResourceDatabasePopulator(new ClassPathResource("io/coordination/jdbc/h2/R__coordination_tables.sql"))
                .execute(adminJdbc.getDataSource());
    }

    private void createPreviousReleaseTables() {
        new ResourceDatabasePopulator(new ClassPathResource(OutboxTable.SCRIPT)).execute(adminJdbc.getDataSource());
    }

    private static void publishUntilHandled(ApplicationContext application, Object payload) {
        synchronizer(application)
                .publish("sales", payload, PublishOptions.defaults().withGuarantee(Guarantee.HANDLED))
                .toCompletableFuture()
                .join();
    }

    private static CrossInstanceSynchronizer synchronizer(ApplicationContext application) {
        return application.getBean(CrossInstanceSynchronizer.class);
    }
}
