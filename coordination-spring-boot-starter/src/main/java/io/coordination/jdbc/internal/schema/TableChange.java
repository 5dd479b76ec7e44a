package io.coordination.jdbc.internal.schema;

import java.util.List;

/**
 * A new column of a released table. The scripts and {@code initialize-schema} run its statement only if its query finds
 * nothing. Even with {@code if not exists}, which MySQL lacks, the statement would lock the table at every start.
 *
 * <p>Instances need the change. Those of the previous release must work on a table that has it.
 *
 * @param release the release that adds the column, such as {@code 0.4}
 * @param table the default name of the table
 * @param definition the type, as in the scripts of the features. It must allow null or have a default
 */
public record TableChange(String release, String table, String column, String definition) {

    /**
     * The changes of all releases, oldest first. A released change must stay as it is. {@code ShippedScriptsTests}
     * generates the scripts from this list.
     */
    public static final List<TableChange> ALL = List.of(
            new TableChange("0.4", "coordination_fence", "used_at", "bigint"),
            new TableChange("0.4", "coordination_outbox", "headers", "text"),
            new TableChange("0.4", "coordination_outbox_log", "headers", "text"),
            new TableChange("0.4", "coordination_outbox_dead_letter", "headers", "text"));

    /** Returns the statement that makes the change to the table with this name. */
    public String statement(String name) {
        return "alter table " + name + " add column " + column + " " + definition;
    }

    /** Returns a script that creates its tables with their columns, so that no caller can find one without. */
    public static String addAll(List<TableChange> changes, String script) {
        StringBuilder complete = new StringBuilder(script);
        for (TableChange change : changes) {
            int creation = complete.indexOf(change.creation());
            if (creation >= 0) {
                complete.insert(complete.indexOf("\n)", creation), ",\n    " + change.column + " " + change.definition);
            }
        }
        return complete.toString();
    }

    /** Returns the beginning of the statement that creates the table. */
    String creation() {
        return "create table if not exists " + table + " (";
    }
}
