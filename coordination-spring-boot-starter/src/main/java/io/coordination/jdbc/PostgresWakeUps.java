package io.coordination.jdbc;

import io.coordination.ProcessId;
import io.coordination.channel.Channel;
import io.coordination.discovery.Mailbox;
import io.coordination.lock.SharedWakeUps;
import io.coordination.runtime.SanitizingLogger;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.springframework.dao.DataAccessException;

/** Wake-ups by notifications of PostgreSQL. One connection and one thread listen all the time. Losing a notification only delays waiters. */
public final class PostgresWakeUps implements AutoCloseable {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    /** The same for all tables: a wake-up for another one costs an attempt. */
    static final String CHANNEL = "coordination_lock";

    private static final int LOOK_AFTER_MILLIS = 5_000;
    private static final long PAUSE = TimeUnit.SECONDS.toNanos(1);

    private final DataSource listening;
    private final OwnConnections database;
    private final SharedWakeUps wakeUps;
    private final PostgresMailbox mailbox;
    private final NotificationStatus status;
    private final NotificationProbe probe;
    private final Thread listener;
    private volatile @Nullable FallbackWakeUps overLinks;
    private volatile @Nullable Connection heard;
    private volatile boolean isClosed;

    /** Listens on a connection of the same pool, which is not given back before {@link #close}. */
    public PostgresWakeUps(DataSource dataSource, ProcessId self, Duration patience) {
        this(dataSource, dataSource, self, patience);
    }

    /**
     * Begins to listen.
     *
     * @param dataSource whose connections send
     * @param listening gives the connection that listens
     * @param patience how long the database may take to answer
     */
    public PostgresWakeUps(DataSource dataSource, DataSource listening, ProcessId self, Duration patience) {
        this.listening = listening;
        this.database = new OwnConnections(dataSource, patience);
        this.wakeUps = SharedWakeUps.exposed(self, this::send);
        this.mailbox = new PostgresMailbox(database);
        this.status = new NotificationStatus(wakeUps::setReceiving);
        this.probe = new NotificationProbe(database, mailbox.address(), this::dispatch);
        this.listener = new Thread(this::listen, "coordination-wake-ups");
        listener.setDaemon(true);
        listener.start();
    }

    /** {@return the wake-ups, for the store and the manager of locks} */
    public SharedWakeUps wakeUps() {
        return wakeUps;
    }

    /** {@return a mailbox whose packets come on the same connection} */
    public Mailbox mailbox() {
        return mailbox;
    }

    /**
     * {@return the same mailbox, which uses a table where notifications do not arrive}
     *
     * @param createTable runs before this process first needs the table
     */
    public Mailbox mailbox(MailboxTable table, Runnable createTable) {
        return new FallbackMailbox(mailbox, status, table, createTable);
    }

    /** Also sends and receives wake-ups over these links while notifications do not arrive. Call it before they open. */
    public void fallBackTo(Channel links) {
        FallbackWakeUps fallback = new FallbackWakeUps(links, status);
        fallback.deliverTo(wakeUps);
        overLinks = fallback;
    }

    @Override
    public void close() {
        isClosed = true;
        listener.interrupt();
        Connection open = heard;
        if (open != null) {
            try {
                // Reading does not end by an interrupt
                open.abort(Runnable::run);
            } catch (SQLException e) {
                log.debug("The connection that listens is closed already", e);
            }
        }
    }

    private void send(List<String> texts) {
        FallbackWakeUps fallback = overLinks;
        if (fallback != null) {
            fallback.send(texts);
        }
        try {
            Object unused = database.run(jdbc -> jdbc.queryForList(
                    "select count(pg_notify(?, wake_up)) from unnest(cast(? as text[])) as wake_up",
                    Long.class,
                    CHANNEL,
                    texts.toArray(String[]::new)));
        } catch (DataAccessException e) {
            log.debug("A wake-up is lost: a waiter learns of the free lock up to a second late", e);
        }
    }

    private void listen() {
        boolean isSaid = false;
        while (!isClosed) {
            try (Connection connection = listening.getConnection();
                    Statement statement = connection.createStatement()) {
                heard = connection;
                if (!connection.isWrapperFor(PGConnection.class)) {
                    status.missing("the connections are not those of PostgreSQL's driver");
                    return;
                }
                NetworkTimeout.set(connection, LOOK_AFTER_MILLIS);
                connection.setAutoCommit(true);
                if (probe.passes(connection)) {
                    statement.execute("listen " + PostgresMailbox.channel(mailbox.address()));
                    statement.execute("listen " + CHANNEL);
                    status.confirm();
                } else {
                    status.missing("a test notification was lost, as behind PgBouncer in transaction mode");
                }
                isSaid = false;
                receive(connection);
                statement.execute("unlisten *");
            } catch (SQLException e) {
                if (!isSaid && !isClosed) {
                    log.warn(
                            "The database sends no notifications at the moment. A waiter learns of a free lock up to a second late: {}",
                            e.toString());
                    isSaid = true;
                }
                status.failed(e);
                LockSupport.parkNanos(PAUSE);
            } finally {
                heard = null;
            }
        }
    }

    /** Returns when a new connection should be tested. */
    private void receive(Connection connection) throws SQLException {
        PGConnection postgres = connection.unwrap(PGConnection.class);
        while (!isClosed) {
            PGNotification[] notifications = postgres.getNotifications(LOOK_AFTER_MILLIS);
            if (notifications == null || notifications.length == 0) {
                if (!connection.isValid(LOOK_AFTER_MILLIS / 1_000)) {
                    throw new SQLException("The connection was cut.");
                }
                if (mailbox.hasSent.getAndSet(false) && probe.hasChanged(connection)) {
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

    private void dispatch(PGNotification notification) {
        try {
            if (notification.getName().equals(CHANNEL)) {
                wakeUps.received(notification.getParameter());
            } else if (notification.getName().equals(PostgresMailbox.channel(mailbox.address()))) {
                mailbox.receiver.accept(notification.getParameter());
            }
        } catch (RuntimeException e) {
            log.debug("A notification is no wake-up, and is dropped", e);
        }
    }
}
