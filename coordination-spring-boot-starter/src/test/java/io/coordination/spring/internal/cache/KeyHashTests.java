package io.coordination.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.Embeddable;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;

class KeyHashTests {

    record Seat(String row, int number) {}

    record Name(String text) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Name name && text.equalsIgnoreCase(name.text);
        }

        @Override
        public int hashCode() {
            return text.length();
        }
    }

    @Embeddable
    static class SeatId {
        String row = "A";
        int number = 1;
        transient Object memo = new Object();
    }

    static final class Sku {
        private final String shop;
        private final int number;

        Sku(String shop, int number) {
            this.shop = shop;
            this.number = number;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Sku sku && shop.equals(sku.shop) && number == sku.number;
        }

        @Override
        public int hashCode() {
            return Objects.hash(number, shop);
        }
    }

    /** Has the hash code that Lombok generates. */
    record Filter(String text, Long owner, boolean isOpen) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Filter filter
                    && Objects.equals(text, filter.text)
                    && owner.equals(filter.owner)
                    && isOpen == filter.isOpen;
        }

        @Override
        public int hashCode() {
            return ((59 + (isOpen ? 79 : 97)) * 59 + owner.hashCode()) * 59 + (text == null ? 43 : text.hashCode());
        }
    }

    static Stream<Arguments> sameKeys() {
        return Stream.of(
                Arguments.of(new Sku("north", 7), new Sku("north", 7)),
                Arguments.of(new Filter(null, 7L, true), new Filter(null, 7L, true)),
                Arguments.of(PageRequest.of(0, 20), Pageable.ofSize(20)),
                Arguments.of(Pageable.unpaged(), Pageable.unpaged()),
                Arguments.of(7, 7L),
                Arguments.of(new BigDecimal("1.50"), new BigDecimal("1.5")),
                Arguments.of(new Seat("A", 1), new SeatId()),
                Arguments.of(DayOfWeek.MONDAY, "MONDAY"),
                Arguments.of(Date.from(Instant.EPOCH), java.sql.Timestamp.from(Instant.EPOCH)),
                Arguments.of(new LinkedHashSet<>(List.of(1, 2)), new LinkedHashSet<>(List.of(2, 1))),
                Arguments.of(Map.of(1, "a", 2, "b"), new TreeMap<>(Map.of(1, "a", 2, "b")).descendingMap()),
                Arguments.of(new SimpleKey(null, new byte[] {1}), new SimpleKey(null, new byte[] {1})),
                Arguments.of(Optional.of(LocalDate.EPOCH), LocalDate.EPOCH));
    }

    @ParameterizedTest
    @MethodSource("sameKeys")
    void sameKeysHaveOneHash(Object first, Object second) {
        assertThat(new KeyHash(first).unsupportedType()).isNull();
        assertThat(new KeyHash(first).value()).isEqualTo(new KeyHash(second).value());
    }

    @Test
    void differentKeysHaveDifferentHashes() {
        Stream<Object> keys = IntStream.range(0, 10_000)
                .boxed()
                .flatMap(i -> Stream.of(i, new SimpleKey(i / 100, i % 100), new Seat("" + i / 100, i % 100)));

        assertThat(keys.map(key -> new KeyHash(key).value()).distinct().count()).isEqualTo(30_000);
    }

    @Test
    void keysWithUnknownEqualityAreNotPortable() {
        Object[] cycle = new Object[1];
        cycle[0] = cycle;

        assertThat(new KeyHash(new SimpleKey(1, new Name("Ada"))).unsupportedType())
                .isEqualTo(Name.class);
        assertThat(new KeyHash(List.of(new Object())).unsupportedType()).isEqualTo(Object.class);
        assertThat(new KeyHash(cycle).unsupportedType()).isEqualTo(Object[].class);
    }

    /** Instances of different releases must agree on these. */
    @Test
    void hashesMatchTheDocumentedFormat() {
        assertThat(Stream.of("Süd", new SimpleKey(7, "A"), new Seat("A", 1))
                        .map(key -> Long.toHexString(new KeyHash(key).value())))
                .containsExactly("bbd481d847d049a3", "eb57dc87fa036a5d", "37d318c8e327d992");
    }
}
