package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.runtime.internal.Digests;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.support.rowset.ResultSetWrappingSqlRowSetMetaData;

/**
 * Describes the format of one of the starter's tables in a database.
 *
 * @param application the application that owns the rows, or an empty string if all applications share them. Tables from
 *     the first release have no application column, and adding one later would hide their rows
 * @param charset the character set of the informational columns, or a subset of it
 */
public record TableFormat(Dialect dialect, String application, Charset charset) {

    public static TableFormat of(Session jdbc, String table, String application) {
        Dialect dialect = jdbc.dialect();
        boolean isShared = application.isEmpty() || !hasColumn(jdbc, table, "application");
        return new TableFormat(dialect, isShared ? "" : application, dialect.charset(jdbc, table));
    }

    public static boolean hasColumn(Session jdbc, String table, String column) {
        ResultSetExtractor<Boolean> extractor =
                rows -> Arrays.stream(new ResultSetWrappingSqlRowSetMetaData(rows.getMetaData()).getColumnNames())
                        .anyMatch(column::equalsIgnoreCase);
        return Objects.requireNonNull(jdbc.query("select * from " + table + " where id = ''", extractor));
    }

    /**
     * Returns the primary key of the row for the given strings. The key is a digest, because the strings may be too
     * long for an index, and some databases ignore case, accents or trailing spaces when comparing. The strings
     * themselves are stored in informational columns, which exist only for people who inspect the table.
     */
    public String id(List<String> parts) {
        return digest(withApplicationPrefix(application, parts));
    }

    public static String digest(List<String> parts) {
        return HexFormat.of().formatHex(Digests.of("SHA-256", encode(parts)));
    }

    /** Returns the hex-encoded prefix of the digest input that is common to all ids with the given first string. */
    public String digestInputPrefix(String first) {
        return HexFormat.of().formatHex(encode(withApplicationPrefix(application, List.of(first))));
    }

    private static byte[] encode(List<String> parts) {
        ByteArrayOutputStream encoded = new ByteArrayOutputStream(64);
        for (String text : parts) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            encoded.writeBytes((bytes.length + ":").getBytes(StandardCharsets.US_ASCII));
            encoded.writeBytes(bytes);
        }
        return encoded.toByteArray();
    }

    /** Replaces the characters that the informational columns cannot store with question marks. */
    public String replaceUnsupportedCharacters(String text) {
        return charset.equals(StandardCharsets.UTF_8) ? text : new String(text.getBytes(charset), charset);
    }

    /** Prepends the given application-specific value to the strings, unless all applications share the rows. */
    List<String> withApplicationPrefix(String first, List<String> parts) {
        List<String> all = new ArrayList<>(parts);
        if (!application.isEmpty()) {
            all.add(0, first);
        }
        return all;
    }

    /** Returns the suffix for the column list of an insert. */
    public String columnSuffix() {
        return application.isEmpty() ? "" : ", application";
    }

    /** Returns the suffix for the value list of an insert. */
    public String valueSuffix() {
        return application.isEmpty() ? "" : ", " + applicationLiteral();
    }

    /** Returns a condition for the rows that were inserted with {@link #valueSuffix}. */
    public String ownRows() {
        return application.isEmpty() ? "application is null" : "application = " + applicationLiteral();
    }

    private String applicationLiteral() {
        return "'" + application.replaceAll("[^\\w .:-]", "?") + "'";
    }

    public HighWaterMarkUpdate toUpdate(
            String table, List<String> keyColumns, List<String> key, String column, long number, String operator) {

        List<String> columns = new ArrayList<>(List.of("id"));
        columns.addAll(withApplicationPrefix("application", keyColumns));
        columns.add(column);
        List<Object> values = new ArrayList<>(List.of(id(key)));
        withApplicationPrefix(application, key).forEach(text -> values.add(replaceUnsupportedCharacters(text)));
        values.add(number);
        return new HighWaterMarkUpdate(table, columns, values, operator);
    }
}
