package io.coordination.jdbc.internal.dialect;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Classifies the errors of PostgreSQL, MariaDB, MySQL and H2. */
public final class SqlErrors {

    /** The SQL states for PostgreSQL's {@code lock_timeout}, PostgreSQL's query timeout and H2's lock timeout. */
    private static final Set<String> LOCK_TIMEOUT_STATES = Set.of("55P03", "57014", "HYT00");

    /**
     * The MariaDB and MySQL error code for a lock wait timeout. The MySQL driver reports it with the SQL state of a
     * deadlock.
     */
    private static final int LOCK_WAIT_TIMEOUT = 1205;

    /** The MariaDB and MySQL error code for a deadlock, which has the SQL state of a serialization failure. */
    private static final int DEADLOCK = 1213;

    /** MariaDB's error code for a conflict under {@code innodb_snapshot_isolation}. */
    private static final int RECORD_CHANGED = 1020;

    /**
     * The SQL states for a missing table. The first is PostgreSQL's, and the second is used by the other databases. H2
     * uses the third if a table with a similar name exists, the fourth if the database is empty, and the last if the schema is missing.
     */
    private static final Set<String> MISSING_TABLE_STATES = Set.of("42P01", "42S02", "42S03", "42S04", "90079");

    /**
     * The SQL states for a missing column. The first is PostgreSQL's, and the second is used by the other databases.
     */
    private static final Set<String> MISSING_COLUMN_STATES = Set.of("42703", "42S22");

    /** The MariaDB and MySQL error code for a name that no table can have. */
    private static final int INVALID_TABLE_NAME = 1103;

    /** The MariaDB and MySQL error code for an overflow, which the MySQL driver reports as a truncation. */
    private static final int VALUE_OUT_OF_RANGE = 1690;

    private static final String ACCESS_DENIED_IN_POSTGRES = "42501";

    /**
     * The MariaDB and MySQL error codes for denied access to a database, a table and a column, followed by the H2 code.
     */
    private static final Set<Integer> ACCESS_DENIED_CODES = Set.of(1044, 1142, 1143, 90096);

    private static final String TOO_MANY_CONNECTIONS_IN_POSTGRES = "53300";

    /** The MariaDB and MySQL error codes for the server-wide connection limit and the two per-user limits. */
    private static final Set<Integer> TOO_MANY_CONNECTIONS_CODES = Set.of(1040, 1203, 1226);

    /** The MariaDB and MySQL error codes for a read-only server, followed by the H2 code. */
    private static final Set<Integer> READ_ONLY_CODES = Set.of(1290, 1836, 90097);

    private static final int NEEDS_ROW_BASED_LOG = 1665;

    /**
     * The SQL states of deferred constraints and triggers, and of PostgreSQL's failed or idle transactions. MariaDB's driver
     * reports a lost reply with 25S03, so that class does not count as a whole.
     */
    private static final Pattern REFUSAL_STATE = Pattern.compile("09|2[1237F]|3[89]|4[245]|P0|25P");

    private SqlErrors() {}

    /** Whether the database is running, but rejects the credentials or has reached its connection limit. */
    public static boolean isLoginRefused(Exception failure) {
        return sqlState(failure).startsWith("28")
                || sqlState(failure).equals(TOO_MANY_CONNECTIONS_IN_POSTGRES)
                || TOO_MANY_CONNECTIONS_CODES.contains(errorCode(failure));
    }

    /**
     * Whether the failure was caused by a row, its values or a missing table, so that a new connection would not help.
     */
    public static boolean isStatementError(Exception failure) {
        String sqlState = sqlState(failure);
        return isLockConflict(failure)
                || sqlState.startsWith("22")
                || sqlState.startsWith("23")
                || (sqlState.startsWith("42") && !isAccessDenied(failure));
    }

    /**
     * Whether the server's own error says that it has refused a commit. After any other failure, the commit may have
     * happened, even if the connection is open: a driver or a proxy may have replaced it.
     */
    public static boolean isCommitRefused(Exception failure) {
        return !isConnectionFailure(failure)
                && (isLockConflict(failure)
                        || isReadOnly(failure)
                        || REFUSAL_STATE.matcher(sqlState(failure)).lookingAt());
    }

    /** Whether a connection could not be obtained or was lost, also because the server is starting, stopping or full. */
    public static boolean isConnectionFailure(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql
                    && (sql instanceof SQLTransientConnectionException
                            || sql instanceof SQLNonTransientConnectionException
                            || sqlState(sql).startsWith("08")
                            || sqlState(sql).startsWith("57P0")
                            || sqlState(sql).equals(TOO_MANY_CONNECTIONS_IN_POSTGRES))) {
                return true;
            }
        }
        return false;
    }

    /** Whether a table or a column is known to be missing, or the user has no permission to use it. */
    public static boolean isTableUnusable(Exception failure) {
        return isMissingTable(failure) || isMissingColumn(failure) || isAccessDenied(failure);
    }

    /** Whether the server does not accept a statement or a name in it. The reason may be unknown. */
    public static boolean isRejected(Exception failure) {
        return isTableUnusable(failure) || sqlState(failure).startsWith("42");
    }

    public static boolean isMissingTable(Exception failure) {
        return MISSING_TABLE_STATES.contains(sqlState(failure)) || errorCode(failure) == INVALID_TABLE_NAME;
    }

    public static boolean isMissingColumn(Exception failure) {
        return MISSING_COLUMN_STATES.contains(sqlState(failure));
    }

    /** Whether a row could not be written because it is newer than the transaction's snapshot. */
    public static boolean isSnapshotConflict(Exception failure) {
        return errorCode(failure) == RECORD_CHANGED
                || isSerializationFailure(failure) && errorCode(failure) != DEADLOCK && !isLockTimeout(failure);
    }

    /** Whether the transaction or the server is read-only. */
    public static boolean isReadOnly(Exception failure) {
        return sqlState(failure).equals("25006") || READ_ONLY_CODES.contains(errorCode(failure));
    }

    /** Whether the server lacks a feature that the statement needs, because of its version or its settings. */
    public static boolean isUnsupported(Exception failure) {
        return isRejected(failure) || sqlState(failure).equals("0A000") || errorCode(failure) == NEEDS_ROW_BASED_LOG;
    }

    public static boolean isSerializationFailure(Exception failure) {
        return sqlState(failure).equals("40001");
    }

    public static boolean isNumericOverflow(Exception failure) {
        return sqlState(failure).equals("22003") || errorCode(failure) == VALUE_OUT_OF_RANGE;
    }

    public static boolean isDivisionByZero(Exception failure) {
        return sqlState(failure).equals("22012");
    }

    public static boolean isAccessDenied(Exception failure) {
        return sqlState(failure).equals(ACCESS_DENIED_IN_POSTGRES) || ACCESS_DENIED_CODES.contains(errorCode(failure));
    }

    /** Whether the failure is a deadlock, a serialization failure or a concurrent insert of the same row. */
    public static boolean isRetryable(Exception failure) {
        return !isLockTimeout(failure)
                && (wasRolledBack(failure) || sqlState(failure).startsWith("23"));
    }

    /** Whether the database wrote nothing because of a conflict with other transactions. */
    public static boolean isLockConflict(Exception failure) {
        return wasRolledBack(failure) || isLockTimeout(failure);
    }

    /**
     * Matches SQL state class 40 (transaction rollback), except 40003, which means that the outcome of the statement is
     * unknown.
     */
    private static boolean wasRolledBack(Exception failure) {
        return sqlState(failure).startsWith("40") && !sqlState(failure).equals("40003");
    }

    public static boolean isLockTimeout(Exception failure) {
        return LOCK_TIMEOUT_STATES.contains(sqlState(failure)) || errorCode(failure) == LOCK_WAIT_TIMEOUT;
    }

    private static String sqlState(Exception failure) {
        SQLException sqlCause = sqlCause(failure);
        return sqlCause == null ? "" : String.valueOf(sqlCause.getSQLState());
    }

    private static int errorCode(Exception failure) {
        SQLException sqlCause = sqlCause(failure);
        return sqlCause == null ? 0 : sqlCause.getErrorCode();
    }

    public static @Nullable SQLException sqlCause(@Nullable Throwable failure) {
        return failure == null || failure instanceof SQLException
                ? (SQLException) failure
                : sqlCause(failure.getCause());
    }
}
