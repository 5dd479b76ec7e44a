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

    private static final VectorClock NOTHING = VectorClock.among(List.of("a", "b", "c"));

    @Test
    void aClockComesBeforeAnotherThatKnowsMore() {
        VectorClock earlier = NOTHING.next("a").next("b");
        VectorClock later = earlier.next("b");
        VectorClock elsewhere = earlier.next("c");
        assertThat(earlier.compare(later)).isEqualTo(ClockOrder.BEFORE);
        assertThat(later.compare(earlier)).isEqualTo(ClockOrder.AFTER);
        assertThat(later.compare(elsewhere)).isEqualTo(ClockOrder.CONCURRENT);
        assertThat(earlier.compare(NOTHING.next("b").next("a"))).isEqualTo(ClockOrder.EQUAL);
    }

    @Test
    void clocksThatDoNotComeFromEachOtherAreComparedByName() {
        VectorClock clock = VectorClock.of(Map.of("b", 2L, "d", 1L));
        assertThat(clock.compare(VectorClock.of(Map.of("a", 1L, "b", 2L, "d", 1L))))
                .isEqualTo(ClockOrder.BEFORE);
        assertThat(clock.compare(VectorClock.of(Map.of("b", 2L)))).isEqualTo(ClockOrder.AFTER);
        assertThat(clock.compare(VectorClock.of(Map.of("b", 3L)))).isEqualTo(ClockOrder.CONCURRENT);
        assertThat(clock.compare(NOTHING.with("b", 2).with("d", 1))).isEqualTo(ClockOrder.EQUAL);
        assertThat(VectorClock.empty().compare(clock)).isEqualTo(ClockOrder.BEFORE);
    }

    @Test
    void aMergedClockKnowsWhatEitherKnew() {
        VectorClock one = NOTHING.with("a", 3).with("b", 1);
        assertThat(one.merge(NOTHING.with("b", 2).with("c", 1))).hasToString("a:3,b:2,c:1");
        assertThat(one.merge(VectorClock.of(Map.of("b", 2L, "d", 4L)))).hasToString("a:3,b:2,d:4");
        assertThat(one.merge(VectorClock.of(Map.of("a", 1L, "b", 2L, "c", 0L)))).hasToString("a:3,b:2");
        assertThat(one.merge(VectorClock.empty())).isEqualTo(one);
        assertThat(VectorClock.empty().merge(one)).isEqualTo(one);
        assertThat(one).as("the original is unchanged").hasToString("a:3,b:1");
    }

    @Test
    void aMemberWithoutEventsIsAsGoodAsNone() {
        VectorClock counted = NOTHING.with("b", 1).with("z", 0);
        VectorClock absent = VectorClock.of(Map.of("b", 1L));
        assertThat(counted).isEqualTo(absent).hasSameHashCodeAs(absent).hasToString("b:1");
        assertThat(counted.toBytes()).isEqualTo(absent.toBytes());
        assertThat(counted.entries()).isEqualTo(Map.of("b", 1L));
        assertThat(counted.get("a")).isZero();
        assertThat(absent.get("a")).isZero();
        assertThat(NOTHING).isEqualTo(VectorClock.empty()).hasToString("");
        assertThat(counted).isNotEqualTo(absent.next("a"));
    }

    @Test
    void aMemberThatHasLeftIsNotCounted() {
        VectorClock clock = NOTHING.with("a", 3).with("b", 1).with("c", 2);
        assertThat(clock.without("a")).hasToString("b:1,c:2");
        assertThat(clock.without("b")).hasToString("a:3,c:2");
        assertThat(clock.without("c")).hasToString("a:3,b:1");
        assertThat(clock.without("d")).isEqualTo(clock);
        assertThat(clock.sum()).isEqualTo(6);
    }

    @Test
    void whatIsWrittenIsReadAgain() {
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
            isReadAgain(VectorClock.of(Map.of(name, Long.MAX_VALUE)));
        }
        isReadAgain(VectorClock.of(entries));
        isReadAgain(VectorClock.empty());
    }

    private static void isReadAgain(VectorClock clock) {
        assertThat(VectorClock.parse(clock.toString())).isEqualTo(clock);
        assertThat(VectorClock.parse(clock.toString()).entries()).isEqualTo(clock.entries());
        assertThat(VectorClock.fromBytes(clock.toBytes()).entries()).isEqualTo(clock.entries());
    }

    @Test
    void theTextIsForPeople() {
        assertThat(NOTHING.with("c", 1).with("a", 30)).hasToString("a:30,c:1");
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
    void textThatNoClockWritesIsRefused(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> VectorClock.parse(text))
                .withMessageContaining("\"" + text + "\"")
                .withMessageContaining("a:3,b:1");
    }

    @Test
    void bytesThatNoClockWritesAreRefused() {
        refuses("it ends too early");
        refuses("it ends too early", 1, 1, 'a', 0x80);
        refuses("cannot fit into the 2 bytes", 1, 1, 'a');
        refuses("cannot fit into the 3 bytes", 2, 1, 'a', 1);
        refuses("cannot fit into the 0 bytes", 0xFF, 0xFF, 0xFF, 0xFF, 7);
        refuses("is above", 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 1);
        refuses("is above", 1, 1, 'a', 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 1);
        refuses("1 bytes are left over", 1, 1, 'a', 1, 1);
        refuses("not sorted", 2, 1, 'b', 1, 1, 'a', 1);
        refuses("not sorted", 2, 1, 'a', 1, 1, 'a', 1);
        refuses("no events", 1, 1, 'a', 0);
        refuses("not valid UTF-8", 1, 1, 0xFF, 1);
        refuses("1 to 256 characters", 2, 0, 1, 2, 'a', 'b', 1);
    }

    private static void refuses(String why, int... bytes) {
        byte[] malformed = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            malformed[i] = (byte) bytes[i];
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> VectorClock.fromBytes(malformed))
                .withMessageContaining(why);
    }

    @Test
    void aNameThatCouldNotBeWrittenIsRefused() {
        for (String bad :
                List.of("", "x".repeat(VectorClock.LONGEST_NAME + 1), "line\nbreak", "half \uD83D", "\uDD11")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> VectorClock.of(Map.of(bad, 1L)))
                    .withMessageContaining("The name of a member must");
            assertThatIllegalArgumentException().isThrownBy(() -> VectorClock.among(List.of(bad)));
            assertThatIllegalArgumentException().isThrownBy(() -> NOTHING.next(bad));
        }
    }

    @Test
    void aNegativeCountIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> VectorClock.of(Map.of("a", -1L)))
                .withMessageContaining("\"a\" must not be negative, but was -1");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NOTHING.with("a", -1))
                .withMessageContaining("\"a\" must not be negative, but was -1");
    }

    @Test
    void theBytesAreFew() {
        assertThat(VectorClock.of(Map.of("box-b", 300L, "a", 1L)).toBytes())
                .isEqualTo("\2\1a\1\5box-b\u00AC\2".getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void clocksAreOrderedAsTheCountsOfAllMembersAre() {
        RandomClocks random = new RandomClocks(1);
        for (int i = 0; i < 20_000; i++) {
            Sample one = random.next();
            Sample other = random.next();
            boolean isWithin = MEMBERS.stream().allMatch(member -> count(one, member) <= count(other, member));
            boolean contains = MEMBERS.stream().allMatch(member -> count(one, member) >= count(other, member));
            ClockOrder order = isWithin
                    ? contains ? ClockOrder.EQUAL : ClockOrder.BEFORE
                    : contains ? ClockOrder.AFTER : ClockOrder.CONCURRENT;
            assertThat(one.clock().compare(other.clock()))
                    .as("%s and %s", one, other)
                    .isEqualTo(order)
                    .isEqualTo(other.clock().compare(one.clock()).reversed());
            assertThat(one.clock().equals(other.clock()))
                    .as("%s and %s", one, other)
                    .isEqualTo(one.counts().equals(other.counts()));
            if (order == ClockOrder.EQUAL) {
                assertThat(one.clock()).hasSameHashCodeAs(other.clock());
            }
        }
    }

    @Test
    void whatHappensBeforeSomethingHappensBeforeAllThatFollows() {
        RandomClocks random = new RandomClocks(2);
        int chains = 0;
        for (int i = 0; i < 50_000; i++) {
            VectorClock first = random.next().clock();
            VectorClock second = random.next().clock();
            VectorClock third = random.next().clock();
            if (first.compare(second) == ClockOrder.BEFORE && second.compare(third) == ClockOrder.BEFORE) {
                assertThat(first.compare(third)).isEqualTo(ClockOrder.BEFORE);
                assertThat(first.sum()).isLessThan(third.sum());
                chains++;
            }
        }
        assertThat(chains).isGreaterThan(100);
    }

    @Test
    void aMergedClockIsTheLeastThatKnowsBoth() {
        RandomClocks random = new RandomClocks(3);
        for (int i = 0; i < 20_000; i++) {
            Sample one = random.next();
            Sample other = random.next();
            VectorClock third = random.next().clock();
            VectorClock merged = one.clock().merge(other.clock());
            for (String member : MEMBERS) {
                assertThat(merged.get(member))
                        .as("%s of %s and %s", member, one, other)
                        .isEqualTo(Math.max(count(one, member), count(other, member)));
            }
            assertThat(merged)
                    .isEqualTo(other.clock().merge(one.clock()))
                    .isEqualTo(merged.merge(one.clock()))
                    .isEqualTo(merged.merge(merged));
            assertThat(merged.merge(third))
                    .isEqualTo(one.clock().merge(other.clock().merge(third)));
        }
    }

    private static long count(Sample sample, String member) {
        return sample.counts().getOrDefault(member, 0L);
    }
}
