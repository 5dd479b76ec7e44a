package io.coordination.jdbc;

import io.coordination.jdbc.internal.schema.TableNames;

/**
 * The table that stores shared states.
 *
 * @param name an identifier that needs no quoting, optionally qualified with a schema
 * @param application the application that owns the states if several applications use the table, or an empty string to
 *     share the states
 */
public record StateTable(String name, String application) {

    /** The table name used in the schema script. */
    public static final String DEFAULT_NAME = "coordination_state";

    /** The path of the schema script in the jar. */
    public static final String SCRIPT = "io/coordination/jdbc/state.sql";

    public StateTable {
        TableNames.requireValid(name, "a state");
    }

    /** Creates a table definition whose states are shared by all applications. */
    public StateTable(String name) {
        this(name, "");
    }
}
