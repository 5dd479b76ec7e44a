package io.coordination.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.jdbc.SpringTransactions;
import io.coordination.migration.Shop.EarlyBean;
import io.coordination.spring.autoconfigure.AutomaticTables;
import io.coordination.state.SharedStateStore;
import io.coordination.support.server.RealRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests Flyway and Liquibase with the configuration from the manual. */
@ExtendWith(OutputCaptureExtension.class)
class MigrationToolsTests {

    private static final String FLYWAY_PROFILE = "spring.profiles.active=flyway";

    @ImportAutoConfiguration({
        DataSourceAutoConfiguration.class,
        FlywayAutoConfiguration.class,
        LiquibaseAutoConfiguration.class
    })
    static class MigrationsOnlyConfiguration {}

    private static void migrate(Database database, String... properties) {
        Shop.start(database, List.of(MigrationsOnlyConfiguration.class), properties)
                .close();
    }

    @Test
    void configurationMatchesTheManual() throws IOException {
        List<String> examples = Pattern.compile("(?s)```yaml\n(.*?)```")
                .matcher(Files.readString(Path.of("../../../docs/production/tables.md")))
                .results()
                .map(example -> example.group(1))
                .toList();

        assertThat(examples).hasSize(3);
        assertThat(Database.readResource("application-flyway.yaml")).contains(examples.get(0));
        assertThat(Database.readResource("application-rollback.yaml")).contains(examples.get(1));
        assertThat(Database.readResource("db/changelog/db.changelog-master.yaml"))
                .contains(examples.get(2));
    }

    @ParameterizedTest
    @CsvSource({
        "flyway, H2, false",
        "flyway, POSTGRESQL, false",
        "flyway, MARIADB, true",
        "flyway, MYSQL, true",
        "liquibase, H2, true",
        "liquibase, POSTGRESQL, true",
        "liquibase, MARIADB, false",
        "liquibase, MYSQL, false"
    })
    void everyFeatureWorksOnFirstStartup(String tool, Server server, boolean isLazy, CapturedOutput output) {
        Database database = server.createEmptyDatabase();
        try (ConfigurableApplicationContext context = Shop.start(
                database,
                List.of(EarlyBean.class, Shop.class),
                "spring.profiles.active=" + tool,
                "spring.main.lazy-initialization=" + isLazy)) {
            Shop.useEveryFeature(context);
            assertThat(findBeansThatUseTables(context.getBeanFactory()))
                    .contains("coordinationNodeIdClaim", "coordinationJobStore", "coordinationMailbox")
                    .allMatch(bean -> hasMigrationDependency(context.getBeanFactory(), bean));
        }
        assertThat(database.describeSchema()).isEqualTo(Database.automaticSchema(server));
        assertThat(output).doesNotContain("from the jar of the starter");
    }

    /**
     * Returns the beans that use tables. They suppress some failures, so using a table before the migration might go
     * unnoticed.
     */
    private static List<String> findBeansThatUseTables(ConfigurableListableBeanFactory beans) {
        Pattern types = Pattern.compile(
                "io\\.coordination\\.(jdbc\\.\\w+|.*\\.(TableInitializerBean|LockConnections|JdbcWakeUps|NodeIdClaim|FallbackJobStore))");
        return Stream.of(beans.getSingletonNames())
                .filter(name ->
                        types.matcher(beans.getBean(name).getClass().getName()).matches())
                .filter(name -> !beans.isTypeMatch(name, SpringTransactions.class))
                .toList();
    }

    private static boolean hasMigrationDependency(ConfigurableListableBeanFactory beans, String bean) {
        Set<String> dependencies = new HashSet<>();
        addDependencies(beans, bean, dependencies);
        return dependencies.contains("flywayInitializer") || dependencies.contains("liquibase");
    }

    private static void addDependencies(ConfigurableListableBeanFactory beans, String bean, Set<String> found) {
        for (String dependency : beans.getDependenciesForBean(bean)) {
            if (found.add(dependency)) {
                addDependencies(beans, dependency, found);
            }
        }
    }

    @Test
    void stateStoreIsChosenAfterMigrationWithRedis(CapturedOutput output) {
        try (ConfigurableApplicationContext context = Shop.start(
                Server.H2.createEmptyDatabase(),
                List.of(EarlyBean.class, Shop.class),
                FLYWAY_PROFILE,
                "coordination.store=redis",
                "spring.data.redis.port=" + RealRedis.connections().getPort())) {
            assertThat(context.getBeansOfType(SharedStateStore.class)).hasSize(1);
            assertThat(output).contains("Shared states stay in the database");
        }
    }

    @ParameterizedTest
    @CsvSource({"flyway, POSTGRESQL", "flyway, MYSQL", "liquibase, POSTGRESQL", "liquibase, MARIADB"})
    void existingTablesAreAdoptedWithTheirRows(String tool, Server server) {
        Database database = server.createEmptyDatabase();
        if (tool.equals("flyway")) {
            migrate(database, "spring.flyway.enabled=true");
        }
        assertThat(database.describeSchema())
                .as("without the configuration from the manual")
                .isEmpty();
        AutomaticTables.create(database.dataSource());
        database.jdbc()
                .execute("insert into coordination_fence (id, lock_name, lock_key, token) values ('1', 'seat', '', 7)");
        database.jdbc().execute("drop table coordination_outbox_key");

        migrate(database, "spring.profiles.active=" + tool);
        migrate(database, "spring.profiles.active=" + tool);

        assertThat(database.describeSchema()).isEqualTo(Database.automaticSchema(server));
        assertThat(database.jdbc().queryForList("select token from coordination_fence", Long.class))
                .containsExactly(7L);
    }

    @Test
    void starterMigrationsUseNoVersionNumbers(@TempDir Path laterMigrations) throws IOException {
        Database database = Server.H2.createEmptyDatabase();
        migrate(database, FLYWAY_PROFILE);
        Files.writeString(laterMigrations.resolve("V2__sales.sql"), "create table sale (id bigint primary key);");

        migrate(
                database,
                FLYWAY_PROFILE,
                "spring.flyway.locations=classpath:db/migration,classpath:io/coordination/jdbc/h2,filesystem:"
                        + laterMigrations);

        assertThat(database.jdbc()
                        .queryForList(
                                "select \"version\" from \"flyway_schema_history\" where \"version\" is not null",
                                String.class))
                .containsExactlyInAnyOrder("1", "2");
    }

    @Test
    void olderReleaseStartsIfMissingMigrationsAreIgnored() {
        Database database = Server.H2.createEmptyDatabase();
        migrate(database, FLYWAY_PROFILE);

        assertThatThrownBy(() -> migrate(database, "spring.flyway.enabled=true"))
                .hasMessageContaining("coordination tables");
        migrate(database, "spring.flyway.enabled=true", "spring.profiles.active=rollback");
    }

    /** Simulates an earlier release, whose script has the same file name but creates fewer tables. */
    @Test
    void releasesWithDifferentTablesStartInAnyOrder(@TempDir Path earlierMigrations) throws IOException {
        Database database = Server.POSTGRESQL.createEmptyDatabase();
        Files.writeString(
                earlierMigrations.resolve("R__coordination_tables.sql"),
                Database.readResource(Server.POSTGRESQL.releaseScript("0.1")));
        String earlierRelease = "spring.flyway.locations=classpath:db/migration,filesystem:" + earlierMigrations;

        migrate(database, FLYWAY_PROFILE, earlierRelease);
        migrate(database, FLYWAY_PROFILE);
        migrate(database, FLYWAY_PROFILE, earlierRelease);

        assertThat(database.describeSchema()).isEqualTo(Database.automaticSchema(Server.POSTGRESQL));
    }

    @ParameterizedTest
    @EnumSource
    void flywayRunsCopiesOfReleaseScripts(Server server, @TempDir Path folder) throws IOException {
        Database database = server.createEmptyDatabase();
        for (String release : Server.RELEASES) {
            Files.writeString(
                    folder.resolve("V" + release + "__coordination.sql"),
                    Database.readResource(server.releaseScript(release)));
        }

        Flyway.configure()
                .dataSource(database.dataSource())
                .locations("filesystem:" + folder)
                .load()
                .migrate();

        assertThat(database.describeSchema()).isEqualTo(Database.automaticSchema(server));
    }
}
