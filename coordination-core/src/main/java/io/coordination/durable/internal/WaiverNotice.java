package io.coordination.durable.internal;

import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The one message of the {@link Waivers} protocol. {@code tests/compatibility/FORMATS.md} describes its bytes.
 *
 * @param to the incarnation of the receiver
 * @param sentAt the sender's time, which the receiver echoes
 * @param echo the latest {@code sentAt} that the sender has received, or null if there is none
 * @param version rises when the sender's waivers change
 * @param knownVersion the receiver's version that the sender obeys, or {@link #LEAVING}
 * @param waivers the id of the log for each waived topic, or null if the receiver knows this version
 */
public record WaiverNotice(
        long to,
        long sentAt,
        @Nullable Long echo,
        long version,
        long knownVersion,
        @Nullable Map<String, Long> waivers) {

    /** Says that the sender no longer relies on any waiver. */
    static final long LEAVING = Long.MAX_VALUE;

    /** So many topic names fit into one message. Further topics are not waived. */
    static final int MAX_TOPICS = 100;

    private static final int MAX_TOPIC_LENGTH = 128;
    private static final int HAS_ECHO = 1;
    private static final int HAS_WAIVERS = 2;

    public Body write() {
        WireWriter writer = new WireWriter();
        writer.octet((echo == null ? 0 : HAS_ECHO) | (waivers == null ? 0 : HAS_WAIVERS));
        writer.number(to, Long.MAX_VALUE);
        writer.signed(sentAt);
        if (echo != null) {
            writer.signed(echo);
        }
        writer.number(version, Long.MAX_VALUE);
        writer.number(knownVersion, Long.MAX_VALUE);
        if (waivers != null) {
            writer.number(waivers.size(), MAX_TOPICS);
            new TreeMap<>(waivers).forEach((topic, log) -> {
                writer.text(topic, MAX_TOPIC_LENGTH);
                writer.signed(log);
            });
        }
        return writer.body();
    }

    public static WaiverNotice read(Body body) throws MalformedMessageException {
        WireReader reader = new WireReader(body);
        int flags = reader.octet();
        WaiverNotice notice = new WaiverNotice(
                reader.number(Long.MAX_VALUE),
                reader.signed(),
                (flags & HAS_ECHO) == 0 ? null : reader.signed(),
                reader.number(Long.MAX_VALUE),
                reader.number(Long.MAX_VALUE),
                (flags & HAS_WAIVERS) == 0 ? null : readWaivers(reader));
        reader.end();
        return notice;
    }

    private static Map<String, Long> readWaivers(WireReader reader) throws MalformedMessageException {
        Map<String, Long> waivers = new HashMap<>();
        for (long left = reader.number(MAX_TOPICS); left > 0; left--) {
            waivers.put(reader.text(MAX_TOPIC_LENGTH), reader.signed());
        }
        return waivers;
    }
}
