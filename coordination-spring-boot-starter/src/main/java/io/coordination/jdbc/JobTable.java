package io.coordination.jdbc;

/**
 * The table of scheduled jobs.
 *
 * @param name an identifier that needs no quotes, with its schema before a dot if it has one
 * @param application owner of the jobs in a table that several applications use; may be empty
 */
public record JobTable(String name, String application) {

    /** The name of the table in the script. */
    public static final String DEFAULT_NAME = "coordination_job";

    /** The path of the script in the jar. */
    public static final String SCRIPT = "io/coordination/jdbc/job.sql";

    public JobTable {
        TableFormat.requireName(name, "a job");
    }
}
