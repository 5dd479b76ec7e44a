package io.coordination.jdbc;

/**
 * The table of a {@link TableMailbox}.
 *
 * @param name an identifier that needs no quotes, with its schema before a dot if it has one
 */
public record MailboxTable(String name) {
    /** The name of the table in the script. */
    public static final String DEFAULT_NAME = "coordination_mailbox";

    /** The path of the script in the jar. */
    public static final String SCRIPT = "io/coordination/jdbc/mailbox.sql";

    public MailboxTable {
        TableFormat.requireName(name, "a mailbox");
    }
}
