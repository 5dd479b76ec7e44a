package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.jdbc.internal.schema.TableNames;

/**
 * The tables of durable operations. The name is that of the step table; the end, lock and owner tables use it as a
 * prefix.
 *
 * @param name an identifier that needs no quoting, optionally qualified with a schema
 * @param application the application that owns the operations when several applications share the tables; may be empty
 * @hidden
 */
@Internal
public record JournalTable(String name, String application) {

    /** The table name used by the schema script. */
    public static final String DEFAULT_NAME = "coordination_operation";

    /** The classpath location of the schema script. */
    public static final String SCRIPT = "io/coordination/jdbc/operation.sql";

    public JournalTable {
        TableNames.requireValid(name, "an operation");
    }
}
