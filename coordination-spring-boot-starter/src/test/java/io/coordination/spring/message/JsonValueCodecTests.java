package io.coordination.spring.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.coordination.journal.ValueCodec;
import io.coordination.journal.internal.Parameter;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.ResolvableType;

class JsonValueCodecTests {

    private final ValueCodec codec = jacksonVersion().valueCodec();

    JacksonVersion jacksonVersion() {
        return JacksonVersion.JACKSON_3;
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    sealed interface Payment {}

    record Card(String number) implements Payment {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    interface ByClassName {}

    record Named(int number) implements ByClassName {}

    public static class Base {
        public int id;
    }

    public static class Extended extends Base {
        public int extraField = 1;
    }

    record OldVersion(long id, Set<String> seats) {}

    record NewVersion(Set<String> seats, long id, @Nullable String note) {}

    private static Type genericType(Class<?> type, Class<?> argument) {
        return ResolvableType.forClassWithGenerics(type, argument).getType();
    }

    static Stream<Arguments> values() {
        return Stream.of(
                Arguments.of(null, String.class),
                Arguments.of("ä \u0000 \ud83c\udfab \" \\", String.class),
                Arguments.of(Long.MAX_VALUE, long.class),
                Arguments.of(new BigDecimal("0.100000000000000000000010"), BigDecimal.class),
                Arguments.of(new UUID(1, 2), UUID.class),
                Arguments.of(Duration.ofNanos(1), Duration.class),
                Arguments.of(DayOfWeek.MONDAY, DayOfWeek.class),
                Arguments.of(OffsetDateTime.parse("2026-03-01T10:00:00.000000001+05:30"), OffsetDateTime.class),
                Arguments.of(ZonedDateTime.parse("2026-03-01T10:00+01:00[Europe/Berlin]"), ZonedDateTime.class),
                Arguments.of(new byte[] {0, -1}, byte[].class),
                Arguments.of(new Card("1"), Payment.class),
                Arguments.of(List.of(new Card("1")), genericType(List.class, Payment.class)),
                Arguments.of(Optional.empty(), genericType(Optional.class, String.class)),
                Arguments.of(Optional.of(new Card("1")), genericType(Optional.class, Payment.class)),
                Arguments.of(Set.of("z", "b", "k", "a"), genericType(Set.class, String.class)));
    }

    @ParameterizedTest
    @MethodSource("values")
    void valueRoundTripsThroughAsciiText(@Nullable Object value, Type type) {
        codec.requireReadable(type);
        List<Type> types = List.of(type, int.class);
        String text = codec.write(Arrays.asList(value, 7), types);
        assertThat(text).matches("[ -~]*");
        assertThat(codec.read(text, types).toArray()).isEqualTo(new Object[] {value, 7});
        assertThat(codec.fingerprint(codec.read(text, types))).isEqualTo(codec.fingerprint(Arrays.asList(value, 7)));
    }

    @Test
    void valueThatCannotRoundTripIsRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> store(new Extended(), Base.class));
        assertThatException().isThrownBy(() -> store(new Named(1), ByClassName.class));
    }

    private void store(Object value, Type type) {
        codec.verify(List.of(value), List.of(Parameter.unnamed(type)), codec.write(List.of(value), List.of(type)));
    }

    record Tree<T>(
            List<Tree<T>> children, T value, @JsonIgnore Runnable ignored) {}

    @Test
    void recordWithUnreadableComponentIsRejectedUpFront() {
        codec.requireReadable(genericType(Tree.class, Payment.class));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> codec.requireReadable(genericType(Tree.class, Runnable.class)))
                .withMessageContaining("java.lang.Runnable");
    }

    @Test
    void wrongNumberOfArgumentsIsRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> codec.read("[1,2]", List.of(int.class)));
        assertThatIllegalArgumentException().isThrownBy(() -> codec.read("[]", List.of(int.class)));
    }

    @Test
    void fingerprintIgnoresOrderingAndNewNullProperties() {
        String before = codec.fingerprint(List.of(new OldVersion(1, new LinkedHashSet<>(List.of("a", "b")))));
        assertThat(codec.fingerprint(List.of(new NewVersion(new LinkedHashSet<>(List.of("b", "a")), 1, null))))
                .isEqualTo(before);
        assertThat(codec.fingerprint(List.of(new NewVersion(Set.of("a", "b"), 1, ""))))
                .isNotEqualTo(before);
        assertThat(codec.fingerprint(List.of(new OldVersion(1, Set.of("ab"))))).isNotEqualTo(before);
        assertThat(codec.fingerprint(List.of("a", "b"))).isNotEqualTo(codec.fingerprint(List.of("b", "a")));
        assertThat(codec.fingerprint(List.of(new BigDecimal("1.50"))))
                .isEqualTo(codec.fingerprint(List.of(new BigDecimal("1.5"))));
    }
}
