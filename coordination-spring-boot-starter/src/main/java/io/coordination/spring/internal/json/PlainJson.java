package io.coordination.spring.internal.json;

import java.math.BigDecimal;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Navigates the maps, lists and scalars that {@link Mapper#readPlain} returns. */
final class PlainJson {

    private PlainJson() {}

    static @Nullable Object property(@Nullable Object json, @Nullable Object name) {
        return json instanceof Map<?, ?> object ? object.get(name) : null;
    }

    static @Nullable Object element(@Nullable Object json, int index) {
        return json instanceof List<?> array && index < array.size() ? array.get(index) : null;
    }

    /** Whether the value is null, false, zero or empty, as a field is that nothing has set. */
    static boolean isDefault(@Nullable Object json) {
        return json == null
                || json.equals(false)
                || json.equals("")
                || json.equals(List.of())
                || json.equals(Map.of())
                || (json instanceof Number number && toDecimal(number).signum() == 0);
    }

    static BigDecimal toDecimal(Number number) {
        return number instanceof BigDecimal decimal ? decimal : new BigDecimal(number.toString());
    }

    /** Returns four hexadecimal digits for the name of a property, which notes and fingerprints store in its place. */
    static String hashOf(Object name) {
        return HexFormat.of()
                .toHexDigits((short) ClassModel.normalize(name.toString()).hashCode());
    }

    /** Splits concatenated results of {@link #hashOf}. */
    static Set<String> splitHashes(String hashes) {
        Set<String> split = new HashSet<>();
        for (int end = 4; end <= hashes.length(); end += 4) {
            split.add(hashes.substring(end - 4, end));
        }
        return split;
    }

    /** Returns a copy without the matching properties, at any depth. */
    static @Nullable Object without(@Nullable Object json, Predicate<String> isRemoved) {
        if (json instanceof Map<?, ?> object) {
            Map<Object, @Nullable Object> kept = new LinkedHashMap<>();
            object.forEach((name, value) -> {
                if (!isRemoved.test(name.toString())) {
                    kept.put(name, without(value, isRemoved));
                }
            });
            return kept;
        }
        return json instanceof List<?> array
                ? array.stream().map(element -> without(element, isRemoved)).toList()
                : json;
    }

    /**
     * Returns a hash that ignores the order of elements, and the scale of numbers.
     *
     * @param byName receives the sum of the hashes of all properties with each name
     */
    static long contentHash(@Nullable Object json, Map<Object, Long> byName) {
        long sum = 0;
        if (json instanceof Map<?, ?> object) {
            for (Map.Entry<?, ?> property : object.entrySet()) {
                long hash = contentHash(property.getValue(), byName);
                byName.merge(property.getKey(), hash, Long::sum);
                sum += hash * (property.getKey().hashCode() | 1);
            }
        } else if (json instanceof List<?> array) {
            sum = array.stream()
                    .mapToLong(element -> contentHash(element, byName))
                    .sum();
        } else {
            sum = Objects.hashCode(
                    json instanceof Number number ? toDecimal(number).stripTrailingZeros() : json);
        }
        return new SplittableRandom(sum).nextLong();
    }
}
