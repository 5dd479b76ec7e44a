package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.discovery.Mailbox;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.notification.NotificationStatus;
import io.coordination.jdbc.internal.notification.PostgresMailbox;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.Mutex;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.dao.DataAccessException;

/**
 * Sends packets as PostgreSQL notifications, and also through the table if notifications do not reach the sender or the
 * receiver.
 *
 * <p>An instance receives from only one of the two sources at a time, so its packets stay in order. Behind a connection
 * pooler, an instance can send notifications even if it cannot receive them. It then announces with each batch that it
 * reads the table, so that other instances reply there.
 *
 * @hidden
 */
@Internal
public final class FallbackMailbox implements Mailbox {
    private static final Logger log = SanitizingLogger.named("io.coordination.discovery");

    /** The prefix of an announcement, followed by the sender's address. */
    private static final String ANNOUNCEMENT_PREFIX = "reads-table ";

    private static final Pattern ANNOUNCEMENT = Pattern.compile(ANNOUNCEMENT_PREFIX + "[0-9a-f]{32}");

    /** How long an announcement remains valid. Matches the timeout of an unresponsive link. */
    private static final long ANNOUNCEMENT_LIFETIME = TimeUnit.SECONDS.toNanos(10);

    private static final int MAX_READERS = 512;

    private final PostgresMailbox notifications;
    private final NotificationStatus status;
    private final TableMailbox table;

    /** The time at which each instance last announced that it reads the table. */
    private final Map<String, Long> tableReaders = new ConcurrentHashMap<>();

    private final Mutex createLock = new Mutex();

    // Guarded by createLock; null after it has run
    private @Nullable Runnable createTable;

    // Accessed only from send()
    private boolean canNotify = true;

    // Accessed only from poll()
    private boolean mayHaveOldRows;

    FallbackMailbox(
            PostgresMailbox notifications, NotificationStatus status, MailboxTable table, Runnable createTable) {
        this.notifications = notifications;
        this.status = status;
        this.createTable = createTable;
        this.table = new TableMailbox(
                notifications.database,
                table,
                notifications.address(),
                "PostgreSQL notifications do not reach every instance, for example behind PgBouncer in"
                        + " transaction mode. ");
    }

    /**
     * {@return a mailbox for an instance that cannot listen because the PostgreSQL driver API is missing}
     *
     * @param createTable runs before the table is first needed
     */
    public static Mailbox withoutListening(
            DataSource dataSource, MailboxTable table, Duration timeout, Runnable createTable) {
        NotificationStatus status = new NotificationStatus(ignored -> {});
        status.markUnavailable("org.postgresql.PGConnection is not on the class path");
        return new FallbackMailbox(
                new PostgresMailbox(Database.of(dataSource, timeout, Database.Explainer.NONE)),
                status,
                table,
                createTable);
    }

    @Override
    public String address() {
        return notifications.address();
    }

    @Override
    public void open(Consumer<String> receiver) {
        notifications.open(payload -> {
            if (ANNOUNCEMENT.matcher(payload).matches()) {
                addReader(payload.substring(ANNOUNCEMENT_PREFIX.length()));
            } else if (status.isDelivering()) {
                receiver.accept(payload);
            }
        });
        table.open(payload -> {
            if (!status.isDelivering()) {
                receiver.accept(payload);
            }
        });
    }

    private void addReader(String address) {
        if (tableReaders.size() < MAX_READERS || tableReaders.containsKey(address)) {
            tableReaders.put(address, System.nanoTime());
        }
    }

    @Override
    public void send(List<Packet> packets) {
        // A reply that arrives before this instance is listening would be lost
        status.awaitFirstProbe();
        long now = System.nanoTime();
        tableReaders.values().removeIf(announcedAt -> now - announcedAt > ANNOUNCEMENT_LIFETIME);
        if (status.isDelivering()) {
            notifications.send(packets);
            storeForReaders(packets.stream()
                    .filter(packet -> tableReaders.containsKey(packet.to()))
                    .toList());
        } else {
            createTableOnce();
            notifyWithAnnouncements(packets);
            table.send(packets);
        }
    }

    /**
     * Stores packets for the instances that read the table. A failure is only logged, because it affects only these
     * instances, and their connections detect the lost packets.
     */
    private void storeForReaders(List<Packet> packets) {
        if (packets.isEmpty()) {
            return;
        }
        try {
            table.send(packets);
            // The readers also store their packets for this instance, which has already received them as notifications
            table.clear();
        } catch (DataAccessException | IllegalStateException failure) {
            log.debug("Failed to store packets for instances that read the mailbox table", failure);
        }
    }

    private void notifyWithAnnouncements(List<Packet> packets) {
        if (!canNotify) {
            return;
        }
        Stream<Packet> announcements =
                packets.stream().map(Packet::to).distinct().map(to -> new Packet(to, ANNOUNCEMENT_PREFIX + address()));
        try {
            notifications.send(Stream.concat(announcements, packets.stream()).toList());
        } catch (DataAccessException failure) {
            // A database that was unavailable at startup may turn out not to be PostgreSQL
            canNotify = !SqlErrors.isRejected(failure);
            log.debug(
                    "Failed to send notifications; packets reach only instances that read the mailbox table", failure);
        }
    }

    /** Always returns true, because notifications may stop. Runs no statement while notifications are arriving. */
    @Override
    public boolean poll() {
        status.awaitFirstProbe();
        if (status.isDelivering()) {
            mayHaveOldRows = true;
            return true;
        }
        createTableOnce();
        if (mayHaveOldRows) {
            table.clear();
            mayHaveOldRows = false;
        }
        return table.poll();
    }

    private void createTableOnce() {
        createLock.run(() -> {
            Runnable create = createTable;
            createTable = null;
            if (create != null) {
                create.run();
            }
        });
    }
}
