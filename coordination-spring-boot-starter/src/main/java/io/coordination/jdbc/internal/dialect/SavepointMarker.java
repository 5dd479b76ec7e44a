package io.coordination.jdbc.internal.dialect;

import io.coordination.runtime.internal.WarningLimit;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.ConnectionCallback;

/**
 * The marker of a transaction on MariaDB or MySQL that has no row of the starter. A savepoint needs no table, but a commit
 * removes it as a rollback does. So if it is missing, the session's counters must show which of the two has happened.
 */
record SavepointMarker(Savepoint savepoint, Map<String, Long> countersBefore)
        implements ConnectionCallback<TransactionState> {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");
    private static final WarningLimit WARNING = new WarningLimit();

    private static final int NO_SUCH_SAVEPOINT = 1305;

    /** Also counts the rollback of a single failed statement. */
    private static final String ROLLBACKS = "Handler_rollback";

    private static final String SAVEPOINTS = "Com_savepoint";
    private static final String RELEASES = "Com_release_savepoint";

    /** The counters of the statements that commit the transaction. */
    private static final String COMMITS =
            "Com_(alter|analyze|begin|check$|commit|create|drop|flush|grant|lock_tables|optimize|rename|repair|revoke|truncate)";

    private static final Pattern COMMIT_COUNTER = Pattern.compile(COMMITS + "(?!_temporary)");

    /** Uses JDBC's methods, because Druid's wall filter reports the same statements as an injection. */
    static SavepointMarker leave(Connection connection) throws SQLException {
        return new SavepointMarker(connection.setSavepoint("coordination_marker"), readCounters(connection));
    }

    @Override
    public TransactionState doInConnection(Connection connection) throws SQLException {
        try {
            connection.releaseSavepoint(savepoint);
            return TransactionState.INTACT;
        } catch (SQLException failure) {
            if (failure.getErrorCode() != NO_SUCH_SAVEPOINT) {
                throw failure;
            }
            Map<String, Long> rises = readCounters(connection);
            rises.replaceAll((name, count) -> count - countersBefore.getOrDefault(name, 0L));
            return wasRolledBack(rises) ? TransactionState.ROLLED_BACK : TransactionState.MAY_HAVE_COMMITTED;
        }
    }

    private static boolean wasRolledBack(Map<String, Long> rises) {
        // The counter includes the marker, so it is lower only if the driver has reconnected
        if (rises.getOrDefault(SAVEPOINTS, 0L) < 0) {
            return true;
        }
        if (rises.getOrDefault(ROLLBACKS, 0L) == 0) {
            return false;
        }
        boolean hasCommitted = rises.entrySet().stream()
                .anyMatch(rise -> rise.getValue() > 0
                        && COMMIT_COUNTER.matcher(rise.getKey()).lookingAt());
        // One of the releases is that of the marker
        boolean hasReleasedEarlierSavepoint = rises.getOrDefault(RELEASES, 0L) - 1 > rises.getOrDefault(SAVEPOINTS, 0L);
        if (!hasCommitted && !hasReleasedEarlierSavepoint) {
            return true;
        }
        if (WARNING.once()) {
            log.warn(
                    "A transaction may have caught an SQL error, and has also run a statement such as truncate or released a savepoint of its own."
                            + " It is committed, because the starter cannot tell whether the database has rolled back a part of it."
                            + " Do not catch deadlocks in such a transaction. This is logged once.");
        }
        return false;
    }

    private static Map<String, Long> readCounters(Connection connection) throws SQLException {
        String names = String.join("|", ROLLBACKS, SAVEPOINTS, RELEASES, COMMITS);
        Map<String, Long> counters = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("show session status where variable_name regexp '^(" + names + ")'")) {
            while (rows.next()) {
                counters.put(rows.getString(1), rows.getLong(2));
            }
        }
        return counters;
    }
}
