package io.coordination.spring.internal.cache;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.data.domain.Pageable;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Hashes a cache key, so that equal keys get the same hash on every machine and in every version of an application.
 * The upper 24 bits describe the key's structure, and the others its values. {@code tests/compatibility/FORMATS.md} defines the hash.
 */
final class KeyHash {

    private static final int VALUE_BITS = 40;
    private static final int MAX_DEPTH = 16;
    private static final Pattern PAGING =
            Pattern.compile("org\\.springframework\\.data\\.domain\\.(PageRequest|Unpaged|Sort)");
    private static final String INFERRED = "?";

    private final Set<String> structure = new TreeSet<>();
    private final long values;
    private @Nullable Class<?> unsupportedType;

    KeyHash(Object key) {
        long portable = hash(key, 0);
        values = unsupportedType == null ? portable : mix(key.hashCode());
    }

    long value() {
        return of(String.join(";", structure)) << VALUE_BITS | values >>> (Long.SIZE - VALUE_BITS);
    }

    /** Returns a type in the key that makes the hash valid only in this JVM, or null if there is none. */
    @Nullable
    Class<?> unsupportedType() {
        return unsupportedType;
    }

    /** See {@link KeyFields#isInferred}. */
    boolean isInferred() {
        return structure.contains(INFERRED);
    }

    static long structureOf(long hash) {
        return hash >>> VALUE_BITS;
    }

    /** FNV-1a. */
    static long of(String text) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        return mix(hash);
    }

    private static long mix(long hash) {
        long product = (hash ^ hash >>> 32) * 0x9e3779b97f4a7c15L;
        return product ^ product >>> 32;
    }

    private long hash(@Nullable Object value, int depth) {
        if (value == null || SimpleKey.EMPTY.equals(value)) {
            return 0;
        }
        String text = textOf(value);
        if (text != null) {
            return of(text);
        } else if (depth == MAX_DEPTH
                || unsupportedType != null
                || isInferred() && value.getClass().getName().startsWith("org.hibernate.")) {
            return unsupported(value);
        } else if (PAGING.matcher(value.getClass().getName()).matches()) {
            structure.add("page");
            return of(
                    value instanceof Pageable page
                            ? (page.isPaged() ? page.getPageNumber() + " " + page.getPageSize() : "") + " "
                                    + page.getSort()
                            : value.toString());
        }
        return switch (value) {
            case Optional<?> optional -> hash(optional.orElse(null), depth + 1);
            case List<?> list -> hashInOrder(list.toArray(), depth);
            case Object array when array.getClass().isArray() -> hashInOrder(ObjectUtils.toObjectArray(array), depth);
            case Map.Entry<?, ?> entry -> hashInOrder(new @Nullable Object[] {entry.getKey(), entry.getValue()}, depth);
            case Map<?, ?> map -> hash(map.entrySet(), depth + 1);
            case Set<?> set ->
                set.stream().mapToLong(element -> hash(element, depth + 1)).sum();
            default -> hashFields(value, depth);
        };
    }

    private long hashInOrder(@Nullable Object[] elements, int depth) {
        if (depth == 0) {
            structure.add(String.valueOf(elements.length));
        }
        long hash = 1;
        for (Object element : elements) {
            hash = mix(31 * hash + hash(element, depth + 1));
        }
        return hash;
    }

    private long hashFields(Object value, int depth) {
        KeyFields equality = KeyFields.OF_CLASS.get(value.getClass());
        List<Field> fields = equality.fields;
        if (fields.isEmpty()) {
            return unsupported(value);
        } else if (value.getClass() == SimpleKey.class) {
            return hash(ReflectionUtils.getField(fields.get(0), value), depth);
        }
        if (equality.isInferred) {
            structure.add(INFERRED);
        }
        long hash = 0;
        for (Field field : fields) {
            structure.add(field.getName());
            hash += mix(of(field.getName()) + hash(ReflectionUtils.getField(field, value), depth + 1));
        }
        return unsupportedType == null && equality.identify(value) ? hash : unsupported(value);
    }

    private long unsupported(Object value) {
        unsupportedType = Objects.requireNonNullElse(unsupportedType, value.getClass());
        return 0;
    }

    @SuppressWarnings("JavaUtilDate")
    private static @Nullable String textOf(Object value) {
        return switch (value) {
            case String _,
                    Boolean _,
                    Character _,
                    UUID _,
                    Long _,
                    Integer _,
                    Short _,
                    Byte _,
                    BigInteger _,
                    Locale _,
                    Currency _ -> value.toString();
            case Enum<?> constant -> constant.name();
            case BigDecimal decimal -> decimal.stripTrailingZeros().toString();
            // The decimal form differs between versions of Java
            case Double _, Float _ -> Double.toHexString(((Number) value).doubleValue());
            case Date date ->
                date instanceof java.sql.Date || date instanceof java.sql.Time
                        ? date.toString()
                        : Long.toString(date.getTime());
            default -> value.getClass().getPackageName().equals("java.time") ? value.toString() : null;
        };
    }
}
