package io.coordination.causal;

import static io.coordination.causal.RandomClocks.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.causal.RandomClocks.Sample;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VectorClockTests {

    private static final VectorClock ZERO = VectorClock.among(List.of("a", "b", "c"));

    @Test
    void clockPrecedesClockWithMoreEvents() {
        VectorClock earlier = ZERO.next("a").next("b");
        VectorClock later = earlier.next("b");
        VectorClock concurrent = earlier.next("c");
        assertThat(earlier.compare(later)).isEqualTo(ClockOrder.BEFORE);
        assertThat(later.compare(earlier)).isEqualTo(ClockOrder.AFTER);
        assertThat(later.compare(concurrent)).isEqualTo(ClockOrder.CONCURRENT);
        assertThat(earlier.compare(ZERO.next("b").next("a"))).isEqualTo(ClockOrder.EQUAL);
    }

    @Test
    void unrelatedClocksAreComparedByMemberName() {
        VectorClock clock = VectorClock.of(Map.of("b", 2L, "d", 1L));
        assertThat(clock.compare(VectorClock.of(Map.of("a", 1L, "b", 2L, "d", 1L))))
                .isEqualTo(ClockOrder.BEFORE);
        assertThat(clock.compare(VectorClock.of(Map.of("b", 2L)))).isEqualTo(ClockOrder.AFTER);
        assertThat(clock.compare(VectorClock.of(Map.of("b", 3L)))).isEqualTo(ClockOrder.CONCURRENT);
        assertThat(clock.compare(ZERO.with("b", 2).with("d", 1))).isEqualTo(ClockOrder.EQUAL);
        assertThat(VectorClock.empty().compare(clock)).isEqualTo(ClockOrder.BEFORE);
    }

    @Test
    void mergedClockIncludesEventsOfBoth() {
        VectorClock base = ZERO.with("a", 3).with("b", 1);
        assertThat(base.merge(ZERO.with("b", 2).with("c", 1))).hasToString("a:3,b:2,c:1");
        assertThat(base.merge(VectorClock.of(Map.of("b", 2L, "d", 4L)))).hasToString("a:3,b:2,d:4");
        assertThat(base.merge(VectorClock.of(Map.of("a", 1L, "b", 2L, "c", 0L))))
                .hasToString("a:3,b:2");
        assertThat(base.merge(VectorClock.empty())).isEqualTo(base);
        assertThat(VectorClock.empty().merge(base)).isEqualTo(base);
        assertThat(base).as("the original is unchanged").hasToString("a:3,b:1");
    }

    @Test
    void memberWithoutEventsEqualsAbsentMember() {
        VectorClock withZeroCounts = ZERO.with("b", 1).with("z", 0);
        VectorClock withoutZeroCounts = VectorClock.of(Map.of("b", 1L));
        assertThat(withZeroCounts)
                .isEqualTo(withoutZeroCounts)
                .hasSameHashCodeAs(withoutZeroCounts)
                .hasToString("b:1");
        assertThat(withZeroCounts.toBytes()).isEqualTo(withoutZeroCounts.toBytes());
        assertThat(withZeroCounts.entries()).isEqualTo(Map.of("b", 1L));
        assertThat(withZeroCounts.get("a")).isZero();
        assertThat(withoutZeroCounts.get("a")).isZero();
        assertThat(ZERO).isEqualTo(VectorClock.empty()).hasToString("");
        assertThat(withZeroCounts).isNotEqualTo(withoutZeroCounts.next("a"));
    }

    @Test
    void removedMemberIsNotCounted() {
        VectorClock clock = ZERO.with("a", 3).with("b", 1).with("c", 2);
        assertThat(clock.without("a")).hasToString("b:1,c:2");
        assertThat(clock.without("b")).hasToString("a:3,c:2");
        assertThat(clock.without("c")).hasToString("a:3,b:1");
        assertThat(clock.without("d")).isEqualTo(clock);
        assertThat(clock.sum()).isEqualTo(6);
    }

    @Test
    void textAndBinaryFormsRoundTrip() {
        Map<String, Long> entries = new HashMap<>();
        for (String name : List.of(
                ",",
                ":",
                "%",
                "%%",
                "a:3,b:1",
                "%3A",
                "%2C",
                "%25",
                "%253A",
                "%2",
                ":3A",
                " ",
                "\"",
                "é",
                "界",
                "🔑",
                "\uFFFD",
                "x".repeat(VectorClock.LONGEST_NAME),
                "界".repeat(VectorClock.LONGEST_NAME))) {
            entries.put(name, 1L + entries.size() * 1_000L);
            assertRoundTrip(VectorClock.of(Map.of(name, Long.MAX_VALUE)));
        }
        assertRoundTrip(VectorClock.of(entries));
        assertRoundTrip(VectorClock.empty());
    }

    private static void assertRoundTrip(VectorClock clock) {
        assertThat(VectorClock.parse(clock.toString())).isEqualTo(clock);
        assertThat(VectorClock.parse(clock.toString()).entries()).isEqualTo(clock.entries());
        assertThat(VectorClock.fromBytes(clock.toBytes()).entries()).isEqualTo(clock.entries());
    }

    @Test
    void textFormIsReadable() {
        assertThat(ZERO.with("c", 1).with("a", 30)).hasToString("a:30,c:1");
        assertThat(VectorClock.of(Map.of("50%: a,b", 1L))).hasToString("50%25%3A a%2Cb:1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a",
                "a:",
                ":1",
                "a:1,",
                ",a:1",
                "a:1,,b:1",
                "a:b:1",
                "a:x",
                "a:1 ",
                "a:1,a:2",
                "a:99999999999999999999",
                "a:-1",
                "a:0",
                "a:+1",
                "a:01",
                "b:1,a:1",
                "a%:1",
                "a%2c:1",
                "a%41:1"
            })
    void malformedTextIsRejected(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> VectorClock.parse(text))
                .withMessageContaining("\"" + text + "\"")
                .withMessageContaining("a:3,b:1");
    }

    @Test
    void malformedBytesAreRejected() {
        assertRejected("it is truncated");
        assertRejected("it is truncated", 1, 1, 'a', 0x80);
        assertRejected("cannot fit into the 2 bytes", 1, 1, 'a');
        assertRejected("cannot fit into the 3 bytes", 2, 1, 'a', 1);
        assertRejected("cannot fit into the 0 bytes", 0xFF, 0xFF, 0xFF, 0xFF, 7);
        assertRejected("is above", 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 1);
        assertRejected("is above", 1, 1, 'a', 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 1);
        assertRejected("it has trailing bytes: 1", 1, 1, 'a', 1, 1);
        assertRejected("not sorted", 2, 1, 'b', 1, 1, 'a', 1);
        assertRejected("not sorted", 2, 1, 'a', 1, 1, 'a', 1);
        assertRejected("no events", 1, 1, 'a', 0);
        assertRejected("not valid UTF-8", 1, 1, 0xFF, 1);
        assertRejected("1 to 256 characters", 2, 0, 1, 2, 'a', 'b', 1);
    }

    private static void assertRejected(String reason, int... bytes) {
        byte[] malformed = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            malformed[i] = (byte) bytes[i];
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> VectorClock.fromBytes(malformed))
                .withMessageContaining(reason);
    }

    @Test
    void invalidMemberNameIsRejected() {
        for (String invalidName :
                List.of("", "x".repeat(VectorClock.LONGEST_NAME + 1), "line\nbreak", "half \uD83D", "\uDD11")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> VectorClock.of(Map.of(invalidName, 1L)))
                    .withMessageContaining("The name of a member must");
            assertThatIllegalArgumentException().isThrownBy(() -> VectorClock.among(List.of(invalidName)));
            assertThatIllegalArgumentException().isThrownBy(() -> ZERO.next(invalidName));
        }
    }

    @Test
    void negativeCountIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> VectorClock.of(Map.of("a", -1L)))
                .withMessageContaining("\"a\" must not be negative, but was -1");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ZERO.with("a", -1))
                .withMessageContaining("\"a\" must not be negative, but was -1");
    }

    @Test
    void binaryFormIsCompact() {
        assertThat(VectorClock.of(Map.of("box-b", 300L, "a", 1L)).toBytes())
                .isEqualTo("\2\1a\1\5box-b\u00AC\2".getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void orderMatchesComparisonOfAllCounts() {
        RandomClocks clocks = new RandomClocks(1);
        for (int i = 0; i < 20_000; i++) {
            Sample base = clocks.next();
            Sample other = clocks.next();
            boolean isLessOrEqual = MEMBERS.stream().allMatch(member -> count(base, member) <= count(other, member));
            boolean isGreaterOrEqual = MEMBERS.stream().allMatch(member -> count(base, member) >= count(other, member));
            ClockOrder order = isLessOrEqual
                    ? isGreaterOrEqual ? ClockOrder.EQUAL : ClockOrder.BEFORE
                    : isGreaterOrEqual ? ClockOrder.AFTER : ClockOrder.CONCURRENT;
            assertThat(base.clock().compare(other.clock()))
                    .as("%s and %s", base, other)
                    .isEqualTo(order)
                    .isEqualTo(other.clock().compare(base.clock()).reversed());
            assertThat(base.clock().equals(other.clock()))
                    .as("%s and %s", base, other)
                    .isEqualTo(base.counts().equals(other.counts()));
            if (order == ClockOrder.EQUAL) {
                assertThat(base.clock()).hasSameHashCodeAs(other.clock());
            }
        }
    }

    @Test
    void happensBeforeIsTransitive() {
        RandomClocks clocks = new RandomClocks(2);
        int chains = 0;
        for (int i = 0; i < 50_000; i++) {
            VectorClock first = clocks.next().clock();
            VectorClock second = clocks.next().clock();
            VectorClock third = clocks.next().clock();
            if (first.compare(second) == ClockOrder.BEFORE && second.compare(third) == ClockOrder.BEFORE) {
                assertThat(first.compare(third)).isEqualTo(ClockOrder.BEFORE);
                assertThat(first.sum()).isLessThan(third.sum());
                chains++;
            }
        }
        assertThat(chains).isGreaterThan(100);
    }

    @Test
    void mergedClockIsTheLeastUpperBound() {
        RandomClocks clocks = new RandomClocks(3);
        for (int i = 0; i < 20_000; i++) {
            Sample base = clocks.next();
            Sample other = clocks.next();
            VectorClock third = clocks.next().clock();
            VectorClock merged = base.clock().merge(other.clock());
            for (String member : MEMBERS) {
                assertThat(merged.get(member))
                        .as("%s of %s and %s", member, base, other)
                        .isEqualTo(Math.max(count(base, member), count(other, member)));
            }
            assertThat(merged)
                    .isEqualTo(other.clock().merge(base.clock()))
                    .isEqualTo(merged.merge(base.clock()))
                    .isEqualTo(merged.merge(merged));
            assertThat(merged.merge(third))
                    .isEqualTo(base.clock().merge(other.clock().merge(third)));
        }
    }

    private static long count(Sample sample, String member) {
        return sample.counts().getOrDefault(member, 0L);
    }
}
