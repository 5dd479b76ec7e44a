package io.coordination.cache.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.cache.internal.CacheMessage.Confirmation;
import io.coordination.cache.internal.CacheMessage.Notice;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireSampleFiles;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the messages between caches. The resource file contains the bytes that release 0.4 wrote. */
class CacheWireVersionTests {

    private static final Map<String, Body> RELEASED = WireSampleFiles.of(CacheWireVersionTests.class, "format-4.txt");

    private static final ProcessId ORIGIN = new ProcessId("Kasse Süd", 1_783_000_000_000L);
    private static final long SETTINGS = 0xfedcba9876543210L;

    @Test
    void messagesAreWrittenAsReleased() {
        Map<String, Body> written = new TreeMap<>();
        samples().forEach((name, message) -> written.put(name, message.toBody()));

        WireSampleFiles.assertWrittenAsReleased(written, RELEASED);
    }

    @Test
    void releasedMessagesAreRead() throws MalformedMessageException {
        for (Map.Entry<String, CacheMessage> sample : samples().entrySet()) {
            assertThat(CacheMessage.read(RELEASED.get(sample.getKey())))
                    .as(sample.getKey())
                    .usingRecursiveComparison()
                    .isEqualTo(sample.getValue());
        }
    }

    private static Map<String, CacheMessage> samples() {
        Evictions none = new Evictions();
        Evictions keys = new Evictions();
        keys.evict(1, Long.MIN_VALUE, CacheSlot.NO_HASH);
        keys.evict(1, 2, CacheSlot.NO_HASH);
        keys.evict(-3, 4, CacheSlot.NO_HASH);
        Evictions everything = new Evictions();
        everything.clear(Evictions.ALL, ClearReason.INSTANCE_LOST);
        Evictions clears = new Evictions();
        clears.clear(1, ClearReason.REQUESTED);
        clears.clear(2, ClearReason.TOO_MANY_KEYS);
        clears.clear(3, ClearReason.UNSUPPORTED_KEY);
        clears.clear(4, ClearReason.UNKNOWN_COMMIT);
        clears.clear(5, ClearReason.MISSED_EVICTIONS);
        clears.clear(6, ClearReason.UNREACHABLE);
        clears.clear(7, ClearReason.PAUSED);
        return Map.of(
                "heartbeat", new Notice(ORIGIN, SETTINGS, 0, false, false, none, none),
                "evictions", new Notice(ORIGIN, SETTINGS, 300, false, true, keys, everything),
                "clears", new Notice(ORIGIN, SETTINGS, 301, false, false, clears, keys),
                "stop", new Notice(ORIGIN, SETTINGS, 302, true, true, none, none),
                "confirmation", new Confirmation(ORIGIN, new ProcessId("box-b", 1_783_000_100_000L), 300));
    }
}
