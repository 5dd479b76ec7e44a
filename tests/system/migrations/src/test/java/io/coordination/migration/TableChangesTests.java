package io.coordination.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.jdbc.ScriptGenerator;
import io.coordination.jdbc.internal.connection.BorrowedConnections;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableChange;
import io.coordination.jdbc.internal.schema.TableInitializer;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.schema.TableUpgrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.FileSystemResource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Generates the scripts of a future release that changes tables, and runs them on the tables of earlier releases. */
class TableChangesTests {

    private static final List<TableChange> CHANGES = new ArrayList<>(TableChange.ALL);

    @TempDir
    static Path future;

    @BeforeAll
    static void generateScripts() throws IOException {
        CHANGES.add(new TableChange("9.9", "coordination_outbox_log", "extra", "text /*! (100000) */"));
        CHANGES.add(new TableChange("9.9", "coordination_lock", "extra", "varchar(8) default 'a;b' not null"));

        for (var file : new ScriptGenerator(CHANGES).files().entrySet()) {
            Path path = future.resolve(ScriptGenerator.FOLDER).resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }

    /** Each tool makes the changes in one database. In that of another tool, it finds them made. */
    @ParameterizedTest
    @EnumSource
    void allToolsMakeTheSameChangesOnce(Server server) throws Exception {
        Database byInitializer = Database.ofRelease("0.3", server);
        Database byFlyway = Database.ofRelease("0.3", server);
        Database byLiquibase = Database.ofRelease("0.3", server);

        initializeSchema(byInitializer);
        runScript(byInitializer);
        runFlyway(byFlyway);
        runLiquibase(byLiquibase);
        List<String> expected = byInitializer.describeSchema();

        assertThat(expected)
                .anyMatch(line -> line.startsWith("coordination_outbox_log extra "))
                .isEqualTo(byFlyway.describeSchema())
                .isEqualTo(byLiquibase.describeSchema());

        runFlyway(byLiquibase);
        initializeSchema(byLiquibase);
        assertThat(byLiquibase.describeSchema()).isEqualTo(expected);
    }

    @ParameterizedTest
    @EnumSource
    void tablesWithoutTheChangesFailTheStart(Server server) throws IOException {
        Database database = Database.ofRelease("0.3", server);

        assertThatThrownBy(() -> Shop.start(database, List.of(Shop.class)))
                .rootCause()
                .hasMessageContaining(" lacks ");
    }

    /** {@code ShippedScriptsTests} verifies that the script is the released one. */
    @ParameterizedTest
    @EnumSource
    void everyFeatureWorksOnTheTablesOfRelease04(Server server) throws IOException {
        assertEveryFeatureWorks(Database.ofRelease("0.4", server).runScript(server.releaseScript("0.4")));
    }

    private static void assertEveryFeatureWorks(Database database) {
        List<String> released = database.describeSchema();

        try (ConfigurableApplicationContext context = Shop.start(database, List.of(Shop.EarlyBean.class, Shop.class))) {
            Shop.useEveryFeature(context);
        }

        assertThat(database.describeSchema()).isEqualTo(released);
    }

    private static void initializeSchema(Database database) throws SQLException {
        try (var initializer =
                new TableInitializer(BorrowedConnections.ofCaller(database.dataSource()), () -> {}, List.of())) {
            initializer.create(new TableSet(Feature.TIMER, Feature.TIMER.defaultName));
        }
        // Only the scripts still create the table of release 0.6, which is no longer used
        database.runScript(database.server().releaseScript("0.6"));
        try (Connection connection = database.dataSource().getConnection()) {
            new TableUpgrade(CHANGES, new TableSet(Feature.LOCK, Feature.LOCK.defaultName)).run(connection);
        }
    }

    private static void runScript(Database database) {
        new ResourceDatabasePopulator(
                        new FileSystemResource(future.resolve(database.server().releaseScript("9.9"))))
                .execute(database.dataSource());
    }

    private static void runFlyway(Database database) {
        Flyway.configure()
                .dataSource(database.dataSource())
                .locations("filesystem:"
                        + future.resolve(database.server().allTablesScript()).getParent())
                .baselineOnMigrate(true)
                .load()
                .migrate();
    }

    private static void runLiquibase(Database database) throws Exception {
        try (Liquibase liquibase = new Liquibase(
                ScriptGenerator.FOLDER + "/liquibase.yaml",
                new DirectoryResourceAccessor(future),
                new JdbcConnection(database.dataSource().getConnection()))) {
            liquibase.update();
        }
    }
}
