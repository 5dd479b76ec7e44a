package io.coordination.jdbc.internal.schema;

import org.springframework.dao.DataAccessException;

/** Whether the tables of a feature can be used. */
public sealed interface TableStatus {

    record Ready() implements TableStatus {}

    /**
     * The database has answered that a table, a column or a privilege is missing, or it does not support the feature. Only this status may select a weaker mode.
     *
     * @param advice what is missing, and the remedy
     */
    record Missing(String advice) implements TableStatus {}

    /** Nothing is known about the tables, because the database did not respond or reported an unknown error. */
    record Unreachable(DataAccessException cause) implements TableStatus {}
}
