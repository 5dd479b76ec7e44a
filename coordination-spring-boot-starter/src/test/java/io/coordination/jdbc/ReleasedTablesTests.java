package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.jdbc.internal.schema.TableChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that tables created by the current scripts work with every released version, as needed when an update is
 * rolled back.
 */
class ReleasedTablesTests {

    private static final String SCRIPTS_FOLDER = "io/coordination/jdbc";

    private record Column(String type, long length, boolean isRequired) {}

    static List<String> releases() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("../tests/compatibility/released"))) {
            return folders.map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    static Path scriptsOf(String release) {
        return Path.of("../tests/compatibility/released", release, "scripts");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void scriptsKeepReleasedColumnsCompatible(String release) throws Exception {
        Map<String, Column> released = columns(Stream.concat(
                readScripts(scriptsOf(release)),
                // Only these contain the columns that a release has added to an earlier table
                readScripts(scriptsOf(release).resolve("releases/h2"))));
        Map<String, Column> current = columns(Stream.concat(
                readScripts(Path.of("src/main/resources", SCRIPTS_FOLDER)),
                TableChange.ALL.stream().map(change -> change.statement(change.table()))));

        List<String> problems = new ArrayList<>();
        released.forEach((name, releasedColumn) -> {
            Column currentColumn = current.get(name);
            if (currentColumn == null) {
                problems.add("The column `" + name + "` of " + release
                        + " has been removed, but stored data and running instances need it."
                        + " Keep it in its script, or in TableChange.ALL.");
            } else if (!currentColumn.type().equals(releasedColumn.type())
                    || currentColumn.length() < releasedColumn.length()) {
                problems.add("The column `" + name + "` is " + currentColumn + " and no longer " + releasedColumn
                        + " as in " + release + ". Keep its type and its length.");
            }
        });
        current.forEach((name, currentColumn) -> {
            boolean isReleasedTable = released.keySet().stream()
                    .anyMatch(releasedName -> releasedName.startsWith(name.substring(0, name.indexOf('.') + 1)));
            if (isReleasedTable
                    && currentColumn.isRequired()
                    && !(released.containsKey(name) && released.get(name).isRequired())) {
                problems.add("The column `" + name + "` must have a default or allow null: instances of " + release
                        + " may not fill it.");
            }
        });

        assertThat(released).isNotEmpty();
        assertThat(problems).withFailMessage(() -> String.join("\n", problems)).isEmpty();
    }

    private static Stream<String> readScripts(Path folder) throws IOException {
        List<String> scripts = new ArrayList<>();
        try (Stream<Path> files = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
            for (Path script : files.filter(file -> file.toString().endsWith(".sql"))
                    .sorted()
                    .toList()) {
                scripts.add(Files.readString(script));
            }
        }
        return scripts.stream();
    }

    /** Returns the columns, keyed by {@code table.column}. */
    private static Map<String, Column> columns(Stream<String> scripts) throws SQLException {
        Map<String, Column> columns = new TreeMap<>();
        try (Connection h2 = DriverManager.getConnection("jdbc:h2:mem:");
                Statement statement = h2.createStatement()) {
            for (String script : scripts.toList()) {
                statement.execute(script);
            }
            try (ResultSet rows = statement.executeQuery(
                    "select lower(table_name || '.' || column_name), data_type, character_maximum_length,"
                            + " is_nullable = 'NO' and column_default is null from information_schema.columns where table_schema = 'PUBLIC'")) {
                while (rows.next()) {
                    columns.put(rows.getString(1), new Column(rows.getString(2), rows.getLong(3), rows.getBoolean(4)));
                }
            }
        }
        return columns;
    }
}
