package io.coordination.jdbc.internal.schema;

import java.util.regex.Pattern;

/** The rule for the names of tables. Uses no class of Spring JDBC, because every application validates its properties. */
public final class TableNames {

    private static final String IDENTIFIER_REGEX = "[A-Za-z_][A-Za-z0-9_]{0,62}";
    private static final Pattern TABLE_NAME_PATTERN =
            Pattern.compile("(?:" + IDENTIFIER_REGEX + "\\.)?" + IDENTIFIER_REGEX);

    private TableNames() {}

    /** Validates a table name. The name is embedded in SQL statements, so it must be a plain identifier. */
    public static void requireValid(String table, String kind) {
        if (!TABLE_NAME_PATTERN.matcher(table).matches()) {
            throw new IllegalArgumentException(
                    "The name of " + kind + " table must begin with a letter or an underscore and consist of at most 63"
                            + " letters, digits and underscores. It may be preceded by a schema name of the same"
                            + " form and a dot.");
        }
    }
}
