package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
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
 * Verifies the per-database scripts and the Liquibase changelog, which are generated from the per-feature scripts. Run
 * with {@code -Dscripts=write} to regenerate them.
 */
class ShippedScriptsTests {

    private static final String FOLDER = "io/coordination/jdbc";
    private static final Path CURRENT_SCRIPTS = Path.of("src/main/resources", FOLDER);
    private static final List<String> DATABASES = List.of("postgresql", "mysql", "mariadb", "h2");
    private static final Pattern TABLE = Pattern.compile("create table if not exists (\\w+)");

    /** Only MySQL and MariaDB read these comments, and some tools remove them. */
    private static final Pattern MYSQL_COMMENT = Pattern.compile(" /\\*! (.*?) \\*/");

    private record Release(String name, List<String> addedScripts) {}

    private static final List<Release> RELEASES = List.of(
            new Release("0.1", List.of("lock.sql", "schema.sql", "inbox.sql", "state.sql")),
            new Release("0.2", List.of("outbox.sql", "mailbox.sql")),
            new Release("0.3", List.of("durable.sql", "operation.sql", "job.sql")));

    @Test
    void shippedFilesMatchGeneratedFiles() throws IOException {
        Map<Path, String> generated = generate();
        if ("write".equals(System.getProperty("scripts"))) {
            for (var file : generated.entrySet()) {
                Files.createDirectories(file.getKey().getParent());
                Files.writeString(file.getKey(), file.getValue());
            }
        }

        Stream<Path> sources = RELEASES.stream()
                .flatMap(knownRelease -> knownRelease.addedScripts().stream())
                .map(CURRENT_SCRIPTS::resolve);
        assertThat(files(CURRENT_SCRIPTS))
                .as("Each feature script must be listed in RELEASES")
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(sources, generated.keySet().stream()).toList());
        generated.forEach((file, text) -> assertThat(read(file))
                .as("%s. Run scripts/test ShippedScriptsTests -Dscripts=write", file)
                .isEqualTo(text));
    }

    @ParameterizedTest
    @MethodSource("io.coordination.jdbc.ReleasedTablesTests#releases")
    void scriptsCreateSameTablesAsReleasedJar(String release) throws IOException {
        int count = RELEASES.stream().map(Release::name).toList().indexOf(release) + 1;
        String scripts = RELEASES.stream()
                .limit(count)
                .map(knownRelease -> statements(knownRelease, "h2"))
                .collect(Collectors.joining());
        try (FileSystem jar = releaseJar(release)) {
            String released = files(jar.getPath(FOLDER)).stream()
                    .map(ShippedScriptsTests::read)
                    .collect(Collectors.joining());

            assertThat(tables(scripts)).isEqualTo(tables(released));
        }
    }

    @ParameterizedTest
    @MethodSource("io.coordination.jdbc.ReleasedTablesTests#releases")
    void releasedScriptsAreUnchanged(String release) throws IOException {
        try (FileSystem jar = releaseJar(release)) {
            Path folder = jar.getPath(FOLDER);
            for (Path file : files(folder)) {
                Path name = folder.relativize(file);
                if (name.startsWith("releases")) {
                    assertThat(read(CURRENT_SCRIPTS.resolve(name.toString())))
                            .as("%s. Flyway and Liquibase have stored its checksum. Add a new script instead", name)
                            .isEqualTo(read(file));
                }
            }
        }
    }

    private static Map<Path, String> generate() {
        Map<Path, String> files = new TreeMap<>();
        for (String database : DATABASES) {
            for (Release release : RELEASES) {
                files.put(
                        CURRENT_SCRIPTS.resolve("releases/" + database + "/" + release.name() + ".sql"),
                        "-- Creates the tables that release " + release.name()
                                + " of Coordination added, unless they exist.\n" + statements(release, database));
            }
            files.put(
                    CURRENT_SCRIPTS.resolve(database + "/R__coordination_tables.sql"),
                    "-- Creates all tables of Coordination, unless they exist.\n"
                            + RELEASES.stream()
                                    .map(release -> statements(release, database))
                                    .collect(Collectors.joining()));
        }
        files.put(CURRENT_SCRIPTS.resolve("liquibase.yaml"), changelog());
        return files;
    }

    private static String statements(Release release, String database) {
        String source = release.addedScripts().stream()
                .map(script -> "\n" + read(CURRENT_SCRIPTS.resolve(script)))
                .collect(Collectors.joining());
        boolean isMySql = database.equals("mysql") || database.equals("mariadb");
        return MYSQL_COMMENT.matcher(source).replaceAll(isMySql ? " $1" : "");
    }

    /** The logical path keeps the identity of a change set independent of how the application refers to this file. */
    private static String changelog() {
        StringBuilder text = new StringBuilder("""
                # Creates the tables of Coordination, with one change set for each release.
                databaseChangeLog:
                  - logicalFilePath: %s/liquibase.yaml
                """.formatted(FOLDER));
        for (Release release : RELEASES) {
            text.append("""
                      - changeSet:
                          id: "%s"
                          author: coordination
                          changes:
                    """.formatted(release.name()));
            DATABASES.forEach(database -> text.append("        - sqlFile: { dbms: %s, path: %s/releases/%s/%s.sql }\n"
                    .formatted(database, FOLDER, database, release.name())));
        }
        return text.toString();
    }

    private static List<String> tables(String sql) {
        return TABLE.matcher(sql)
                .results()
                .map(table -> table.group(1))
                .distinct()
                .sorted()
                .toList();
    }

    private static FileSystem releaseJar(String release) throws IOException {
        return FileSystems.newFileSystem(
                Path.of("../tests/compatibility/released", release, "coordination-spring-boot-starter.jar"));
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
