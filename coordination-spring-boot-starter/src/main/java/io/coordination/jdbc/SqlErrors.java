package io.coordination.jdbc;

import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The meaning of the errors of PostgreSQL, MariaDB, MySQL and H2. */
final class SqlErrors {

    /** PostgreSQL after {@code lock_timeout}, PostgreSQL after a query time-out, H2. */
    private static final Set<String> LOCKED_FOR_TOO_LONG = Set.of("55P03", "57014", "HYT00");

    /** MariaDB and MySQL. The driver of MySQL gives it the state of a deadlock. */
    private static final int LOCK_WAIT_TIMEOUT = 1205;

    /** PostgreSQL, then the others. H2 has two more, with a similar name and in an empty database. */
    private static final Set<String> MISSING_TABLE = Set.of("42P01", "42S02", "42S03", "42S04");

    /** PostgreSQL, then the others. */
    private static final Set<String> MISSING_COLUMN = Set.of("42703", "42S22");

    private static final String NO_RIGHT_IN_POSTGRES = "42501";

    /** MariaDB and MySQL: on the database, the table, a column. H2. */
    private static final Set<Integer> NO_RIGHT = Set.of(1044, 1142, 1143, 90096);

    private static final String TOO_MANY_CONNECTIONS_IN_POSTGRES = "53300";

    /** MariaDB and MySQL: of the server, and of one user by two settings. */
    private static final Set<Integer> TOO_MANY_CONNECTIONS = Set.of(1040, 1203, 1226);

    private SqlErrors() {}

    /** Whether the database is up, and refuses the credentials or one more connection. */
    static boolean isRefusedLogin(Exception failure) {
        return state(failure).startsWith("28")
                || state(failure).equals(TOO_MANY_CONNECTIONS_IN_POSTGRES)
                || TOO_MANY_CONNECTIONS.contains(code(failure));
    }

    /** Whether the cause is a row, its values or a missing table, so that a new connection would not help. */
    static boolean isOfTheStatement(Exception failure) {
        String state = state(failure);
        return isBusy(failure)
                || state.startsWith("22")
                || state.startsWith("23")
                || (state.startsWith("42") && !lacksRights(failure));
    }

    /** Whether the database has answered, and so has ended the statement. Otherwise it may still run. */
    static boolean isAnswer(Exception failure) {
        return isOfTheStatement(failure)
                || state(failure).startsWith("25")
                || state(failure).startsWith("P0");
    }

    /** Whether a table is missing, or the user may not use it. */
    static boolean isTableUnusable(Exception failure) {
        return lacksRights(failure) || state(failure).startsWith("42");
    }

    static boolean isMissingTable(Exception failure) {
        return MISSING_TABLE.contains(state(failure));
    }

    static boolean isMissingColumn(Exception failure) {
        return MISSING_COLUMN.contains(state(failure));
    }

    static boolean isDivisionByZero(Exception failure) {
        return state(failure).equals("22012");
    }

    static boolean lacksRights(Exception failure) {
        return state(failure).equals(NO_RIGHT_IN_POSTGRES) || NO_RIGHT.contains(code(failure));
    }

    /** Deadlocks, serialization failures, and two that insert the same row. */
    static boolean isWorthAnotherAttempt(Exception failure) {
        return !wasLocked(failure) && (wasGivenUp(failure) || state(failure).startsWith("23"));
    }

    /** Whether the database has written nothing because of other transactions. */
    static boolean isBusy(Exception failure) {
        return wasGivenUp(failure) || wasLocked(failure);
    }

    /** Class 40 of the standard, but for 40003: then it is unknown whether the statement was completed. */
    private static boolean wasGivenUp(Exception failure) {
        return state(failure).startsWith("40") && !state(failure).equals("40003");
    }

    private static boolean wasLocked(Exception failure) {
        return LOCKED_FOR_TOO_LONG.contains(state(failure)) || code(failure) == LOCK_WAIT_TIMEOUT;
    }

    private static String state(Exception failure) {
        SQLException cause = cause(failure);
        return cause == null ? "" : String.valueOf(cause.getSQLState());
    }

    private static int code(Exception failure) {
        SQLException cause = cause(failure);
        return cause == null ? 0 : cause.getErrorCode();
    }

    static @Nullable SQLException cause(@Nullable Throwable failure) {
        return failure == null || failure instanceof SQLException ? (SQLException) failure : cause(failure.getCause());
    }
}
