package io.coordination.jdbc.internal.connection;

import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the driver has repeated a transaction in a new session, as MariaDB's does with {@code transactionReplay}.
 * The row locks were free in between, so the results on which the starter has relied may no longer hold. Sends nothing
 * with other drivers and settings.
 *
 * @param query yields a text that identifies the session; null if the driver repeats nothing
 */
public record ReplayCheck(@Nullable String query, @Nullable String session) {

    /** Must precede the first statement whose result matters. */
    public static ReplayCheck start(Session jdbc) {
        String query = jdbc.ask(jdbc.dialect()::sessionQueryIfReplaying).orElse(null);
        return new ReplayCheck(query, query == null ? null : jdbc.queryForObject(query, String.class));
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
