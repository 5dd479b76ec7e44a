package io.coordination.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.cache.internal.CacheLinks;
import io.coordination.cache.internal.CacheSlot;
import io.coordination.spring.FakeChannel;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Currency;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * Tests the hashes by which release 0.4 names caches and keys in its notices. They must never change, because an
 * instance would keep the entries that another release has evicted.
 */
class ReleasedCacheHashesTests {

    record Seat(String row, int number) {}

    record Booking(String guest, List<Seat> seats) {}

    static Stream<Arguments> keys() {
        return Stream.of(
                Arguments.of("Süd 🔑", "bbd481d7ba0c25d4"),
                Arguments.of(true, "bbd481a2a11e6991"),
                Arguments.of('x', "bbd481925e840cff"),
                Arguments.of(-7, "bbd481ad5755a533"),
                Arguments.of(Long.MAX_VALUE, "bbd48177b3d25bce"),
                Arguments.of(BigInteger.TEN, "bbd481ef855c3868"),
                Arguments.of(new BigDecimal("100.00"), "bbd481535a1533de"),
                Arguments.of(0.1, "bbd4819beb041c37"),
                Arguments.of(0.1f, "bbd481878f57c493"),
                Arguments.of(new UUID(1, 2), "bbd481874e0bbfef"),
                Arguments.of(Locale.GERMANY, "bbd48139ae7e3ac0"),
                Arguments.of(Currency.getInstance("EUR"), "bbd481660809a991"),
                Arguments.of(DayOfWeek.MONDAY, "bbd48125581c74a8"),
                Arguments.of(LocalDate.of(2026, 7, 2), "bbd481e4620b9c3c"),
                Arguments.of(Instant.ofEpochMilli(1_500), "bbd4813b4e6908e8"),
                Arguments.of(Date.from(Instant.ofEpochMilli(1_500)), "bbd48168f19d4d2b"),
                Arguments.of(java.sql.Date.valueOf("2026-07-02"), "bbd481e4620b9c3c"),
                Arguments.of(SimpleKey.EMPTY, "bbd4810000000000"),
                Arguments.of(Optional.of("A"), "bbd48146479ba6c1"),
                Arguments.of(new SimpleKey(null, "A", new byte[] {1, -1}), "725017a6f21689d0"),
                Arguments.of(List.of(1, 2), "eb57dc0f62bfbff1"),
                Arguments.of(Set.of(1, 2), "bbd48190af7492c3"),
                Arguments.of(Map.of("A", 1, "B", 2), "bbd481e0a989a37c"),
                Arguments.of(new Booking("Zoë", List.of(new Seat("A", 1))), "beb036b057d6980c"));
    }

    @ParameterizedTest
    @MethodSource("keys")
    void localKeyHasReleasedHash(Object key, String hash) {
        assertThat(hex(new KeyHash(key).value())).isEqualTo(hash);
    }

    @Test
    void localCacheHasReleasedHashes() {
        assertThat(hashesOfCacheAndKey(new ConcurrentMapCache("prices")))
                .isEqualTo("b15013419ff21652 bbd481c5591311ab");
    }

    @Test
    void redisCacheHasReleasedHashes() {
        // Hashing opens no connection
        Cache cache = RedisCacheManager.create(new LettuceConnectionFactory()).getCache("prices");

        assertThat(hashesOfCacheAndKey(cache)).isEqualTo("d2447a837da4d5fe 318da44ef5312b42");
    }

    @Test
    @Timeout(60)
    void firstNoticeHasReleasedHashOfCacheNames() throws InterruptedException {
        FakeChannel channel = new FakeChannel();
        try (CoordinatedCaches caches = new CoordinatedCaches(List.of("seats", "prices"), List.of(), List.of())) {
            caches.coordinator().connect(new CacheLinks(new ProcessId("box-a", 1), channel, Set.of(), () -> true));
            var unused = caches.coordinator().start();

            assertThat(channel.takeSent("caches")).startsWith("0005626f782d610100" + "6b5de1ae8f3b4666");
        }
    }

    private static String hashesOfCacheAndKey(Cache cache) {
        try (CoordinatedCaches caches = new CoordinatedCaches(List.of(cache.getName()), List.of(), List.of())) {
            CacheSlot slot = ((CoordinatedCache) caches.decorate(cache.getName(), cache)).slot("A-12");
            return hex(slot.region().id()) + " " + hex(slot.keyHash());
        }
    }

    private static String hex(long hash) {
        return HexFormat.of().toHexDigits(hash);
    }
}
