package io.coordination.jdbc;

/**
 * The tables of durable operations. The names of the three further ones begin with this one's.
 *
 * @param name an identifier that needs no quotes, with its schema before a dot if it has one
 * @param application owner of the operations in tables that several applications use; may be empty
 */
public record JournalTable(String name, String application) {

    /** The name of the table in the script. */
    public static final String DEFAULT_NAME = "coordination_operation";

    /** The path of the script in the jar. */
    public static final String SCRIPT = "io/coordination/jdbc/operation.sql";

    public JournalTable {
        TableFormat.requireName(name, "an operation");
    }
}
