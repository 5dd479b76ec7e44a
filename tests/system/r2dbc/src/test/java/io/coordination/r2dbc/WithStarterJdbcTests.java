package io.coordination.r2dbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.Resource;
import io.r2dbc.spi.ConnectionFactory;
import java.lang.reflect.Proxy;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** Tests applications that use spring-boot-starter-jdbc alongside R2DBC. */
@Tag("starter-jdbc")
class WithStarterJdbcTests {

    /** The beans that the error messages in {@link MissingDataSourceTests} recommend. */
    static class RecommendedBeans {

        @Bean
        DataSource dataSource(Environment environment) {
            return new DriverManagerDataSource(environment.getRequiredProperty("bank.jdbc-url"), "postgres", "");
        }

        @Bean
        JdbcTransactionManager jdbcTransactionManager(DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }

        @Bean
        @Primary
        R2dbcTransactionManager transactionManager(ConnectionFactory connections) {
            return new R2dbcTransactionManager(connections);
        }
    }

    @Test
    void allFeaturesAndTransactionsWorkWithADataSource() throws InterruptedException {
        Postgres database = Postgres.create("mixed");
        database.openAccount("a");
        try (ConfigurableApplicationContext bank = Bank.withUrl(
                        database.r2dbcUrl(), "bank.jdbc-url=" + database.jdbcUrl(), JdbcFeatures.DURABLE_TOPIC)
                .sources(
                        RecommendedBeans.class,
                        JdbcFeatures.FencingGuardUser.class,
                        JdbcFeatures.SharedStatesUser.class,
                        JdbcFeatures.ExactlyOnce.class,
                        JdbcFeatures.Durable.class)
                .run()) {
            DistributedLockManager locks = bank.getBean(DistributedLockManager.class);
            Accounts accounts = bank.getBean(Accounts.class);
            Resource account = Resource.of("account", "a");

            bank.getBean(JdbcFeatures.Durable.class).transfer("a");
            locks.run(
                    account,
                    lease -> new TransactionTemplate(bank.getBean(JdbcTransactionManager.class))
                            .executeWithoutResult(status ->
                                    bank.getBean(JdbcFencingGuard.class).check(lease)));
            accounts.runInLockedTransaction("a", accounts.incrementBalance("a")).block();
            assertThatThrownBy(
                            accounts.runInLockedTransaction(
                                            "a",
                                            accounts.incrementBalance("a")
                                                    .then(Mono.fromSupplier(() -> locks.revoke(account))))::block)
                    .isInstanceOf(LeaseLostException.class);
        }
        assertThat(database.balance("a")).isEqualTo(1);
    }

    @Test
    void starterAloneAddsNoDataSource() {
        try (ConfigurableApplicationContext bank =
                Bank.withUrl(Postgres.create("alone").r2dbcUrl()).run()) {
            assertThat(bank.getBeanNamesForType(DataSource.class)).isEmpty();
            assertThat(bank.getBean(Accounts.class)
                            .runInLockedTransaction("a", Mono.just("held"))
                            .block())
                    .isEqualTo("held");
        }
    }

    @Test
    void connectionDetailsOverrideTheDataSourceUrl() {
        Postgres database = Postgres.create("container");
        Class<?> type = AddressTests.resolveBootClass(
                "autoconfigure.jdbc.JdbcConnectionDetails", "jdbc.autoconfigure.JdbcConnectionDetails");
        Map<String, String> values = Map.of("getJdbcUrl", database.jdbcUrl(), "getUsername", "postgres");
        Object details = Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getDeclaringClass() == Object.class
                        ? method.invoke(type, arguments)
                        : values.get(method.getName()));

        AddressTests.acquireLock(AddressTests.withBean(
                Bank.withUrl(database.r2dbcUrl(), "spring.datasource.url=" + database.jdbcUrl() + "_missing"),
                type,
                details));
    }
}
