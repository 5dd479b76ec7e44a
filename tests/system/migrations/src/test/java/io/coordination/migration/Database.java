package io.coordination.migration;

import io.coordination.spring.autoconfigure.AutomaticTables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** One database on a server. */
record Database(Server server, String url) {

    private static final Map<Server, List<String>> AUTOMATIC_SCHEMAS = new EnumMap<>(Server.class);

    /** Returns the schema that {@code initialize-schema: always} creates in an empty database. */
    static List<String> automaticSchema(Server server) {
        return AUTOMATIC_SCHEMAS.computeIfAbsent(server, unused -> {
            Database database = server.createEmptyDatabase();
            AutomaticTables.create(database.dataSource());
            return database.describeSchema();
        });
    }

    /** Creates a database with the tables that a release creates. */
    static Database ofRelease(String release, Server server) throws IOException {
        ResourceDatabasePopulator scripts = new ResourceDatabasePopulator();
        // Keep the comments, as that release does, because MySQL and MariaDB execute them
        scripts.setBlockCommentStartDelimiter("/*-");
        try (Stream<Path> files = Files.list(Path.of("../../compatibility/released", release, "scripts"))) {
            files.filter(Files::isRegularFile)
                    .sorted()
                    .forEach(file -> scripts.addScript(new FileSystemResource(file)));
        }
        Database database = server.createEmptyDatabase();
        scripts.execute(database.dataSource());
        return database;
    }

    DataSource dataSource() {
        return new DriverManagerDataSource(url);
    }

    JdbcTemplate jdbc() {
        return new JdbcTemplate(dataSource());
    }

    /** Runs the scripts of this release and of all later ones. */
    Database runScriptsSince(String release) {
        Server.RELEASES
                .subList(Server.RELEASES.indexOf(release), Server.RELEASES.size())
                .forEach(later -> runScript(server.releaseScript(later)));
        return this;
    }

    Database runScript(String script) {
        return runScript(script, UnaryOperator.identity());
    }

    /** Runs a script as {@code spring.sql.init} does, which strips comments. */
    Database runScript(String script, UnaryOperator<String> sqlTransformer) {
        byte[] sql = sqlTransformer.apply(readResource(script)).getBytes(StandardCharsets.UTF_8);
        new ResourceDatabasePopulator(new ByteArrayResource(sql)).execute(dataSource());
        return this;
    }

    static String readResource(String resource) {
        try {
            return new ClassPathResource(resource).getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns one line for each column and each index of the starter's tables. */
    List<String> describeSchema() {
        return jdbc().execute((Connection connection) -> {
            TreeSet<String> lines = new TreeSet<>();
            TreeSet<String> tables = new TreeSet<>();
            jdbc().query(
                            "select table_name, column_name, data_type, character_maximum_length, is_nullable, column_default,"
                                    + " collation_name, ordinal_position from information_schema.columns"
                                    + " where table_schema = ? and lower(table_name) like 'coordination%'"
                                    // Only the scripts still create this table, which nothing uses
                                    + " and lower(table_name) <> 'coordination_fence_marker'",
                            row -> {
                                tables.add(row.getString(1));
                                List<String> values = new ArrayList<>();
                                for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                                    values.add(row.getString(column));
                                }
                                lines.add(String.join(" ", values));
                            },
                            connection.getSchema() == null ? connection.getCatalog() : connection.getSchema());
            for (String table : tables) {
                readIndexes(connection, table).values().forEach(index -> lines.add(table + index));
            }
            return lines.stream().map(line -> line.toLowerCase(Locale.ROOT)).toList();
        });
    }

    /** Returns the columns of each index, by index name. H2 generates different names for the same index. */
    private static Map<String, String> readIndexes(Connection connection, String table) throws SQLException {
        Map<String, String> indexes = new TreeMap<>();
        try (ResultSet row = connection.getMetaData().getIndexInfo(connection.getCatalog(), null, table, false, true)) {
            while (row.next()) {
                String name = row.getString("INDEX_NAME");
                indexes.putIfAbsent(name, row.getBoolean("NON_UNIQUE") ? " index" : " unique");
                indexes.merge(name, " " + row.getString("COLUMN_NAME"), String::concat);
            }
        }
        return indexes;
    }
}
