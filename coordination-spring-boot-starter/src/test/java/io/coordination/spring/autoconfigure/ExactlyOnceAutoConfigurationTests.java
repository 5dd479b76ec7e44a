package io.coordination.spring.autoconfigure;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageId;
import io.coordination.causal.PublishOptions;
import io.coordination.jdbc.InboxCleanup;
import io.coordination.jdbc.JdbcInbox;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.spring.internal.message.InboxSweeper;
import io.coordination.test.VirtualTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class ExactlyOnceAutoConfigurationTests {

    private static final String DURABLE_TOPIC_PROPERTY = "coordination.messages.topics.sales.publish=durable";
    private static final List<Class<?>> SHOP_SOURCES = List.of(Application.class, Listeners.class);

    @RegisterExtension
    final StoreBackedInstances instances = new StoreBackedInstances();

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=local")
            .withPropertyValues("spring.datasource.url=" + url, "spring.datasource.username=sa")
            .withConfiguration(AutoConfigurations.of(
                    DataSourceAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    TransactionAutoConfiguration.class,
                    CoordinationAutoConfiguration.class,
                    CoordinationMessagesAutoConfiguration.class,
                    CoordinationOperationsAutoConfiguration.class,
                    AnnotatedMethodsAutoConfiguration.class,
                    JdbcInboxAutoConfiguration.class,
                    JdbcOutboxAutoConfiguration.class,
                    ExactlyOnceAutoConfiguration.class));

    @Test
    void instanceWithoutNodeIdWarnsOncePerListener(CapturedOutput output) {
        instances.start("H2", SHOP_SOURCES, "--" + DURABLE_TOPIC_PROPERTY);

        assertThat(findWarnings(output))
                .hasSize(2)
                .allMatch(line -> line.contains("oncePerApplication = true") && line.contains("host name"))
                .anyMatch(line -> line.contains("\"shipping\""))
                .anyMatch(line -> line.contains("\"listeners.count\""));
    }

    @Test
    void additionalInstanceWarnsUnlessLoggerIsDisabled(CapturedOutput output) {
        instances.start("H2", SHOP_SOURCES, "--coordination.node-id=shop-a");
        assertThat(findWarnings(output)).isEmpty();

        String logger = "io.coordination.exactly-once.listeners.count";
        try {
            instances.start(
                    "H2", SHOP_SOURCES, "--coordination.node-id=shop-b", "--logging.level." + logger + "=error");
        } finally {
            LoggingSystem.get(getClass().getClassLoader()).setLogLevel(logger, null);
        }

        assertThat(findWarnings(output))
                .singleElement()
                .asString()
                .contains(
                        "\"shipping\"", "such as shop-a", "logging.level.io.coordination.exactly-once.shipping=error");
    }

    @Test
    void singleInstanceWarnsOnlyIfMessagesOutliveIt(CapturedOutput output, @TempDir Path folder) {
        ApplicationContextRunner shopRunner =
                contextRunner.withBean(Listeners.class).withPropertyValues(DURABLE_TOPIC_PROPERTY);

        shopRunner.run(applicationContext -> assertThat(applicationContext).hasNotFailed());
        assertThat(findWarnings(output)).isEmpty();

        shopRunner
                .withPropertyValues(
                        "spring.datasource.url=jdbc:h2:file:" + folder.resolve("shop"),
                        "coordination.jdbc.initialize-schema=always")
                .run(applicationContext -> assertThat(applicationContext).hasNotFailed());
        assertThat(findWarnings(output)).singleElement().asString().contains("\"shipping\"");
    }

    @Test
    void rowsOfInstanceStoppedAWeekAgoAreDeleted() {
        contextRunner
                .withBean(Listeners.class)
                .withPropertyValues("coordination.node-id=old")
                .run(applicationContext -> applicationContext
                        .getBean(CrossInstanceSynchronizer.class)
                        .publish("seats", "A-12", PublishOptions.defaults().withGuarantee(Guarantee.HANDLED))
                        .toCompletableFuture()
                        .join());

        contextRunner.withPropertyValues("coordination.node-id=new").run(applicationContext -> {
            JdbcTemplate jdbc = new JdbcTemplate(applicationContext.getBean(DataSource.class));
            assertThat(jdbc.update(
                            "update coordination_inbox set last_number = last_number - ? where receiver <> 'old'",
                            Duration.ofDays(8).toNanos() / 1_000))
                    .isOne();
            VirtualTime time = new VirtualTime();
            InboxCleanup cleanup = new InboxCleanup(
                    applicationContext.getBean(JdbcInbox.class), "", "default", new ProcessId("new", 1), List::of);
            new InboxSweeper(() -> List.of(cleanup), () -> null, time, time).start(0);

            time.advance(Duration.ofMinutes(4));
            assertThat(jdbc.queryForList("select id from coordination_inbox")).hasSize(2);
            time.advance(Duration.ofMinutes(1));

            eventually(() -> assertThat(jdbc.queryForList("select id from coordination_inbox"))
                    .isEmpty());
        });
    }

    @Test
    void inboxRowUsageIsRecordedWhileInstanceRuns() {
        contextRunner.run(applicationContext -> {
            JdbcInbox inbox = applicationContext.getBean(JdbcInbox.class);
            JdbcTemplate jdbc = new JdbcTemplate(applicationContext.getBean(DataSource.class));
            VirtualTime time = new VirtualTime();
            InboxCleanup cleanup = new InboxCleanup(inbox, "", "default", new ProcessId("a", 1), List::of);
            new InboxSweeper(() -> List.of(cleanup), () -> null, time, time).start(1);
            time.advance(Duration.ofMillis(1));
            eventually(() -> assertThat(time.scheduled()).isOne());

            inbox.handleOnce("board", new MessageId(new ProcessId("b", 1), 1), () -> {});
            time.advance(Duration.ofSeconds(5));

            eventually(() -> assertThat(jdbc.queryForList("select id from coordination_inbox"))
                    .hasSize(2));
        });
    }

    private static List<String> findWarnings(CapturedOutput output) {
        return output.getAll()
                .lines()
                .filter(line -> line.contains("WARN") && line.contains("exactlyOnce"))
                .toList();
    }

    @EnableStarter(with = "DataSourceTransactionManager")
    static class Application {}

    static class Listeners {

        @CausalListener(topic = "sales", name = "shipping", exactlyOnce = true)
        void ship(String order) {}

        @CausalListener(topic = "seats", name = "listeners.count", exactlyOnce = true)
        void count(String seat) {}

        @CausalListener("sales")
        void show(String order) {}
    }
}
