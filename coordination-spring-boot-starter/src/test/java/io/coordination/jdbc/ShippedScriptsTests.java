package io.coordination.jdbc;

import static io.coordination.jdbc.ScriptGenerator.FOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.jdbc.internal.schema.TableChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies the per-database scripts and the Liquibase changelog, which {@link ScriptGenerator} generates. Run with
 * {@code -Dscripts=write} to regenerate them.
 */
class ShippedScriptsTests {

    private static final Path CURRENT_SCRIPTS = Path.of("src/main/resources", FOLDER);
    private static final Pattern TABLE = Pattern.compile("create table if not exists (\\w+)");

    private final ScriptGenerator generator = new ScriptGenerator(TableChange.ALL);

    @Test
    void shippedFilesMatchGeneratedFiles() throws IOException {
        Map<Path, String> generated = new TreeMap<>();
        generator.files().forEach((name, text) -> generated.put(CURRENT_SCRIPTS.resolve(name), text));
        if ("write".equals(System.getProperty("scripts"))) {
            for (var file : generated.entrySet()) {
                Files.createDirectories(file.getKey().getParent());
                Files.writeString(file.getKey(), file.getValue());
            }
        }

        Stream<Path> sources = ScriptGenerator.FEATURE_SCRIPTS.values().stream()
                .flatMap(List::stream)
                .map(CURRENT_SCRIPTS::resolve);
        assertThat(files(CURRENT_SCRIPTS))
                .as("Each feature script must be listed in ScriptGenerator")
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(sources, generated.keySet().stream()).toList());
        generated.forEach((file, text) -> assertThat(read(file))
                .as("%s. Run scripts/test ShippedScriptsTests -Dscripts=write", file)
                .isEqualTo(text));
    }

    @ParameterizedTest
    @MethodSource("io.coordination.jdbc.ReleasedTablesTests#releases")
    void scriptsCreateSameTablesAsRelease(String release) throws IOException {
        String scripts = generator.releases().stream()
                .takeWhile(knownRelease -> knownRelease.compareTo(release) <= 0)
                .map(knownRelease -> generator.statements(knownRelease, "h2"))
                .collect(Collectors.joining());
        String released = files(ReleasedTablesTests.scriptsOf(release)).stream()
                .map(ShippedScriptsTests::read)
                .collect(Collectors.joining());

        assertThat(tables(scripts)).isEqualTo(tables(released));
    }

    @ParameterizedTest
    @MethodSource("io.coordination.jdbc.ReleasedTablesTests#releases")
    void releasedScriptsAreUnchanged(String release) throws IOException {
        Path folder = ReleasedTablesTests.scriptsOf(release);
        for (Path file : files(folder)) {
            Path name = folder.relativize(file);
            if (name.startsWith("releases")) {
                assertThat(read(CURRENT_SCRIPTS.resolve(name)))
                        .as("%s. Flyway and Liquibase have stored its checksum. Add a new script instead", name)
                        .isEqualTo(read(file));
            }
        }
    }

    private static List<String> tables(String sql) {
        return TABLE.matcher(sql)
                .results()
                .map(table -> table.group(1))
                .distinct()
                .sorted()
                .toList();
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.filter(file -> file.toString().matches(".*\\.(sql|yaml)"))
                    .toList();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
