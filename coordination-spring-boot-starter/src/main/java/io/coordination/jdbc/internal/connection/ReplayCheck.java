package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the driver has repeated a transaction in a new session, as MariaDB's does with {@code transactionReplay}.
 * The row locks were free in between, so the results on which the starter has relied may no longer hold. Sends nothing
 * with other drivers and settings.
 *
 * <p>After a second loss, the driver repeats only the statements since the first one. Nothing may commit those, so the
 * transaction must run without auto-commit, and {@link #closeIfStillOpen} must follow a rollback.
 *
 * @param query yields a text that identifies the session; null if the driver repeats nothing
 */
public record ReplayCheck(@Nullable String query, @Nullable String session) {

    /** Must precede the first statement whose result matters. */
    public static ReplayCheck start(Session jdbc) {
        String query = jdbc.ask(jdbc.dialect()::sessionQueryIfReplaying).orElse(null);
        if (query == null) {
            return new ReplayCheck(null, null);
        }
        DriverTransactionStatus.keepAutoCommitMode(jdbc.connection());
        return new ReplayCheck(query, jdbc.queryForObject(query, String.class));
    }

    /** If the replay before a rollback fails, the driver omits the rollback. Enabling auto-commit would then commit. */
    public static void closeIfStillOpen(Connection connection) {
        try {
            if (DriverTransactionStatus.mayHaveRunStatements(connection)
                    && Dialect.of(connection)
                            .sessionQueryIfReplaying(connection)
                            .isPresent()) {
                Timeouts.abort(connection);
            }
        } catch (SQLException closed) {
            // The server rolls back
        }
    }

    /** Must be the last statement before a plain commit, which the driver never repeats. */
    public void requireSameSession(Session jdbc) {
        if (query != null && !Objects.equals(session, jdbc.queryForObject(query, String.class))) {
            throw jdbc.translateException(
                    "Completing the transaction",
                    null,
                    new SQLTransientConnectionException(
                            "The driver has lost its connection, and has replayed the transaction on a new one."));
        }
    }
}
