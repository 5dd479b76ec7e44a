package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.WithLock;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Resource;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.support.server.MariaDb;
import io.coordination.support.server.MySql;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests the warnings about a cluster in which each node accepts writes. One node is enough to cause them. */
@Tag("system")
@ExtendWith(OutputCaptureExtension.class)
class SeveralWritersTests {

    private static String galera;

    @RegisterExtension
    final Applications applications = new Applications();

    @Configuration(proxyBeanMethods = false)
    @EnableStarter(with = {"DataSource", "DataSourceTransactionManager", "Transaction"})
    static class Database {}

    static class Orders {

        @WithLock(name = "order")
        @Transactional
        public void ship() {}
    }

    @BeforeAll
    static void startGalera() throws IOException {
        galera = MariaDb.startGalera();
    }

    @AfterEach
    void resetSyncWait() {
        setSyncWait(0);
    }

    private static void setSyncWait(int value) {
        new JdbcTemplate(new DriverManagerDataSource(galera)).execute("set global wsrep_sync_wait = " + value);
    }

    private ApplicationContext start(String url, List<Class<?>> beans, String... properties) {
        return applications.start(
                "NONE",
                Stream.concat(Stream.of(Database.class), beans.stream()).toList(),
                Stream.concat(Stream.of("spring.datasource.url=" + url), Stream.of(properties))
                        .toArray(String[]::new));
    }

    private static List<String> healthProblems(ApplicationContext application) {
        Object problems =
                application.getBean(HealthIndicator.class).health().getDetails().getOrDefault("problems", List.of());
        return ((List<?>) problems)
                .stream()
                        .map(String::valueOf)
                        .filter(problem -> problem.contains("several writers"))
                        .toList();
    }

    @ParameterizedTest
    @CsvSource({"jdbc, false", "jdbc, true", "local, true"})
    void storeOrFencingOnGaleraWarnsAtStartup(String store, boolean isFenced, CapturedOutput log) {
        ApplicationContext application =
                start(galera, isFenced ? List.of(Orders.class) : List.of(), "coordination.store=" + store);

        assertThat(log).containsPattern("WARN.*several writers \\(Galera\\).*one node.*wsrep_sync_wait");
        assertThat(healthProblems(application)).singleElement().asString().contains("wsrep_sync_wait");
    }

    @Test
    void readsThatWaitEndTheWarning(CapturedOutput log) {
        setSyncWait(1);
        ApplicationContext application = start(galera, List.of(Orders.class));

        application.getBean(Orders.class).ship();

        assertThat(healthProblems(application)).isEmpty();
        assertThat(log).doesNotContain("several writers");
    }

    @Test
    void fallbackWarnsAlthoughReadsWait() {
        setSyncWait(1);
        new JdbcTemplate(new DriverManagerDataSource(galera)).execute("create database without_tables");
        ApplicationContext application = start(
                galera.replace("/coordination?", "/without_tables?"),
                List.of(Orders.class),
                "coordination.store=local",
                "coordination.jdbc.initialize-schema=never");

        assertThat(healthProblems(application)).singleElement().asString().startsWith("The fallback of fenced locks");
    }

    @Test
    void guardWarnsAlthoughReadsWait() {
        setSyncWait(1);
        ApplicationContext application = start(galera, List.of());

        checkToken(application);

        assertThat(healthProblems(application)).singleElement().asString().startsWith("JdbcFencingGuard");
    }

    private static void checkToken(ApplicationContext application) {
        JdbcFencingGuard guard = application.getBean(JdbcFencingGuard.class);
        application
                .getBean(TransactionTemplate.class)
                .executeWithoutResult(status -> guard.check(Resource.named("report"), new FencingToken(1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"MARIADB", "MYSQL"})
    void singleServerCausesNoWarning(String database, CapturedOutput log) {
        ApplicationContext application = start(applications.url(database), List.of(Orders.class));

        checkToken(application);

        assertThat(healthProblems(application)).isEmpty();
        assertThat(log).doesNotContain("several writers");
    }

    /** The member has its settings, but joins no group, which would take several seconds. */
    @Test
    void groupReplicationWarnsOnlyWithSeveralPrimariesAndStaleReads() {
        String url = MySql.url(applications.name);
        JdbcTemplate server = new JdbcTemplate(new DriverManagerDataSource(url));
        server.execute("install plugin group_replication soname 'group_replication.so'");
        try {
            assertThat(healthProblems(start(url, List.of()))).isEmpty();

            server.execute("set global group_replication_single_primary_mode = off");

            assertThat(healthProblems(start(url, List.of())))
                    .singleElement()
                    .asString()
                    .contains("group_replication_consistency to BEFORE");

            server.execute("set global group_replication_consistency = 'BEFORE'");

            assertThat(healthProblems(start(url, List.of()))).isEmpty();
        } finally {
            server.execute("set global group_replication_consistency = default");
            server.execute("uninstall plugin group_replication");
        }
    }
}
