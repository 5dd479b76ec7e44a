package io.coordination.cache.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.ProcessId;
import io.coordination.cache.internal.CacheMessage.Confirmation;
import io.coordination.cache.internal.CacheMessage.Notice;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CacheMessageTests {

    private static final ProcessId ORIGIN = new ProcessId("a", 5);
    private static final String NOTICE =
            "00" + "016105" + "03" + "0000000000000009" + "00" + "01" + "01" + "0000000000000001" + "01" + "01"
                    + "0000000000000002" + "01" + "ffffffffffffffff" + "01" + "0000000000000004" + "00" + "00";

    private static String hex(CacheMessage message) {
        return HexFormat.of().formatHex(message.toBody().bytes());
    }

    private static CacheMessage read(String hex) throws MalformedMessageException {
        return CacheMessage.read(Body.of(HexFormat.of().parseHex(hex)));
    }

    @Test
    void messagesHaveTheDocumentedFormat() throws Exception {
        Evictions evictions = new Evictions();
        evictions.clear(1, ClearReason.TOO_MANY_KEYS);
        evictions.evict(2, -1, CacheSlot.NO_HASH);
        Evictions blocked = new Evictions();
        blocked.clear(4, ClearReason.REQUESTED);

        assertThat(hex(new Notice(ORIGIN, 9, 3, false, true, evictions, blocked)))
                .isEqualTo(NOTICE);
        assertThat(hex(read(NOTICE + "77"))).isEqualTo(NOTICE);
        assertThat(read("01" + "016105" + "03" + "016207"))
                .isEqualTo(new Confirmation(ORIGIN, new ProcessId("b", 7), 3));
    }

    @Test
    void truncatedNoticeIsMalformed() {
        assertThat(IntStream.range(0, NOTICE.length() / 2))
                .allSatisfy(length -> assertThatExceptionOfType(MalformedMessageException.class)
                        .isThrownBy(() -> read(NOTICE.substring(0, 2 * length))));
    }

    /** Any other reason would make the receiver announce a clear of its own, without end. */
    @Test
    void tooManyClearsDoNotLookLikeALostInstance() {
        Evictions evictions = new Evictions();

        IntStream.rangeClosed(1, 2_000).forEach(cache -> evictions.clear(cache, ClearReason.INSTANCE_LOST));

        assertThat(evictions.clears).containsEntry(Evictions.ALL, ClearReason.TOO_MANY_KEYS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30, 1_990, 5_000})
    void anyNumberOfEvictionsFitsIntoOneMessage(int caches) throws Exception {
        Evictions evictions = new Evictions();
        IntStream.range(0, 100_000).forEach(key -> evictions.evict(1 + key % caches, key, CacheSlot.NO_HASH));

        Notice received =
                (Notice) CacheMessage.read(new Notice(ORIGIN, 9, 3, false, false, evictions, evictions).toBody());

        assertThat(IntStream.range(0, 100_000).filter(key -> !contains(received.evictions(), 1 + key % caches, key)))
                .isEmpty();
    }

    private static boolean contains(Evictions evictions, long cache, long key) {
        return evictions.clears.containsKey(Evictions.ALL)
                || evictions.clears.containsKey(cache)
                || evictions.keys.get(cache).containsKey(key);
    }

    @Test
    void hashesOfValuesFollowTheReleasedFields() throws Exception {
        String notice = NOTICE + "01" + "0000000000000007";

        assertThat(((Notice) read(notice)).evictions().keys).isEqualTo(Map.of(2L, Map.of(-1L, 7L)));
        assertThat(hex(read(notice))).isEqualTo(notice);
    }
}
