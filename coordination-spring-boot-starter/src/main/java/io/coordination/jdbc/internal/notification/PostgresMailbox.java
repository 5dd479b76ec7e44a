package io.coordination.jdbc.internal.notification;

import io.coordination.discovery.Mailbox;
import io.coordination.jdbc.PostgresWakeUps;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.runtime.SecureNonces;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Sends packets as PostgreSQL notifications. Incoming packets are received on the listener connection of
 * {@link PostgresWakeUps}.
 */
public final class PostgresMailbox implements Mailbox {
    private final String address = new SecureNonces().hex();
    public final Database database;

    /** Set on every send. A response is then expected, so a lack of traffic suggests a broken connection. */
    public final AtomicBoolean hasSent = new AtomicBoolean();

    public volatile Consumer<String> receiver = packetText -> {};

    public PostgresMailbox(Database database) {
        this.database = database;
    }

    public static String channelName(String address) {
        return "coordination_" + address;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public void open(Consumer<String> newReceiver) {
        receiver = newReceiver;
    }

    @Override
    public void send(List<Packet> packets) {
        hasSent.set(true);
        String[] channels =
                packets.stream().map(packet -> channelName(packet.to())).toArray(String[]::new);
        String[] payloads = packets.stream().map(Packet::text).toArray(String[]::new);
        database.call(jdbc -> jdbc.queryForList(
                "select count(pg_notify(channel, packet)) from unnest(cast(? as text[]), cast(? as text[])) as packets(channel, packet)",
                Long.class,
                channels,
                payloads));
    }
}
