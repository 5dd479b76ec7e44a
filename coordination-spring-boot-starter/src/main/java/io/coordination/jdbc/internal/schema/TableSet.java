package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.TableScript;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.SetupException;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.runtime.LogText;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.util.StringUtils;

/**
 * The tables of one feature. Finds out whether they can be used, and explains why a statement cannot use them.
 *
 * @param name the name that the application has configured
 */
public record TableSet(Feature feature, String name) implements Database.Explainer {

    /** Returns the database of these tables, whose failures they explain. */
    public Database in(DataSource dataSource, Duration timeout) {
        return Database.of(dataSource, timeout, this);
    }

    /**
     * Reads from each table. The database and its driver may log an error if one is missing.
     *
     * @return what is missing and the remedy, or empty if the tables can be used.
     * @throws DataAccessException if the database does not respond, or reports an unknown error
     */
    public Optional<String> findProblem(Database database) {
        return findProblem(database, jdbc -> {});
    }

    private Optional<String> findProblem(Database database, Consumer<Session> probe) {
        try {
            database.run(jdbc -> {
                if (feature.needsDialect()) {
                    jdbc.dialect().requireLockSupport(jdbc);
                }
                names(feature)
                        .forEach(table ->
                                jdbc.execute("select " + addedColumns(table) + " from " + table + " where 1 = 0"));
                probe.accept(jdbc);
            });
            return Optional.empty();
        } catch (MissingTableException missing) {
            return Optional.of(missing.reason);
        } catch (IllegalStateException unsupported) {
            return Optional.of(String.valueOf(unsupported.getMessage()));
        }
    }

    public void require(Database database, String prefix) {
        require(database, prefix, jdbc -> {});
    }

    /**
     * Throws an exception unless the tables can be used.
     *
     * @param prefix the start of the message
     * @param probe further statements that the feature needs
     * @throws IllegalStateException if only a change of the tables or the configuration can help
     * @throws DataAccessException if the database does not respond
     */
    public void require(Database database, String prefix, Consumer<Session> probe) {
        try {
            findProblem(database, probe).ifPresent(problem -> {
                throw new IllegalStateException(StringUtils.capitalize(prefix + problem));
            });
        } catch (DataAccessException failure) {
            throw translateFailure(failure, prefix);
        }
    }

    /** Asks the catalog for the first table, which causes no error. For callers that expect it to be missing. False on an unsupported database. */
    public boolean exists(Database database) {
        return database.call(jdbc -> jdbc.catalog()
                .filter(catalog -> catalog.hasTable(jdbc, names(feature).get(0)))
                .isPresent());
    }

    @Override
    public DataAccessException explain(Session jdbc, DataAccessException failure) {
        SQLException cause = SqlErrors.sqlCause(failure);
        if (cause == null
                || failure instanceof MissingTableException
                || failure instanceof CannotGetJdbcConnectionException
                || !concernsTables(jdbc, cause)) {
            return failure;
        }
        String sql = failure instanceof BadSqlGrammarException grammar ? String.valueOf(grammar.getSql()) : "";
        return new MissingTableException(reason(jdbc, cause), sql, cause);
    }

    /** The states of an unsupported database are unknown, but it gets only statements that cannot be wrong otherwise. */
    private static boolean concernsTables(Session jdbc, SQLException failure) {
        return SqlErrors.isTableUnusable(failure)
                || SqlErrors.isRejected(failure) && !jdbc.dialect().isSupported();
    }

    /**
     * {@return an {@link IllegalStateException} if the tables or the configuration caused the failure, otherwise the failure itself}
     *
     * @param prefix the start of the new exception's message
     */
    public RuntimeException translateFailure(DataAccessException failure, String prefix) {
        if (failure instanceof MissingTableException missing) {
            return new IllegalStateException(StringUtils.capitalize(prefix + missing.reason), failure);
        }
        if (failure instanceof CannotGetJdbcConnectionException && SqlErrors.isRejected(failure)) {
            // For example, the database does not exist
            return new IllegalStateException(
                    StringUtils.capitalize(prefix + "the table " + name + " cannot be reached ("
                            + firstLine(failure.getMostSpecificCause())
                            + "). Check the database and the user of the DataSource."),
                    failure);
        }
        return failure;
    }

    private String reason(Session jdbc, SQLException failure) {
        TableScript script = new TableScript(jdbc.connection(), name, feature.defaultName);
        String errorMessage = firstLine(failure);
        List<String> tables = findTablesIn(errorMessage);
        String subject = "the table " + String.join(" or ", tables);
        if (SqlErrors.isAccessDenied(failure)) {
            return "the user of the DataSource is not permitted to use " + subject
                    + ". Grant it select, insert, update and delete.";
        }
        if (SqlErrors.isMissingColumn(failure)) {
            return subject + " lacks a column (" + errorMessage + "). " + script.repairInstructions();
        }
        String problem = SqlErrors.isMissingTable(failure)
                ? " is missing. " + describeOtherSchemas(jdbc, tables.get(0))
                : " is missing or is not as expected (" + errorMessage + "). ";
        return subject
                + problem
                + script.creationInstructions()
                + (script.isDatabaseSupported()
                        ? " Or set coordination.jdbc.initialize-schema=always, with a user that may create tables."
                        : "");
    }

    /** A migration tool may have created the table in a schema of its own. */
    private String describeOtherSchemas(Session jdbc, String table) {
        List<String> schemas;
        try {
            schemas = jdbc.catalog()
                    .map(catalog -> catalog.findSchemas(jdbc, StringUtils.unqualify(table)))
                    .orElse(List.of());
        } catch (DataAccessException abortedTransaction) {
            return "If it is in another schema, put that schema before its name in " + feature.property + ". ";
        }
        return schemas.isEmpty()
                ? ""
                : "A table of that name is in the schema " + LogText.of(String.join(" and in ", schemas))
                        + ". If it belongs to this application, make that the schema of the DataSource, or set "
                        + feature.property + "=" + LogText.of(schemas.get(0)) + "." + StringUtils.unqualify(name)
                        + ". If not, the application needs its own. ";
    }

    /** Returns the tables named in a database error message, or all tables if it names none. */
    private List<String> findTablesIn(String errorMessage) {
        // A publisher writes the outbox and the log of its topic together
        List<String> tables = Stream.of(Feature.values())
                .filter(other ->
                        other == feature || (other != Feature.TIMER && other.defaultName.equals(feature.defaultName)))
                .flatMap(other -> names(other).stream())
                .toList();
        List<String> mentioned = tables.stream()
                .filter(table -> Pattern.compile("(?i)\\b" + StringUtils.unqualify(table) + "\\b(?!\\.)")
                        .matcher(errorMessage)
                        .find())
                .toList();
        return mentioned.isEmpty() ? tables : mentioned;
    }

    /** Throws a {@link SetupException} if a table lacks a column of a later release. A missing table passes. */
    public void requireAddedColumns(Session jdbc) {
        for (String table : names(feature)) {
            boolean exists = jdbc.catalog()
                    .filter(catalog -> catalog.hasTable(jdbc, table))
                    .isPresent();
            for (TableChange change : changesOf(table)) {
                if (exists && !TableFormat.hasColumn(jdbc, table, change.column())) {
                    throw new SetupException(
                            feature.property,
                            name,
                            "The table " + table + " lacks the column " + change.column()
                                    + ". Run the starter's script for release " + change.release()
                                    + ", or set coordination.jdbc.initialize-schema=always.");
                }
            }
        }
    }

    private List<TableChange> changesOf(String table) {
        return TableChange.ALL.stream()
                .filter(change -> rename(change.table()).equals(table))
                .toList();
    }

    /** Returns a select list that fails on a table that lacks a column of a later release. */
    private String addedColumns(String table) {
        return changesOf(table).stream().map(change -> ", " + change.column()).collect(Collectors.joining("", "1", ""));
    }

    /** Replaces the default name of the tables by the configured one. */
    String rename(String text) {
        return text.replace(feature.defaultName, name);
    }

    private List<String> names(Feature owner) {
        return owner.suffixes.stream().map(suffix -> name + suffix).toList();
    }

    /** Returns the first line of the error message. The remaining lines contain the statement or a position in it. */
    private static String firstLine(Throwable failure) {
        String line = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
        return LogText.of(line.replace("; SQL statement:", ""));
    }
}
