package io.coordination.jdbc;

import io.coordination.jdbc.internal.schema.TableNames;

/**
 * The table that stores durable messages until they are handled.
 *
 * @param name an identifier that needs no quoting, optionally qualified with a schema
 * @param application the application that owns the messages when several applications share the table; may be empty
 */
public record OutboxTable(String name, String application) {

    /** The table name used by the schema script. */
    public static final String DEFAULT_NAME = "coordination_outbox";

    /** The classpath location of the schema script. */
    public static final String SCRIPT = "io/coordination/jdbc/outbox.sql";

    public OutboxTable {
        TableNames.requireValid(name, "an outbox");
    }
}
