package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.jdbc.internal.dialect.DatabaseProduct;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Points users to the script that defines a table. All messages about a missing table or column get their advice from
 * this class.
 *
 * @hidden
 */
@Internal
public final class TableScript {

    /** The database type, or null if the starter has no script for it. */
    private final @Nullable String database;

    private final String name;
    private final String nameInScript;

    /**
     * Selects the script for the database of the given connection. No statement is executed, so the connection's
     * transaction may already have failed.
     *
     * @param name the table name that the application uses
     */
    public TableScript(Connection connection, String name, String nameInScript) {
        this.database = database(connection);
        this.name = name;
        this.nameInScript = nameInScript;
    }

    private static @Nullable String database(Connection connection) {
        try {
            return DatabaseProduct.of(connection).map(DatabaseProduct::id).orElse(null);
        } catch (SQLException connectionClosed) {
            return null;
        }
    }

    /** {@return instructions for creating the table} */
    public String creationInstructions() {
        return "Create it with " + location() + "." + renameHint(" Replace %s with %s in a copy of the script first.");
    }

    /**
     * Returns instructions for altering the table. Running the script would not help, because it leaves existing tables
     * unchanged.
     */
    public String repairInstructions() {
        return "Alter the table to match its definition in " + location() + "."
                + renameHint(" That script has %s in place of %s.");
    }

    public boolean isDatabaseSupported() {
        return database != null;
    }

    private String location() {
        String path = "io/coordination/jdbc/" + (database == null ? DatabaseProduct.H2.id() : database)
                + "/R__coordination_tables.sql from the jar of the starter";
        return database == null ? path + ", adapted to your database" : path;
    }

    private String renameHint(String template) {
        return name.equals(nameInScript) ? "" : template.formatted(nameInScript, name);
    }
}
