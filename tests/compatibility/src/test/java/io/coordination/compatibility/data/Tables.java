package io.coordination.compatibility.data;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A {@link Store} for the tables in a database. A sample file contains the statements that create the tables, and one
 * insert for each row.
 *
 * @param escapedCharacters the characters that are escaped by doubling in a string literal
 */
record Tables(DataSource connections, String escapedCharacters) implements Store {

    private static final Pattern CREATE_TABLE_PATTERN = Pattern.compile("create table if not exists (\\w+)");
    private static final String STATEMENT_END = ";\n";

    @Override
    public void createTables(Build build) throws Exception {
        run(readScripts(build));
    }

    @Override
    public void save(Path sample, Build writer) throws Exception {
        StringBuilder sql = new StringBuilder(readScripts(writer));
        for (String name : CREATE_TABLE_PATTERN
                .matcher(sql)
                .results()
                .map(table -> table.group(1))
                .toList()) {
            new JdbcTemplate(connections)
                    .query("select * from " + name + " order by 2, 1", (row, number) -> toInsertStatement(name, row))
                    .forEach(sql::append);
        }
        Files.writeString(sample, sql);
    }

    @Override
    public void load(Path sample) throws Exception {
        run(Files.readString(sample));
    }

    /** Returns the name of the database in the paths of the scripts, such as {@code postgresql}. */
    static String vendorOf(DataSource database) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return connection.getMetaData().getDatabaseProductName().toLowerCase(Locale.ROOT);
        }
    }

    private String readScripts(Build build) throws Exception {
        String allTables = "io/coordination/jdbc/" + vendorOf(connections) + "/R__coordination_tables.sql";
        return new ClassPathResource(allTables, build.classLoader()).getContentAsString(StandardCharsets.UTF_8);
    }

    /** Uses one connection, because the scripts keep variables in their session. */
    private void run(String script) throws SQLException {
        try (Connection connection = connections.getConnection();
                Statement statement = connection.createStatement()) {
            for (String sql : script.split(STATEMENT_END)) {
                statement.execute(sql);
            }
        }
    }

    private String toInsertStatement(String table, ResultSet row) throws SQLException {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            values.add(
                    row.getObject(i) == null || row.getObject(i) instanceof Number
                            ? row.getString(i)
                            : quote(row.getString(i)));
        }
        return "insert into " + table + " values (" + String.join(", ", values) + ")" + STATEMENT_END;
    }

    private String quote(String text) {
        String escaped = text;
        for (String character : escapedCharacters.split("")) {
            escaped = escaped.replace(character, character + character);
        }
        return "'" + escaped + "'";
    }
}
