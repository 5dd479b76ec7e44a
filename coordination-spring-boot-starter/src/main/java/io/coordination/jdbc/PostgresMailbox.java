package io.coordination.jdbc;

import io.coordination.discovery.Mailbox;
import io.coordination.runtime.SecureNonces;
import java.util.List;
import java.util.function.Consumer;

/** Carries packets as notifications of PostgreSQL. They come on the connection that listens for wake-ups. */
final class PostgresMailbox implements Mailbox {
    private final String address = new SecureNonces().hex();
    private final OwnConnections database;
    volatile Consumer<String> receiver = text -> {};

    PostgresMailbox(OwnConnections database) {
        this.database = database;
    }

    static String channel(String address) {
        return "coordination_" + address;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public void open(Consumer<String> value) {
        receiver = value;
    }

    @Override
    public void send(List<Packet> packets) {
        String[] channels = packets.stream().map(packet -> channel(packet.to())).toArray(String[]::new);
        String[] texts = packets.stream().map(Packet::text).toArray(String[]::new);
        Object unused = database.run(jdbc -> jdbc.queryForList(
                "select count(pg_notify(channel, packet)) from unnest(cast(? as text[]), cast(? as text[])) as packets(channel, packet)",
                Long.class,
                channels,
                texts));
    }
}
