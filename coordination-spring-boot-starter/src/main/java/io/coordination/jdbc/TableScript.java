package io.coordination.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells users which script has a table. Every message about a missing table or column takes its advice from here. */
public final class TableScript {

    private static final Set<String> DATABASES = Set.of("postgresql", "mysql", "mariadb", "h2");

    /** Null if the starter has no script for the database. */
    private final @Nullable String database;

    private final String name;
    private final String nameInScript;

    /**
     * The script for the database of a connection. It runs no statement, so the connection's transaction may have failed.
     *
     * @param name of the table in the application
     */
    public TableScript(Connection connection, String name, String nameInScript) {
        this.database = database(connection);
        this.name = name;
        this.nameInScript = nameInScript;
    }

    private static @Nullable String database(Connection connection) {
        try {
            String product = connection.getMetaData().getDatabaseProductName().toLowerCase(Locale.ROOT);
            return DATABASES.contains(product) ? product : null;
        } catch (SQLException closed) {
            return null;
        }
    }

    /** {@return sentences that say how to create the table} */
    public String howToCreate() {
        return "Create it with " + location() + "." + otherName(" Replace %s with %s in a copy of the script first.");
    }

    /** The script itself would not help, as it leaves existing tables as they are. */
    String howToRepair() {
        return "Alter the table to match its definition in " + location() + "."
                + otherName(" That script has %s in place of %s.");
    }

    boolean isForThisDatabase() {
        return database != null;
    }

    private String location() {
        String path = "io/coordination/jdbc/" + (database == null ? "h2" : database)
                + "/R__coordination_tables.sql from the jar of the starter";
        return database == null ? path + ", adapted to your database" : path;
    }

    private String otherName(String sentence) {
        return name.equals(nameInScript) ? "" : sentence.formatted(nameInScript, name);
    }
}
