package io.coordination.r2dbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.LockNotAcquiredException;
import io.coordination.support.server.MariaDb;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mariadb.jdbc.MariaDbDataSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

/**
 * Verifies that the lock store derives its JDBC URL from the R2DBC settings of an application that has added only the
 * JDBC driver.
 */
@Timeout(120)
class AddressTests {

    @EnableAutoConfiguration
    static class EmptyApplication {}

    @Test
    void poolUrlWithCredentialsAndSchemaIsTranslated() {
        Postgres database = Postgres.create("pooled");
        database.jdbc().execute("create role teller login; create schema books authorization teller");

        acquireLock(Bank.withUrl("r2dbc:pool:postgresql://teller:s%40cret@localhost:" + Postgres.port()
                + "/pooled?schema=books&maxSize=3"));

        assertThat(database.jdbc()
                        .queryForList(
                                "select schemaname || ' ' || tableowner from pg_tables where tablename = 'coordination_lock'",
                                String.class))
                .containsExactly("books teller");
    }

    @Test
    void separatePropertiesAndSearchPathAreTranslated() {
        Postgres database = Postgres.create("separate");
        database.jdbc().execute("create schema books");

        acquireLock(Bank.withUrl(
                "r2dbc:postgresql://localhost:" + Postgres.port(),
                "spring.r2dbc.name=separate",
                "spring.r2dbc.username=postgres",
                "spring.r2dbc.properties.options=search_path=books, public;work_mem=8MB"));

        assertThat(database.hasTable("books.coordination_lock")).isTrue();
    }

    @Test
    void connectionDetailsOverrideTheProperties() {
        Postgres database = Postgres.create("details");
        Class<?> type = resolveBootClass(
                "autoconfigure.r2dbc.R2dbcConnectionDetails", "r2dbc.autoconfigure.R2dbcConnectionDetails");
        Object details = Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getDeclaringClass() == Object.class
                        ? method.invoke(type, arguments)
                        : ConnectionFactoryOptions.parse(database.r2dbcUrl()));

        acquireLock(withBean(Bank.withUrl(database.r2dbcUrl() + "_missing"), type, details));

        assertThat(database.hasTable("coordination_lock")).isTrue();
    }

    @Test
    void tlsIsVerifiedAsTheUrlRequires(@TempDir Path folder) throws Exception {
        Postgres database = Postgres.create("secure");
        Path certificate = ServerCertificate.install(database, folder);
        String secureUrl = database.r2dbcUrl().replace("r2dbc:", "r2dbcs:");

        assertThatThrownBy(() -> acquireLock(Bank.withUrl(secureUrl))).isInstanceOf(LockNotAcquiredException.class);
        assertThat(database.hasTable("coordination_lock")).isFalse();

        acquireLock(Bank.withUrl(secureUrl + "?sslRootCert=" + certificate));
    }

    @Test
    void mariaDbUrlIsTranslated() {
        MariaDbDataSource server = MariaDb.start();
        JdbcTemplate jdbc = new JdbcTemplate(server);
        jdbc.execute("create database books");
        int port = URI.create(server.getUrl().substring("jdbc:".length())).getPort();

        acquireLock(Bank.withUrl("r2dbc:mariadb://root@localhost:" + port + "/books"));

        assertThat(jdbc.queryForList("select lock_key from books.coordination_lock", String.class))
                .contains("a");
    }

    @Test
    void embeddedDatabaseGetsItsTableByDefault() {
        acquireLock(Bank.withProperties("coordination.jdbc.initialize-schema=embedded"));
        acquireLock(Bank.withUrl("r2dbc:h2:mem:///bank", "coordination.jdbc.initialize-schema=embedded"));
    }

    @Test
    void missingTableErrorNamesAUsableScript() {
        String url = Postgres.create("scripted").r2dbcUrl();
        String neverInitialize = "coordination.jdbc.initialize-schema=never";

        assertThatThrownBy(Bank.withUrl(url, neverInitialize)::run)
                .rootCause()
                .hasMessageContaining("coordination_lock")
                .hasMessageContaining(".sql");

        acquireLock(Bank.withUrl(
                url,
                neverInitialize,
                "spring.sql.init.mode=always",
                "spring.sql.init.schema-locations=classpath:io/coordination/jdbc/lock.sql"));
    }

    @Test
    void untranslatableOptionIsRejectedWithRemedy() {
        Postgres database = Postgres.create("refused");
        String url = database.r2dbcUrl() + "?sslSni=false";

        assertThatThrownBy(Bank.withUrl(url)::run)
                .rootCause()
                .hasMessageContaining("cannot be translated: sslSni. Set spring.datasource.url")
                .hasMessageNotContaining("secret");

        acquireLock(Bank.withUrl(
                url, "spring.datasource.url=" + database.jdbcUrl(), "spring.datasource.username=postgres"));
        assertThat(database.hasTable("coordination_lock")).isTrue();
    }

    @Test
    void customConnectionFactoryIsRejectedWithRemedy() {
        Postgres database = Postgres.create("custom");
        ConnectionFactory customFactory = ConnectionFactories.get(database.r2dbcUrl());
        String[] suggestedProperties = {
            "spring.datasource.url=" + database.jdbcUrl(), "spring.datasource.username=postgres"
        };

        assertThatThrownBy(withBean(Bank.withProperties(), ConnectionFactory.class, customFactory)::run)
                .rootCause()
                .hasMessageContaining("does not expose its options. Set spring.datasource.url");
        assertThatThrownBy(withBean(
                        Bank.withProperties(suggestedProperties).properties("spring.datasource.hikari.schema=books"),
                        ConnectionFactory.class,
                        customFactory)::run)
                .rootCause()
                .hasMessageContaining("would ignore spring.datasource.hikari.schema");

        acquireLock(withBean(Bank.withProperties(suggestedProperties), ConnectionFactory.class, customFactory));
    }

    @Test
    void missingDriverIsReported() {
        new ApplicationContextRunner()
                .withClassLoader(new FilteredClassLoader(org.postgresql.Driver.class))
                .withUserConfiguration(EmptyApplication.class)
                .withPropertyValues(
                        "coordination.store=jdbc",
                        "spring.r2dbc.url=" + Postgres.create("driverless").r2dbcUrl())
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("Add the dependency org.postgresql:postgresql."));
    }

    static void acquireLock(SpringApplicationBuilder application) {
        try (ConfigurableApplicationContext bank = application.run()) {
            assertThat(bank.getBean(Accounts.class)
                            .runLockedWithoutWait("a", Mono.just("held"))
                            .block())
                    .isEqualTo("held");
        }
    }

    static <T> SpringApplicationBuilder withBean(SpringApplicationBuilder application, Class<T> type, Object bean) {
        return application.initializers(
                context -> ((GenericApplicationContext) context).registerBean(type, () -> type.cast(bean)));
    }

    /** Resolves a class whose package differs between Spring Boot 3 and 4. */
    static Class<?> resolveBootClass(String... names) {
        return Stream.of(names)
                .map(name -> "org.springframework.boot." + name)
                .filter(name -> ClassUtils.isPresent(name, null))
                .findFirst()
                .map(name -> ClassUtils.resolveClassName(name, null))
                .orElseThrow();
    }
}
