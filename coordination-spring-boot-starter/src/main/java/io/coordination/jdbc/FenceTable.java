package io.coordination.jdbc;

import io.coordination.jdbc.internal.schema.TableNames;

/**
 * The table of the fencing guard, which stores the highest token seen for each resource.
 *
 * @param name an unquoted identifier, optionally qualified with a schema
 * @param application the owner of the tokens if several applications use the table, or empty to share the tokens
 */
public record FenceTable(String name, String application) {

    /** The name of the table in the script. */
    public static final String DEFAULT_NAME = "coordination_fence";

    /** The path of the script in the jar. */
    public static final String SCRIPT = "io/coordination/jdbc/schema.sql";

    public FenceTable {
        TableNames.requireValid(name, "a fence");
    }

    /** Creates a table definition whose tokens are shared by all applications. */
    public FenceTable(String name) {
        this(name, "");
    }
}
