package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.jdbc.internal.schema.TableNames;

/**
 * The table of scheduled jobs.
 *
 * @param name the table name: an identifier that needs no quoting, optionally qualified with a schema
 * @param application the application that owns the jobs if several applications share the table; may be empty
 * @hidden
 */
@Internal
public record JobTable(String name, String application) {

    /** The table name used in the schema script. */
    public static final String DEFAULT_NAME = "coordination_job";

    /** The classpath location of the schema script. */
    public static final String SCRIPT = "io/coordination/jdbc/job.sql";

    public JobTable {
        TableNames.requireValid(name, "a job");
    }
}
