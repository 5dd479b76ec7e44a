package io.coordination.spring.internal.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * Keeps the classes of values whose declared type is {@code Object}. JSON alone turns a {@code Long} into an
 * {@code Integer}, and a {@code UUID} into a {@code String}. The writer notes one letter for each scalar of the JSON.
 * A letter selects a class from a fixed list, so stored data never names a class. Thread-safe.
 */
final class ScalarClasses {

    /** The letters are stored, so this list may only grow at its end. */
    private static final List<Class<?>> CLASSES = List.of(
            Long.class,
            BigDecimal.class,
            BigInteger.class,
            Float.class,
            Short.class,
            Byte.class,
            Character.class,
            UUID.class,
            byte[].class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            Duration.class,
            Date.class,
            Timestamp.class,
            java.sql.Date.class,
            Time.class,
            Double.class);

    private static final char FIRST_LETTER = 'a';
    private static final char UNCHANGED = '.';
    private static final String MARK = "\0";

    private final Mapper mapper;
    private final Supplier<Mapper> markingMapper;

    ScalarClasses(Mapper mapper) {
        this.mapper = mapper;
        Function<Object, String> mark = value -> MARK + letterOf(value.getClass());
        this.markingMapper = SingletonSupplier.of(() ->
                mapper.convertingValues(CLASSES.stream().collect(Collectors.toMap(type -> type, type -> mark))))
                ::obtain;
    }

    private static char letterOf(Class<?> type) {
        return CLASSES.contains(type) ? (char) (FIRST_LETTER + CLASSES.indexOf(type)) : UNCHANGED;
    }

    /** Returns the letters for the scalars whose classes differ in the copy, or an empty string if there are none. */
    String describe(byte[] json, Object original, @Nullable Object copy) {
        StringBuilder letters = new StringBuilder();
        append(mapper.readPlain(json), marksOf(original), marksOf(copy), letters);
        int length = letters.length();
        while (length > 0 && letters.charAt(length - 1) == UNCHANGED) {
            length--;
        }
        return letters.substring(0, length);
    }

    private @Nullable Object marksOf(@Nullable Object value) {
        return value == null ? null : mapper.readPlain(markingMapper.get().write(value));
    }

    private static void append(
            @Nullable Object json, @Nullable Object original, @Nullable Object copy, StringBuilder letters) {
        if (json instanceof Map<?, ?> object) {
            object.forEach((name, value) ->
                    append(value, PlainJson.property(original, name), PlainJson.property(copy, name), letters));
        } else if (json instanceof List<?> array) {
            for (int i = 0; i < array.size(); i++) {
                append(array.get(i), PlainJson.element(original, i), PlainJson.element(copy, i), letters);
            }
        } else if (json != null) {
            letters.append(
                    original instanceof String mark && mark.length() == 2 && mark.startsWith(MARK) && !mark.equals(copy)
                            ? mark.charAt(1)
                            : UNCHANGED);
        }
    }

    /** Returns the class for each letter, with null for an unchanged scalar and for a letter of a later release. */
    static List<@Nullable Class<?>> parse(String letters) {
        List<@Nullable Class<?>> classes = new ArrayList<>(letters.length());
        for (int i = 0; i < letters.length(); i++) {
            int index = letters.charAt(i) - FIRST_LETTER;
            classes.add(index >= 0 && index < CLASSES.size() ? CLASSES.get(index) : null);
        }
        return classes;
    }
}
