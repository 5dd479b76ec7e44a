package io.coordination.jdbc;

import io.coordination.jdbc.internal.dialect.Catalog;
import io.coordination.jdbc.internal.dialect.DatabaseProduct;
import io.coordination.jdbc.internal.schema.TableChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;

/** Generates the scripts for each database and the Liquibase changelog from the feature scripts and the changes. */
public record ScriptGenerator(List<TableChange> changes) {

    public static final String FOLDER = "io/coordination/jdbc";

    /** The scripts that each release added. */
    static final Map<String, List<String>> FEATURE_SCRIPTS = Map.of(
            "0.1",
            List.of("lock.sql", "schema.sql", "inbox.sql", "state.sql"),
            "0.2",
            List.of("outbox.sql", "mailbox.sql"),
            "0.3",
            List.of("durable.sql", "operation.sql", "job.sql"),
            "0.4",
            List.of("timer.sql"),
            "0.6",
            List.of("marker.sql"));

    private static final List<String> DATABASES = List.of("postgresql", "mysql", "mariadb", "h2");

    /** Only MySQL and MariaDB read these comments, and some tools remove them. */
    private static final Pattern MYSQL_COMMENT = Pattern.compile(" /\\*! (.*?) \\*/");

    /** Returns the releases that add or change a table, oldest first. */
    public List<String> releases() {
        return Stream.concat(FEATURE_SCRIPTS.keySet().stream(), changes.stream().map(TableChange::release))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the text of each file, by its path below {@link #FOLDER}. */
    public Map<String, String> files() {
        Map<String, String> files = new LinkedHashMap<>();
        for (String database : DATABASES) {
            for (String release : releases()) {
                String header =
                        changes.stream().noneMatch(change -> change.release().equals(release))
                                ? "-- Creates the tables that release %s of Coordination added, unless they exist.\n"
                                : "-- Updates the tables of Coordination for release %s.\n";
                files.put(
                        "releases/" + database + "/" + release + ".sql",
                        header.formatted(release) + statements(release, database));
            }
            files.put(
                    database + "/R__coordination_tables.sql",
                    "-- Creates all tables of Coordination, unless they exist.\n"
                            + releases().stream()
                                    .map(release -> statements(release, database))
                                    .collect(Collectors.joining()));
        }
        files.put("liquibase.yaml", changelog());
        return files;
    }

    String statements(String release, String database) {
        Catalog catalog = Catalog.of(DatabaseProduct.valueOf(database.toUpperCase(Locale.ROOT)));
        Stream<String> creations = FEATURE_SCRIPTS.getOrDefault(release, List.of()).stream()
                .map(script -> withSettingsFor(catalog, read(script)));
        Stream<String> alterations = changes.stream()
                .filter(change -> change.release().equals(release))
                .map(change -> conditionalStatement(catalog, change));
        return Stream.concat(creations, alterations).map(sql -> "\n" + sql).collect(Collectors.joining());
    }

    private static String withSettingsFor(Catalog catalog, String sql) {
        return MYSQL_COMMENT.matcher(sql).replaceAll(catalog == Catalog.MYSQL ? " $1" : "");
    }

    /** Semicolons are only at the ends of lines or inside plain quotes, so that every tool splits the script alike. */
    private static String conditionalStatement(Catalog catalog, TableChange change) {
        String count = catalog.countColumns(change.table(), change.column());
        String statement = withSettingsFor(catalog, change.statement(change.table()));
        String sql = switch (catalog) {
            case POSTGRESQL ->
                "do %s;\n".formatted(quote("begin if (%s) = 0 then %s; end if; end".formatted(count, statement)));
            case MYSQL -> """
                    set @coordination_change = if((%s) = 0, %s, 'do 0');
                    prepare coordination_change from @coordination_change;
                    execute coordination_change;
                    deallocate prepare coordination_change;
                    """.formatted(count, quote(statement));
            case H2 -> guardedOnH2(change, count, statement);
        };
        return "-- Changes " + change.table() + ", unless that has been done.\n" + sql;
    }

    private static String guardedOnH2(TableChange change, String count, String statement) {
        String ifMissing = "execute immediate casewhen((%s) = 0, %s, 'set @unchanged = 1');\n";

        String guard = "alter table %1$s add constraint if not exists %1$s_is_being_changed check (false) nocheck"
                .formatted(change.table());
        String awaitEarlierStatements =
                ("set @waited = (select attempt from system_range(1, 9000000000000000000) attempts(attempt)"
                                + " where not exists (select attempt from INFORMATION_SCHEMA.SESSIONS other, INFORMATION_SCHEMA.SESSIONS own"
                                + " where own.SESSION_ID = session_id() and other.SESSION_ID <> own.SESSION_ID"
                                + " and other.EXECUTING_STATEMENT_START <= own.EXECUTING_STATEMENT_START"
                                + " and locate(upper('%s'), upper(other.EXECUTING_STATEMENT)) > 0) fetch first row only)")
                        .formatted(change.table());
        return "-- The constraint refuses inserts and updates meanwhile, because H2 would lose them.\n"
                + "-- The query then waits for the statements that began before the constraint existed.\n"
                + ifMissing.formatted(count, quote(guard))
                + ifMissing.formatted(count, quote(awaitEarlierStatements))
                + ifMissing.formatted(count, quote(statement))
                + "alter table %1$s drop constraint if exists %1$s_is_being_changed;\n".formatted(change.table());
    }

    private static String quote(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** The logical path keeps the identity of a change set independent of how the application refers to this file. */
    private String changelog() {
        StringBuilder text = new StringBuilder("""
                # Creates the tables of Coordination, with one change set for each release.
                databaseChangeLog:
                  - logicalFilePath: %s/liquibase.yaml
                """.formatted(FOLDER));
        for (String release : releases()) {
            text.append("""
                      - changeSet:
                          id: "%s"
                          author: coordination
                          changes:
                    """.formatted(release));
            DATABASES.forEach(database -> text.append("        - sqlFile: { dbms: %s, path: %s/releases/%s/%s.sql }\n"
                    .formatted(database, FOLDER, database, release)));
        }
        return text.toString();
    }

    private static String read(String script) {
        try {
            return new ClassPathResource(FOLDER + "/" + script)
                    .getContentAsString(StandardCharsets.UTF_8)
                    .replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
