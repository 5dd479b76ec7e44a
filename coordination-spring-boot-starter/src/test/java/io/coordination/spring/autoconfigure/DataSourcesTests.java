package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coordination.ProcessId;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageId;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.JdbcStateStore;
import io.coordination.jdbc.StateTable;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Resource;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests an application with one database for its data and another for its locks. */
@Tag("integration")
class DataSourcesTests {

    private static final String URL_SETTINGS = ";DB_CLOSE_DELAY=-1";

    private static final Resource SEAT = Resource.of("seat", "12");

    private static final StateDefinition<String, String> ORDER = StateDefinition.<String, String>named("order")
            .initial("new")
            .ends("paid")
            .transition("new", "paid", transition -> transition.on("pay"))
            .build();

    private final JdbcDataSource applicationDataSource = h2DataSource();
    private final JdbcDataSource lockDataSource = h2DataSource();

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues(
                    "coordination.store=local", "coordination.node-id=box", "coordination.jdbc.data-source=locks")
            .withBean("data", DataSource.class, () -> applicationDataSource)
            .withBean("locks", DataSource.class, () -> lockDataSource, definition -> {
                ((AbstractBeanDefinition) definition).setDefaultCandidate(false);
            })
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    CoordinationMessagesAutoConfiguration.class,
                    CoordinationStateAutoConfiguration.class,
                    SharedStatesAutoConfiguration.class,
                    JdbcFencingAutoConfiguration.class,
                    JdbcInboxAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    TransactionAutoConfiguration.class));

    @Test
    void fencingStateAndInboxJoinApplicationTransaction() {
        contextRunner.run(applicationContext -> {
            TransactionTemplate transaction =
                    new TransactionTemplate(applicationContext.getBean(PlatformTransactionManager.class));
            transaction.executeWithoutResult(status -> {
                useFencingStateAndInbox(applicationContext);
                status.setRollbackOnly();
            });
            assertThat(rowCount(applicationDataSource)).isZero();

            transaction.executeWithoutResult(status -> useFencingStateAndInbox(applicationContext));
            assertThat(rowCount(applicationDataSource)).isEqualTo(3);
        });
    }

    private static void useFencingStateAndInbox(ApplicationContext applicationContext) {
        applicationContext.getBean(JdbcFencingGuard.class).check(SEAT, new FencingToken(7));
        pay(applicationContext.getBean(SharedStates.class));
        assertThatCode(() -> applicationContext
                        .getBean(Inbox.class)
                        .handleOnce("board", new MessageId(new ProcessId("box-b", 17), 1), () -> {}))
                .doesNotThrowAnyException();
    }

    private static int rowCount(DataSource dataSource) {
        Integer rowCount = new JdbcTemplate(dataSource)
                .queryForObject(
                        "select (select count(*) from coordination_fence) + (select count(*) from coordination_state)"
                                + " + (select count(*) from coordination_inbox)",
                        Integer.class);
        return rowCount == null ? -1 : rowCount;
    }

    @Test
    void fencingGuardAlsoWorksInTheLockDatabase() {
        contextRunner.run(applicationContext -> {
            new TransactionTemplate(new JdbcTransactionManager(lockDataSource))
                    .executeWithoutResult(status ->
                            applicationContext.getBean(JdbcFencingGuard.class).check(SEAT, new FencingToken(7)));
            assertThat(new JdbcTemplate(lockDataSource)
                            .queryForList("select token from coordination_fence", Long.class))
                    .containsExactly(7L);
        });
    }

    @Test
    void existingStatesStayInTheLockDatabase() {
        new ResourceDatabasePopulator(new ClassPathResource(StateTable.SCRIPT)).execute(lockDataSource);
        try (StateManagers managers = StateManagers.create()) {
            pay(new SharedStates(managers, new JdbcStateStore(lockDataSource)));
        }

        contextRunner.run(applicationContext -> assertThat(applicationContext
                        .getBean(SharedStates.class)
                        .of(ORDER, "17")
                        .state())
                .isEqualTo("paid"));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void stateInTheLockDatabaseWarnsThatItSurvivesARollback(CapturedOutput output) {
        new ResourceDatabasePopulator(new ClassPathResource(StateTable.SCRIPT)).execute(lockDataSource);

        contextRunner.run(applicationContext -> new TransactionTemplate(
                        applicationContext.getBean(PlatformTransactionManager.class))
                .executeWithoutResult(status -> pay(applicationContext.getBean(SharedStates.class))));

        assertThat(output).containsOnlyOnce("move the table coordination_state with its rows");
    }

    @Test
    void emptyStateTableInTheLockDatabaseIsIgnored() {
        contextRunner.run(applicationContext -> pay(applicationContext.getBean(SharedStates.class)));
        new ResourceDatabasePopulator(new ClassPathResource(StateTable.SCRIPT)).execute(lockDataSource);

        contextRunner.run(applicationContext -> assertThat(applicationContext
                        .getBean(SharedStates.class)
                        .of(ORDER, "17")
                        .state())
                .isEqualTo("paid"));
    }

    @Test
    void startsIfTablesCanOnlyBeCreatedInTheLockDatabase() {
        new JdbcTemplate(applicationDataSource).execute("create user guest password 'guest'");
        JdbcDataSource guest = new JdbcDataSource();
        // H2 allows only an administrator to specify settings in the URL
        guest.setURL(applicationDataSource.getURL().replace(URL_SETTINGS, ""));
        guest.setUser("guest");
        guest.setPassword("guest");

        contextRunner
                .withBean("guest", DataSource.class, () -> guest, definition -> definition.setPrimary(true))
                .withPropertyValues("coordination.jdbc.initialize-schema=always")
                .run(applicationContext -> {
                    pay(applicationContext.getBean(SharedStates.class));
                    assertThat(new JdbcTemplate(lockDataSource)
                                    .queryForList("select state from coordination_state", String.class))
                            .containsExactly("paid");
                });
    }

    private static void pay(SharedStates states) {
        try {
            states.of(ORDER, "17").fire("pay").orThrow();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static JdbcDataSource h2DataSource() {
        JdbcDataSource dataSource = new JdbcDataSource();
        dataSource.setURL("jdbc:h2:mem:" + UUID.randomUUID() + URL_SETTINGS);
        return dataSource;
    }
}
