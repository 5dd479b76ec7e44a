package io.coordination.jdbc;

import io.coordination.jdbc.internal.schema.TableNames;

/**
 * The lock table. It has one row, with the holder and the next waiter, for each lock acquired within the last day.
 *
 * @param name an identifier that needs no quoting, optionally qualified with a schema
 * @param application the application that owns the locks when several applications use the table; empty to share the
 *     locks
 */
public record LockTable(String name, String application) {

    /** The table name used by the schema script. */
    public static final String DEFAULT_NAME = "coordination_lock";

    /** The classpath location of the schema script. */
    public static final String SCRIPT = "io/coordination/jdbc/lock.sql";

    public LockTable {
        TableNames.requireValid(name, "a lock");
    }

    /** Creates a table definition whose locks are shared by all applications. */
    public LockTable(String name) {
        this(name, "");
    }
}
