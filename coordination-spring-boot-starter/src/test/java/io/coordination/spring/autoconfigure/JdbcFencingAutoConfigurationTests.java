package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("integration")
class JdbcFencingAutoConfigurationTests {

    private static final Resource SEAT = Resource.of("seat", "12");

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=local")
            .withConfiguration(
                    AutoConfigurations.of(CoordinationAutoConfiguration.class, JdbcFencingAutoConfiguration.class));

    private final ApplicationContextRunner embeddedDatabaseRunner = contextRunner
            .withPropertyValues("spring.datasource.generate-unique-name=true")
            .withConfiguration(AutoConfigurations.of(
                    DataSourceAutoConfiguration.class,
                    DataSourceInitializationAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class,
                    TransactionAutoConfiguration.class));

    @Test
    void staleLeaseIsRejectedInApplicationTransaction() {
        embeddedDatabaseRunner.run(applicationContext -> {
            JdbcFencingGuard guard = applicationContext.getBean(JdbcFencingGuard.class);
            DistributedLockManager locks = applicationContext.getBean(DistributedLockManager.class);
            var staleLease = locks.acquire(SEAT);
            staleLease.close();
            locks.run(
                    SEAT,
                    lease ->
                            transactionTemplate(applicationContext).executeWithoutResult(status -> guard.check(lease)));

            assertThatThrownBy(() -> transactionTemplate(applicationContext)
                            .executeWithoutResult(status -> guard.check(staleLease)))
                    .isInstanceOf(StaleTokenException.class);
        });
    }

    @Test
    void tableIsCreatedBeforeBeansThatUseTheDatabase() {
        embeddedDatabaseRunner
                .withUserConfiguration(StartupQueryConfiguration.class)
                .run(applicationContext ->
                        assertThat(applicationContext.getBean("fencesAtStart")).isEqualTo(0));
    }

    @Test
    void applicationScriptsAlsoRun() {
        embeddedDatabaseRunner
                .withPropertyValues("spring.sql.init.schema-locations=classpath:application-tables.sql")
                .run(applicationContext ->
                        assertThat(countRows(applicationContext, "seat")).isZero());
    }

    @Test
    void tableNameIsConfigurable() {
        embeddedDatabaseRunner
                .withPropertyValues("coordination.jdbc.fence-table=seat_fence")
                .run(applicationContext -> {
                    checkToken(applicationContext, 7);
                    assertThat(countRows(applicationContext, "seat_fence")).isEqualTo(1);
                });
    }

    @Test
    void schemaInitializationCanBeDisabled() {
        contextRunner
                .withBean("only", DataSource.class, () -> h2DataSource("only"))
                .withPropertyValues("coordination.jdbc.initialize-schema=never")
                .run(applicationContext -> assertThatThrownBy(() -> checkToken(applicationContext, 7))
                        .hasMessageContaining("coordination_fence"));
    }

    @Test
    void guardUsesTheNamedDataSource() {
        withTwoDataSources("orders").run(applicationContext -> {
            new TransactionTemplate(new JdbcTransactionManager(applicationContext.getBean("orders", DataSource.class)))
                    .executeWithoutResult(status ->
                            applicationContext.getBean(JdbcFencingGuard.class).check(SEAT, new FencingToken(7)));
            assertThat(new JdbcTemplate(applicationContext.getBean("orders", DataSource.class))
                            .queryForObject("select count(*) from coordination_fence", Integer.class))
                    .isEqualTo(1);
        });
    }

    @Test
    void everyTransactionManagerReportsEndedTransactions() {
        embeddedDatabaseRunner
                .withBean(
                        "custom",
                        JdbcTransactionManager.class,
                        () -> new JdbcTransactionManager(h2DataSource("custom")))
                .run(applicationContext -> assertThat(applicationContext
                                .getBean("custom", JdbcTransactionManager.class)
                                .getTransactionExecutionListeners())
                        .hasAtLeastOneElementOfType(TransactionTracker.class));
    }

    @Test
    void guardIsNotCreatedForAmbiguousDataSources() {
        withTwoDataSources("")
                .run(applicationContext ->
                        assertThat(applicationContext).hasNotFailed().doesNotHaveBean(JdbcFencingGuard.class));
    }

    @Test
    void unknownDataSourceNameFailsAndListsCandidates() {
        withTwoDataSources("nope")
                .run(applicationContext -> assertThatThrownBy(() -> applicationContext.getBean(JdbcFencingGuard.class))
                        .rootCause()
                        .isInstanceOfSatisfying(
                                InvalidConfigurationPropertyValueException.class,
                                e -> assertThat(e.getReason()).contains("orders", "invoices")));
    }

    @Test
    void customGuardReplacesTheDefault() {
        embeddedDatabaseRunner
                .withBean("custom", JdbcFencingGuard.class, () -> new JdbcFencingGuard(h2DataSource("custom")))
                .run(applicationContext -> assertThat(applicationContext)
                        .getBean(JdbcFencingGuard.class)
                        .isSameAs(applicationContext.getBean("custom")));
    }

    private ApplicationContextRunner withTwoDataSources(String selected) {
        ApplicationContextRunner runner = contextRunner
                .withPropertyValues("coordination.jdbc.initialize-schema=always")
                .withBean("orders", DataSource.class, () -> h2DataSource("orders"))
                .withBean("invoices", DataSource.class, () -> h2DataSource("invoices"));
        return selected.isEmpty() ? runner : runner.withPropertyValues("coordination.jdbc.data-source=" + selected);
    }

    private static void checkToken(ApplicationContext applicationContext, long token) {
        transactionTemplate(applicationContext)
                .executeWithoutResult(status ->
                        applicationContext.getBean(JdbcFencingGuard.class).check(SEAT, new FencingToken(token)));
    }

    private static TransactionTemplate transactionTemplate(ApplicationContext applicationContext) {
        return new TransactionTemplate(new JdbcTransactionManager(applicationContext.getBean(DataSource.class)));
    }

    private static int countRows(ApplicationContext applicationContext, String table) {
        Integer rows = new JdbcTemplate(applicationContext.getBean(DataSource.class))
                .queryForObject("select count(*) from " + table, Integer.class);
        return rows == null ? -1 : rows;
    }

    private static DataSource h2DataSource(String name) {
        JdbcDataSource h2 = new JdbcDataSource();
        h2.setURL("jdbc:h2:mem:" + name + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        return h2;
    }

    @Configuration(proxyBeanMethods = false)
    static class StartupQueryConfiguration {

        @Bean
        Integer fencesAtStart(JdbcTemplate jdbc) {
            return jdbc.queryForObject("select count(*) from coordination_fence", Integer.class);
        }
    }
}
