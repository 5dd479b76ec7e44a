package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageId;
import io.coordination.jdbc.JdbcInbox;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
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
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

@Tag("integration")
class JdbcInboxAutoConfigurationTests {

    private static final MessageId MESSAGE = new MessageId(new ProcessId("box-b", 17), 1);

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("coordination.node-id=box-a")
            .withConfiguration(
                    AutoConfigurations.of(JdbcFencingAutoConfiguration.class, JdbcInboxAutoConfiguration.class));

    private final ApplicationContextRunner embeddedDatabaseRunner = contextRunner
            .withPropertyValues("spring.datasource.generate-unique-name=true")
            .withConfiguration(AutoConfigurations.of(
                    DataSourceAutoConfiguration.class,
                    DataSourceInitializationAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class,
                    TransactionAutoConfiguration.class));

    @Test
    void inboxRecordsMessagesHandledByThisInstance() {
        embeddedDatabaseRunner.run(applicationContext -> {
            AtomicInteger handled = new AtomicInteger();
            Inbox inbox = applicationContext.getBean(Inbox.class);

            inbox.handleOnce("board", MESSAGE, handled::incrementAndGet);
            inbox.handleOnce("board", MESSAGE, handled::incrementAndGet);

            assertThat(handled).hasValue(1);
            assertThat(applicationContext
                            .getBean(JdbcTemplate.class)
                            .queryForObject("select receiver from coordination_inbox", String.class))
                    .isEqualTo("box-a");
        });
    }

    @Test
    void tableNameIsConfigurable() {
        embeddedDatabaseRunner
                .withPropertyValues("coordination.jdbc.inbox-table=handled")
                .run(applicationContext -> {
                    applicationContext.getBean(Inbox.class).handleOnce("board", MESSAGE, () -> {});
                    assertThat(applicationContext
                                    .getBean(JdbcTemplate.class)
                                    .queryForObject("select count(*) from handled", Integer.class))
                            .isEqualTo(1);
                });
    }

    @Test
    void inboxRequiresExactlyOneTransactionManager() {
        contextRunner
                .withBean("orders", DataSource.class, JdbcInboxAutoConfigurationTests::h2DataSource)
                .run(applicationContext ->
                        assertThat(applicationContext).hasNotFailed().doesNotHaveBean(Inbox.class));
        embeddedDatabaseRunner
                .withBean("first", PlatformTransactionManager.class, () -> new JdbcTransactionManager(h2DataSource()))
                .withBean("second", PlatformTransactionManager.class, () -> new JdbcTransactionManager(h2DataSource()))
                .run(applicationContext ->
                        assertThat(applicationContext).hasNotFailed().doesNotHaveBean(Inbox.class));
    }

    @Test
    void customInboxReplacesTheDefault() {
        embeddedDatabaseRunner
                .withBean("custom", JdbcInbox.class, () -> {
                    DataSource other = h2DataSource();
                    return new JdbcInbox(other, new JdbcTransactionManager(other), "box-a");
                })
                .run(applicationContext -> assertThat(applicationContext)
                        .getBean(Inbox.class)
                        .isSameAs(applicationContext.getBean("custom")));
    }

    private static DataSource h2DataSource() {
        JdbcDataSource h2 = new JdbcDataSource();
        h2.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        return h2;
    }
}
