package io.coordination.jdbc.internal.schema;

import io.coordination.jdbc.JournalTable;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.OutboxTable;
import io.coordination.jdbc.TableScript;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.runtime.LogText;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.util.StringUtils;

/**
 * The tables of one feature. Explains why a statement cannot use them and how to fix the problem.
 *
 * @param name the table name as configured by the application
 * @param suffixes the suffix that each table appends to that name
 */
public record FeatureTables(String name, String nameInScript, List<String> suffixes) {

    /**
     * Thrown when a statement cannot use the tables. Both its message and the message of its {@link SQLException}
     * contain the explanation.
     */
    private static final class BadTableException extends BadSqlGrammarException {

        private static final long serialVersionUID = 1L;

        final String reason;

        BadTableException(String reason, String sql, SQLException cause) {
            super("", sql, explainedException(reason, cause));
            this.reason = reason;
        }

        /**
         * Adds the original as a suppressed exception rather than as the cause, because many logs show only the
         * innermost message.
         */
        private static SQLException explainedException(String reason, SQLException original) {
            SQLException explainedException = new SQLSyntaxErrorException(
                    StringUtils.capitalize(reason), original.getSQLState(), original.getErrorCode());
            explainedException.addSuppressed(original);
            return explainedException;
        }

        @Override
        public String getMessage() {
            return StringUtils.capitalize(reason);
        }
    }

    public FeatureTables(String name, String nameInScript) {
        this(name, nameInScript, List.of(""));
    }

    public static FeatureTables of(LockTable table) {
        return new FeatureTables(table.name(), LockTable.DEFAULT_NAME);
    }

    public static FeatureTables of(OutboxTable table) {
        return new FeatureTables(
                table.name(),
                OutboxTable.DEFAULT_NAME,
                List.of("", "_log", "_cursor", "_delivery", "_key", "_dead_letter"));
    }

    public static FeatureTables of(JournalTable table) {
        return new FeatureTables(table.name(), JournalTable.DEFAULT_NAME, List.of("", "_end", "_lock", "_owner"));
    }

    /**
     * Runs statements that use the given connection. If the tables cause a failure, throws a
     * {@link BadSqlGrammarException} with an explanation.
     */
    public <T> T withErrorExplanation(Connection connection, Supplier<T> statements) {
        try {
            return statements.get();
        } catch (DataAccessException failure) {
            SQLException cause = SqlErrors.sqlCause(failure);
            if (cause == null || failure instanceof BadTableException || !SqlErrors.isTableUnusable(failure)) {
                throw failure;
            }
            String sql = failure instanceof BadSqlGrammarException grammarException
                    ? String.valueOf(grammarException.getSql())
                    : "";
            throw new BadTableException(reason(cause, new TableScript(connection, name, nameInScript)), sql, cause);
        }
    }

    /**
     * {@return an {@link IllegalStateException} if the tables caused the failure, otherwise the failure itself}
     *
     * @param prefix the start of the new exception's message
     */
    public RuntimeException translateFailure(DataAccessException failure, String prefix) {
        if (!SqlErrors.isTableUnusable(failure)) {
            return failure;
        }
        // If there is no explanation, the server refused the connection, for example because the database does not
        // exist
        String reason = failure instanceof BadTableException explainedException
                ? explainedException.reason
                : "the table " + name + " cannot be reached (" + firstLine(failure.getMostSpecificCause())
                        + "). Check the database and the user of the DataSource.";
        return new IllegalStateException(StringUtils.capitalize(prefix + reason), failure);
    }

    private String reason(SQLException failure, TableScript script) {
        String errorMessage = firstLine(failure);
        String table = "the table " + findTablesIn(errorMessage);
        if (SqlErrors.isAccessDenied(failure)) {
            return "the user of the DataSource is not permitted to use " + table
                    + ". Grant it select, insert, update and delete.";
        }
        if (SqlErrors.isMissingColumn(failure)) {
            return table + " lacks a column (" + errorMessage + "). " + script.repairInstructions();
        }
        String problem = SqlErrors.isMissingTable(failure)
                ? " is missing. "
                : " is missing or is not as expected (" + errorMessage + "). ";
        return table
                + problem
                + script.creationInstructions()
                + (script.isDatabaseSupported()
                        ? " Or set coordination.jdbc.initialize-schema=always, with a user that may create tables."
                        : "");
    }

    /** Returns the tables named in a database error message, or all tables if it names none. */
    private String findTablesIn(String errorMessage) {
        List<String> allTables = suffixes.stream().map(suffix -> name + suffix).toList();
        List<String> mentionedTables = allTables.stream()
                .filter(table -> Pattern.compile("(?i)\\b" + StringUtils.unqualify(table) + "\\b(?!\\.)")
                        .matcher(errorMessage)
                        .find())
                .toList();
        return String.join(" or ", mentionedTables.isEmpty() ? allTables : mentionedTables);
    }

    /** Returns the first line of the error message. The remaining lines contain the statement or a position in it. */
    private static String firstLine(Throwable failure) {
        String line = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
        return LogText.of(line.replace("; SQL statement:", ""));
    }
}
