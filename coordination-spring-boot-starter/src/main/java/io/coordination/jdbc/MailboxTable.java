package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.jdbc.internal.schema.TableNames;

/**
 * The table of a {@link TableMailbox}.
 *
 * @param name an identifier that needs no quoting, optionally qualified with a schema
 * @hidden
 */
@Internal
public record MailboxTable(String name) {
    /** The table name used by the schema script. */
    public static final String DEFAULT_NAME = "coordination_mailbox";

    /** The classpath location of the schema script. */
    public static final String SCRIPT = "io/coordination/jdbc/mailbox.sql";

    public MailboxTable {
        TableNames.requireValid(name, "a mailbox");
    }
}
