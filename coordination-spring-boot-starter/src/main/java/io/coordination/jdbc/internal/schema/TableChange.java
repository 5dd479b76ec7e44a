package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.internal.dialect.Catalog;
import java.util.List;
import org.springframework.util.StringUtils;

/**
 * A change to a released table. The scripts and {@code initialize-schema} run its statement only if its query finds
 * nothing. Even with {@code if not exists}, which MySQL lacks, the statement would lock the table at every start.
 *
 * <p>Instances must work on a table with and without the change, and so must the instances of earlier releases.
 */
public sealed interface TableChange {

    /**
     * The changes of all releases, oldest first. A released change must stay as it is. {@code ShippedScriptsTests}
     * generates the scripts from this list.
     */
    List<TableChange> ALL = List.of(
            new AddColumn("0.4", "coordination_fence", "used_at", "bigint"),
            new AddColumn("0.4", "coordination_outbox", "headers", "text"),
            new AddColumn("0.4", "coordination_outbox_log", "headers", "text"),
            new AddColumn("0.4", "coordination_outbox_dead_letter", "headers", "text"));

    /** The release that introduces the change, such as {@code 0.4}. */
    String release();

    /** The default name of the table. */
    String table();

    /**
     * Returns a query whose count is zero until the change has been made. It must not wait for locks on the table.
     *
     * @param name the name that the application uses for the table, possibly with a schema
     */
    String countQuery(Catalog catalog, String name);

    /** Returns the statement that makes the change to the table with this name. */
    String statement(String name);

    /** @param definition the type, as in the scripts of the features. It must allow null or have a default */
    record AddColumn(String release, String table, String column, String definition) implements TableChange {

        @Override
        public String countQuery(Catalog catalog, String name) {
            return catalog.countColumns(name, column);
        }

        @Override
        public String statement(String name) {
            return "alter table " + name + " add column " + column + " " + definition;
        }
    }

    /** @param prefix distinguishes the index from the table's other indexes */
    record AddIndex(String release, String table, String prefix, String columns) implements TableChange {

        /** PostgreSQL's limit, and one below MySQL's. */
        private static final int MAX_NAME_LENGTH = 63;

        @Override
        public String countQuery(Catalog catalog, String name) {
            return catalog.countIndexes(name, indexName(name));
        }

        @Override
        public String statement(String name) {
            return "create index " + indexName(name) + " on " + name + " (" + columns + ")";
        }

        /** Includes the table's name, because PostgreSQL and H2 need a name that is unique in the schema. */
        private String indexName(String name) {
            String index = prefix + "_" + StringUtils.unqualify(name);
            return index.substring(0, Math.min(index.length(), MAX_NAME_LENGTH));
        }
    }
}
