package io.coordination.jdbc;

import io.coordination.jdbc.internal.schema.TableNames;

/**
 * The inbox table, which stores the last message that each subscriber has handled.
 *
 * @param name the table name: an identifier that needs no quoting, optionally qualified with a schema
 */
public record InboxTable(String name) {

    /** The table name used in the schema script. */
    public static final String DEFAULT_NAME = "coordination_inbox";

    /** The classpath location of the schema script. */
    public static final String SCRIPT = "io/coordination/jdbc/inbox.sql";

    public InboxTable {
        TableNames.requireValid(name, "an inbox");
    }
}
