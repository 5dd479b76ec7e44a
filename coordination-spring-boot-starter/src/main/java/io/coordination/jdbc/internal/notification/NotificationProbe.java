package io.coordination.jdbc.internal.notification;

import io.coordination.jdbc.internal.connection.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.springframework.dao.DataAccessException;

/**
 * Probes whether notifications reach a connection. They are sent from a second connection while the probed one is idle.
 * A transaction-mode pooler forwards notifications only during a statement, so it cannot pass the probe by chance.
 *
 * <p>The probe uses a dedicated channel. Behind such a pooler, a LISTEN remains active on a server connection that
 * other clients reuse, and their drivers would accumulate all notifications of a busy channel.
 */
public final class NotificationProbe {
    /** Every round must succeed, because a pooler may drop only some notifications. */
    private static final int ROUNDS = 3;

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Limits retries, because PgBouncer logs every notification it drops. */
    private static final long RETRY_DELAY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Database database;
    private final String channel;
    private final Consumer<PGNotification> otherNotificationHandler;
    private long sentCount;
    private boolean hasPassed;
    private long lastProbeNanos;

    /** @param otherNotificationHandler receives the notifications that arrive on other channels during a probe */
    public NotificationProbe(Database database, String address, Consumer<PGNotification> otherNotificationHandler) {
        this.database = database;
        this.channel = "coordination_probe_" + address;
        this.otherNotificationHandler = otherNotificationHandler;
    }

    /** Subscribes a new connection to the probe channel, and returns whether notifications reach it. */
    public boolean listenAndProbe(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("listen " + channel);
        }
        return probe(connection);
    }

    /** Probes the same connection again, and returns whether the result has changed. */
    public boolean probeAgain(Connection connection) throws SQLException {
        boolean previous = hasPassed;
        return (previous || System.nanoTime() - lastProbeNanos >= RETRY_DELAY_NANOS) && probe(connection) != previous;
    }

    /** Whether this notification shows that the last probe failed only because the database was slow. */
    public boolean isLate(PGNotification notification) {
        return !hasPassed && isLatest(notification);
    }

    private boolean probe(Connection connection) throws SQLException {
        PGConnection postgres = connection.unwrap(PGConnection.class);
        hasPassed = true;
        for (int round = 0; round < ROUNDS && hasPassed; round++) {
            send();
            hasPassed = awaitNotification(postgres);
        }
        lastProbeNanos = System.nanoTime();
        return hasPassed;
    }

    private void send() throws SQLException {
        String payload = Long.toString(++sentCount);
        try {
            database.call(jdbc -> jdbc.queryForList("select pg_notify(?, ?)", channel, payload));
        } catch (DataAccessException failure) {
            throw failure.getCause() instanceof SQLException cause ? cause : new SQLException(failure);
        }
    }

    private boolean awaitNotification(PGConnection postgres) throws SQLException {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        boolean hasArrived = false;
        do {
            // A timeout of zero would wait indefinitely
            long millis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()));
            PGNotification[] notifications = postgres.getNotifications((int) millis);
            for (PGNotification notification : notifications == null ? new PGNotification[0] : notifications) {
                if (isLatest(notification)) {
                    hasArrived = true;
                } else {
                    otherNotificationHandler.accept(notification);
                }
            }
        } while (!hasArrived && deadline - System.nanoTime() > 0);
        return hasArrived;
    }

    private boolean isLatest(PGNotification notification) {
        return notification.getName().equals(channel)
                && notification.getParameter().equals(Long.toString(sentCount));
    }
}
