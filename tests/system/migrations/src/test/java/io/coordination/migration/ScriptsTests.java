package io.coordination.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.autoconfigure.AutomaticTables;
import io.coordination.support.server.ServerProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.core.io.ClassPathResource;

/** Verifies that the SQL scripts produce the same schema as {@code initialize-schema: always}. */
class ScriptsTests {

    @ParameterizedTest
    @EnumSource
    void oneScriptCreatesAllTables(Server server) {
        assertThat(server.createEmptyDatabase()
                        .runScript(server.allTablesScript())
                        .describeSchema())
                .isEqualTo(Database.automaticSchema(server))
                .contains("coordination_outbox_delivery unique key_id log_position")
                .anyMatch(line -> line.startsWith("coordination_job state "));
    }

    @ParameterizedTest
    @EnumSource
    void releaseScriptsCreateAllTables(Server server) {
        Database database = server.createEmptyDatabase().runScriptsSince("0.1");

        assertThat(database.describeSchema()).isEqualTo(Database.automaticSchema(server));
    }

    @ParameterizedTest
    @EnumSource
    void laterScriptsUpdateTablesOfRelease02(Server server) throws IOException {
        Database database = Database.ofRelease("0.2", server).runScriptsSince("0.3");

        assertThat(database.describeSchema()).isEqualTo(Database.automaticSchema(server));
    }

    /**
     * With an application column, ids are computed differently, so existing locks, tokens and states would not be
     * found.
     */
    @ParameterizedTest
    @EnumSource
    void tablesOfRelease01GetNoApplicationColumn(Server server) throws IOException {
        Database database = Database.ofRelease("0.1", server).runScriptsSince("0.2");
        List<String> expected = Database.automaticSchema(server).stream()
                .filter(line -> !line.matches("coordination_(lock|fence|state) application .*"))
                // A column that was added later is one position further to the front
                .map(line -> line.replaceFirst("^(coordination_fence used_at .*) 6$", "$1 5"))
                .toList();
        assertThat(database.describeSchema()).isEqualTo(expected);

        AutomaticTables.create(database.runScript(server.allTablesScript()).dataSource());
        assertThat(database.describeSchema()).isEqualTo(expected);
    }

    @Test
    void psqlRunsTheScripts() throws Exception {
        Path psql = ServerProgram.POSTGRESQL.find().resolveSibling("psql");
        Database database = Server.POSTGRESQL.createEmptyDatabase();

        runScriptsWithClient(
                database,
                psql.toString(),
                "-X",
                "-v",
                "ON_ERROR_STOP=1",
                address(database).toString());
    }

    @Test
    void mariaDbClientRunsTheScripts() throws Exception {
        Database database = Server.MARIADB.createEmptyDatabase();
        Path client = Path.of(database.jdbc().queryForObject("select @@basedir", String.class), "bin", "mariadb");
        URI address = address(database);

        runScriptsWithClient(
                database,
                client.toString(),
                "--no-defaults",
                "--skip-ssl",
                "--host=127.0.0.1",
                "--port=" + address.getPort(),
                "--user=root",
                address.getPath().substring(1));
    }

    private static URI address(Database database) {
        return URI.create(database.url().substring("jdbc:".length()));
    }

    /**
     * Runs the scripts with a command-line client. The all-tables script runs when some tables already exist, and the
     * last release script runs when all of them exist.
     */
    private static void runScriptsWithClient(Database database, String... command) throws Exception {
        Server server = database.server();
        Process client = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream input = client.getOutputStream()) {
            for (String script : List.of(
                    server.releaseScript("0.1"),
                    server.releaseScript("0.2"),
                    server.allTablesScript(),
                    server.releaseScript("0.3"))) {
                input.write(new ClassPathResource(script).getContentAsByteArray());
            }
        }
        String output = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(client.waitFor()).as(output).isZero();
        assertThat(database.describeSchema()).isEqualTo(Database.automaticSchema(server));
    }
}
