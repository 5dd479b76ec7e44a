package io.coordination.jdbc;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.support.rowset.ResultSetWrappingSqlRowSetMetaData;

/**
 * How a database has one of our tables.
 *
 * @param application owner of the rows; empty if all applications share them. Tables of the first release have no column for it, and one that is added later would hide their rows
 * @param charset that of the columns that only people read, or a smaller one
 */
record TableFormat(Dialect dialect, String application, Charset charset) {

    private static final String PART = "[A-Za-z_][A-Za-z0-9_]{0,62}";
    private static final Pattern NAME = Pattern.compile("(?:" + PART + "\\.)?" + PART);

    /** The name becomes part of statements, so it must be a plain identifier. */
    static void requireName(String table, String kind) {
        if (!NAME.matcher(table).matches()) {
            throw new IllegalArgumentException(
                    "The name of " + kind + " table begins with a letter or an underscore and has at"
                            + " most 63 letters, digits and underscores; a schema of the same kind and a dot may come before it.");
        }
    }

    static TableFormat of(JdbcOperations jdbc, String table, String application) {
        Dialect dialect = Dialect.of(jdbc);
        boolean isShared = application.isEmpty() || !hasApplication(jdbc, table);
        return new TableFormat(dialect, isShared ? "" : application, charset(dialect.characterSet(jdbc, table)));
    }

    private static boolean hasApplication(JdbcOperations jdbc, String table) {
        ResultSetExtractor<Boolean> find =
                rows -> Arrays.stream(new ResultSetWrappingSqlRowSetMetaData(rows.getMetaData()).getColumnNames())
                        .anyMatch("application"::equalsIgnoreCase);
        return Objects.requireNonNull(jdbc.query("select * from " + table + " where id = ''", find));
    }

    private static Charset charset(@Nullable String name) {
        return switch (String.valueOf(name)) {
            case "utf8mb4", "UTF8" -> StandardCharsets.UTF_8;
            case "latin1", "LATIN1" -> StandardCharsets.ISO_8859_1;
            default -> StandardCharsets.US_ASCII;
        };
    }

    /**
     * The primary key of the row for some texts: a digest, as texts may be too long for an index, and some databases take those for equal that differ in case, accents or trailing
     * blanks. The texts stand beside it for people.
     */
    String id(List<String> texts) {
        return digest(afterApplication(application, texts));
    }

    static String digest(List<String> texts) {
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java platform has SHA-256.", e);
        }
        return HexFormat.of().formatHex(digest.digest(encode(texts)));
    }

    /** The bytes with which the input of the digest begins, for all ids with this first text, in hexadecimal digits. */
    String beginningOfId(String first) {
        return HexFormat.of().formatHex(encode(afterApplication(application, List.of(first))));
    }

    private static byte[] encode(List<String> texts) {
        ByteArrayOutputStream encoded = new ByteArrayOutputStream(64);
        for (String text : texts) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            encoded.writeBytes((bytes.length + ":").getBytes(StandardCharsets.US_ASCII));
            encoded.writeBytes(bytes);
        }
        return encoded.toByteArray();
    }

    /** Replaces the characters that the columns for people cannot hold by question marks. */
    String fit(String text) {
        return charset.equals(StandardCharsets.UTF_8) ? text : new String(text.getBytes(charset), charset);
    }

    /** Puts what belongs to the application before the texts, if it has rows of its own. */
    List<String> afterApplication(String first, List<String> texts) {
        return application.isEmpty()
                ? texts
                : Stream.concat(Stream.of(first), texts.stream()).toList();
    }

    /** The end of the columns of an insert. */
    String lastColumn() {
        return application.isEmpty() ? "" : ", application";
    }

    /** The end of the values of an insert. */
    String lastValue() {
        return application.isEmpty() ? "" : ", '" + application.replaceAll("[^\\w .:-]", "?") + "'";
    }
}
