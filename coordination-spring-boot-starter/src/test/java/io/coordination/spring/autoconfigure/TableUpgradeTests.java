package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.jdbc.JobDatabases;
import io.coordination.jdbc.ScriptGenerator;
import io.coordination.jdbc.StoreSource;
import io.coordination.jdbc.internal.connection.BorrowedConnections;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableChange;
import io.coordination.jdbc.internal.schema.TableInitializer;
import io.coordination.jdbc.internal.schema.TableSet;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Tests how {@code initialize-schema} changes a table that an earlier release created. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class TableUpgradeTests {

    private static final List<TableChange> CHANGES = List.of(
            new TableChange("9.9", "coordination_job", "of_another_script", "bigint"),
            new TableChange("9.9", "coordination_fence", "note", "varchar(8) default 'none' not null"));

    private static void initialize(DataSource database, String table, List<TableChange> changes) {
        new TableInitializer(BorrowedConnections.ofCaller(database), () -> {}, changes)
                .create(new TableSet(Feature.FENCE, table));
    }

    private static DataSource withReleasedTable(String server, String table) {
        DataSource database = new DriverManagerDataSource(
                server.equals("H2") ? "jdbc:h2:mem:upgrade;DB_CLOSE_DELAY=-1" : JobDatabases.url(server));
        new JdbcTemplate(database).execute("create schema if not exists billing");
        initialize(database, table, List.of());
        new JdbcTemplate(database)
                .execute("insert into " + table + " (id, lock_name, lock_key, token) values ('1', 'seat', '', 7)");
        return database;
    }

    private static List<String> notes(DataSource database, String table) {
        return new JdbcTemplate(database).queryForList("select note from " + table, String.class);
    }

    @ParameterizedTest
    @StoreSource
    void newTableNeedsNoChange(String server, CapturedOutput output) {
        DataSource database = withReleasedTable(server, "older_fence");

        initialize(database, "new_fence", CHANGES);

        assertThat(notes(database, "new_fence")).isEmpty();
        assertThat(output).doesNotContain("alter table new_fence");
    }

    @ParameterizedTest
    @StoreSource
    void changesAreMadeOnceAndKeepTheRows(String server, CapturedOutput output) {
        // The same name in another schema must not count as changed
        for (String table : List.of("Fences_" + "x".repeat(56), "billing.Fences_" + "x".repeat(56))) {
            DataSource database = withReleasedTable(server, table);

            initialize(database, table, CHANGES);
            initialize(database, table, CHANGES);

            assertThat(notes(database, table)).containsExactly("none");
            assertThat(output.getAll().lines())
                    .filteredOn(line -> line.contains("Updated a table") && line.contains(" " + table + " "))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL"})
    void instancesThatStartTogetherShareTheChange(String server) {
        DataSource database = withReleasedTable(server, "shared_fence");

        Stream.generate(() -> CompletableFuture.runAsync(
                        () -> initialize(database, "shared_fence", CHANGES), task -> new Thread(task).start()))
                .limit(4)
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(notes(database, "shared_fence")).containsExactly("none");
    }

    @ParameterizedTest
    @StoreSource({"H2", "POSTGRESQL", "MARIADB", "MYSQL"})
    void busyTableIsChangedByALaterStart(String server) throws SQLException {
        DataSource database = withReleasedTable(server, "busy_fence");
        try (Connection running = database.getConnection();
                Connection starting = database.getConnection()) {
            running.setAutoCommit(false);
            starting.setAutoCommit(false);
            DataSource startingInstance = new SingleConnectionDataSource(starting, true);
            JdbcTemplate transaction = new JdbcTemplate(new SingleConnectionDataSource(running, true));
            transaction.update("update busy_fence set token = 8");

            assertThatThrownBy(() -> initialize(startingInstance, "busy_fence", CHANGES))
                    .hasMessageContaining("run this yourself: alter table busy_fence add column note");

            running.commit();
            initialize(startingInstance, "busy_fence", CHANGES);
            assertThat(notes(database, "busy_fence")).containsExactly("none");

            transaction.update("update busy_fence set token = 9");
            assertThatNoException()
                    .as("A table that is up to date needs no lock")
                    .isThrownBy(() -> initialize(startingInstance, "busy_fence", CHANGES));
        }
    }

    /** Without a precaution, H2 loses rows in some of these rounds. */
    @Test
    void rowsThatAreWrittenDuringAChangeAreKept() {
        for (int round = 0; round < 10; round++) {
            String table = "written_fence_" + round;
            DataSource database = withReleasedTable("H2", table);
            AtomicInteger written = new AtomicInteger(1);
            AtomicBoolean isChanged = new AtomicBoolean();
            List<CompletableFuture<Void>> writers = Stream.generate(() -> CompletableFuture.runAsync(
                            () -> writeUntil(isChanged, database, table, written), task -> new Thread(task).start()))
                    .limit(2)
                    .toList();
            await().pollInterval(Duration.ofMillis(1)).until(() -> written.get() > 10);

            initialize(database, table, CHANGES.subList(1, 2));

            isChanged.set(true);
            writers.forEach(CompletableFuture::join);
            assertThat(new JdbcTemplate(database).queryForObject("select count(*) from " + table, Integer.class))
                    .isEqualTo(written.get());
            assertThat(new JdbcTemplate(database).update("update " + table + " set note = 'writable'"))
                    .isEqualTo(written.get());
        }
    }

    @Test
    void scriptForH2RefusesWritesUntilItHasRunToItsEnd() {
        JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:mem:script;DB_CLOSE_DELAY=-1"));
        jdbc.execute("create table coordination_fence as select 7 as token");
        String script = new ScriptGenerator(CHANGES.subList(1, 2)).files().get("releases/h2/9.9.sql");
        String insert = "insert into coordination_fence (token) values (8)";

        jdbc.execute(script.substring(0, script.lastIndexOf("execute immediate")));
        assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> jdbc.update(insert));

        jdbc.execute(script);
        jdbc.update(insert);
        assertThat(jdbc.queryForList("select concat(token, note) from coordination_fence", String.class))
                .containsExactlyInAnyOrder("7none", "8none");
    }

    private static void writeUntil(AtomicBoolean isDone, DataSource database, String table, AtomicInteger written) {
        while (!isDone.get()) {
            try {
                written.addAndGet(new JdbcTemplate(database)
                        .update(
                                "insert into " + table + " (id, lock_name, lock_key, token) values (?, 'seat', '', 7)",
                                UUID.randomUUID().toString()));
            } catch (DataAccessException refused) {
                // A write that fails is not lost in silence
            }
        }
    }
}
