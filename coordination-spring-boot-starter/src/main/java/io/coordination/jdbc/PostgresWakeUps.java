package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.channel.Channel;
import io.coordination.discovery.Mailbox;
import io.coordination.jdbc.internal.connection.BorrowedConnections;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Timeouts;
import io.coordination.jdbc.internal.notification.FallbackWakeUps;
import io.coordination.jdbc.internal.notification.NotificationProbe;
import io.coordination.jdbc.internal.notification.NotificationStatus;
import io.coordination.jdbc.internal.notification.PostgresMailbox;
import io.coordination.lock.SharedWakeUps;
import io.coordination.runtime.Outage;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.Workers;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.springframework.dao.DataAccessException;

/**
 * Delivers wake-ups (notifications to waiters that a lock is free) through PostgreSQL's LISTEN/NOTIFY, using one
 * dedicated connection and one listener thread. Losing a notification only delays waiters.
 *
 * @hidden
 */
@Internal
public final class PostgresWakeUps implements AutoCloseable {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    /**
     * The channel shared by all lock tables. A wake-up meant for another table only causes an extra acquisition
     * attempt.
     */
    static final String CHANNEL = "coordination_lock";

    private static final int POLL_TIMEOUT_MILLIS = 5_000;
    private static final long RETRY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final BorrowedConnections listenerConnections;
    private final Database database;
    private final SharedWakeUps wakeUps;
    private final PostgresMailbox mailbox;
    private final NotificationStatus status;
    private final AtomicReference<@Nullable Listener> listener = new AtomicReference<>();
    private volatile @Nullable FallbackWakeUps linkFallback;

    /**
     * Creates an instance that listens on a connection from the given data source, and holds that connection until
     * {@link #close}.
     */
    public PostgresWakeUps(DataSource dataSource, ProcessId self, Duration timeout) {
        this(dataSource, dataSource, self, timeout);
    }

    /**
     * Creates an instance and starts listening.
     *
     * @param dataSource the data source used to send notifications
     * @param listenerDataSource the data source of the listener connection
     * @param timeout the maximum time to wait for a response from the database
     */
    public PostgresWakeUps(DataSource dataSource, DataSource listenerDataSource, ProcessId self, Duration timeout) {
        this(Database.of(dataSource, timeout, Database.Explainer.NONE), listenerDataSource, self);
        Object unused = startListening();
    }

    /** Creates an instance that receives nothing until {@link #startListening} is called. */
    public static PostgresWakeUps idle(DataSource dataSource, ProcessId self, Duration timeout) {
        PostgresWakeUps idle =
                new PostgresWakeUps(Database.of(dataSource, timeout, Database.Explainer.NONE), dataSource, self);
        idle.wakeUps.setReceiving(false);
        return idle;
    }

    private PostgresWakeUps(Database database, DataSource listenerDataSource, ProcessId self) {
        this.listenerConnections = BorrowedConnections.ofStore(listenerDataSource);
        this.database = database;
        this.wakeUps = SharedWakeUps.exposed(self, this::send);
        this.mailbox = new PostgresMailbox(database);
        this.status = new NotificationStatus(wakeUps::setReceiving);
    }

    /** Starts listening on a new connection. The returned stage completes when that connection has been probed. */
    public CompletionStage<?> startListening() {
        Listener started = new Listener();
        stop(listener.getAndSet(started));
        started.thread.start();
        return started.probed;
    }

    /** {@return the wake-ups to pass to the store and the lock manager} */
    public SharedWakeUps wakeUps() {
        return wakeUps;
    }

    /** {@return a mailbox that receives its packets on the listener connection} */
    public Mailbox mailbox() {
        return mailbox;
    }

    /**
     * {@return a mailbox like {@link #mailbox()} that falls back to a table if notifications are not delivered}
     *
     * @param createTable a callback that runs before this instance first uses the table
     */
    public Mailbox mailbox(MailboxTable table, Runnable createTable) {
        return new FallbackMailbox(mailbox, status, table, createTable);
    }

    /**
     * Also sends and receives wake-ups over the given links while notifications are not delivered. Must be called
     * before the links are opened.
     */
    public void fallBackTo(Channel links) {
        FallbackWakeUps fallback = new FallbackWakeUps(links, status);
        fallback.deliverTo(wakeUps);
        linkFallback = fallback;
    }

    /** Stops listening and closes the connection, until {@link #startListening} is called. */
    @Override
    public void close() {
        stop(listener.getAndSet(null));
        wakeUps.setReceiving(false);
    }

    private static void stop(@Nullable Listener previous) {
        if (previous != null) {
            previous.stop();
        }
    }

    private void send(List<String> payloads) {
        FallbackWakeUps fallback = linkFallback;
        if (fallback != null) {
            fallback.send(payloads);
        }
        try {
            database.call(jdbc -> jdbc.queryForList(
                    "select count(pg_notify(?, wake_up)) from unnest(cast(? as text[])) as wake_up",
                    Long.class,
                    CHANNEL,
                    payloads.toArray(String[]::new)));
        } catch (DataAccessException e) {
            log.debug("Failed to send a wake-up; waiters may notice the free lock up to a second late", e);
        }
    }

    private void dispatch(PGNotification notification) {
        try {
            if (notification.getName().equals(CHANNEL)) {
                wakeUps.received(notification.getParameter());
            } else if (notification.getName().equals(PostgresMailbox.channelName(mailbox.address()))) {
                mailbox.receiver.accept(notification.getParameter());
            }
        } catch (RuntimeException e) {
            log.debug("Dropping a notification that is not a valid wake-up", e);
        }
    }

    /** Listens on one thread until it is stopped, and replaces a connection that has failed. */
    private final class Listener {

        final Thread thread = Workers.newThread("coordination-wake-ups", this::run);
        final CompletableFuture<Boolean> probed = new CompletableFuture<>();

        private final NotificationProbe probe =
                new NotificationProbe(database, mailbox.address(), PostgresWakeUps.this::dispatch);
        private volatile @Nullable Connection listenerConnection;
        private volatile boolean isStopped;

        void stop() {
            isStopped = true;
            thread.interrupt();
            Timeouts.abort(listenerConnection);
        }

        private void run() {
            Outage outage = new Outage("Listening for notifications", "database", log);
            while (!isStopped) {
                try (Connection connection = listenerConnections.open(Duration.ofMillis(POLL_TIMEOUT_MILLIS));
                        Statement statement = connection.createStatement()) {
                    listenerConnection = connection;
                    if (!connection.isWrapperFor(PGConnection.class)) {
                        status.markUnavailable("the connections do not come from the PostgreSQL driver");
                        return;
                    }

                    boolean isDelivering = probe.listenAndProbe(connection);
                    if (isStopped) {
                        return;
                    }
                    if (isDelivering) {
                        statement.execute("listen " + PostgresMailbox.channelName(mailbox.address()));
                        statement.execute("listen " + CHANNEL);
                        status.markAvailable();
                    } else {
                        status.markUnavailable(
                                "a test notification was lost, as happens behind PgBouncer in transaction mode");
                    }
                    outage.onSuccess();
                    probed.complete(true);
                    receive(connection);
                    statement.execute("unlisten *");
                } catch (SQLException e) {
                    if (!isStopped) {
                        outage.onFailure(e, System.nanoTime());
                        wakeUps.setReceiving(false);
                        status.onFailure(e);
                    }
                    LockSupport.parkNanos(RETRY_DELAY_NANOS);
                } finally {
                    listenerConnection = null;
                }
            }
        }

        /** Receives notifications until the connection should be replaced and probed again. */
        private void receive(Connection connection) throws SQLException {
            PGConnection pgConnection = connection.unwrap(PGConnection.class);
            while (!isStopped) {
                PGNotification[] notifications = pgConnection.getNotifications(POLL_TIMEOUT_MILLIS);
                if (notifications == null || notifications.length == 0) {
                    if (!connection.isValid(POLL_TIMEOUT_MILLIS / 1_000)) {
                        throw new SQLException("The connection was lost.");
                    }
                    if (mailbox.hasSent.getAndSet(false) && probe.probeAgain(connection)) {
                        return;
                    }
                    continue;
                }
                for (PGNotification notification : notifications) {
                    if (probe.isLate(notification)) {
                        return;
                    }
                    dispatch(notification);
                }
            }
        }
    }
}
