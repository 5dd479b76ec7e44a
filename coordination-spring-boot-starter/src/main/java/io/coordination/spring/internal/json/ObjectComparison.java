package io.coordination.spring.internal.json;

import java.lang.reflect.Field;
import java.sql.Timestamp;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.hibernate.Hibernate;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Compares a value with the copy that was read from its JSON, field by field. It does not rely on {@code equals}, which
 * many classes lack or base on an id. Not thread-safe.
 */
final class ObjectComparison {

    private static final boolean HAS_HIBERNATE =
            ClassUtils.isPresent("org.hibernate.Session", ObjectComparison.class.getClassLoader());

    private static final List<Object> EMPTY_OPTIONALS =
            List.of(Optional.empty(), OptionalInt.empty(), OptionalLong.empty(), OptionalDouble.empty());

    private final ClassModel model;
    private final Function<Object, @Nullable String> compareAlone;
    private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>(4);

    /** @param compareAlone checks a value that came back as plain JSON only because its type argument is erased */
    ObjectComparison(ClassModel model, Function<Object, @Nullable String> compareAlone) {
        this.model = model;
        this.compareAlone = compareAlone;
    }

    /**
     * Returns the path of the first difference, such as {@code .lines[].price}, or null if there is none.
     *
     * @param isErased whether a reader may know the type of the value better than the copy's reader did
     */
    @Nullable
    String findDifference(@Nullable Object original, @Nullable Object copy, boolean isErased) {
        if (original == copy) {
            return null;
        }
        if (original instanceof Optional<?> optional) {
            return findDifference(
                    optional.orElse(null), copy instanceof Optional<?> other ? other.orElse(null) : copy, isErased);
        }
        if (original == null || copy == null) {
            return copy != null && isReadFromNull(copy) ? null : "";
        }
        if (original.getClass() == copy.getClass() && isPlainValue(original)) {
            return original.equals(copy) ? null : "";
        }
        Object loaded = HAS_HIBERNATE ? Entities.unproxy(original) : original;
        if (loaded == null) {
            return "";
        }
        // A pair that is already being compared, or was found equal, ends a cycle
        if (copies.put(loaded, copy) == copy) {
            return null;
        }
        String difference = compareContents(loaded, copy, isErased);
        if (difference != null) {
            copies.remove(loaded);
        }
        return difference;
    }

    private static boolean isReadFromNull(Object value) {
        return EMPTY_OPTIONALS.contains(value)
                || (isTreeNode(value) && value.toString().equals("null"));
    }

    private static boolean isTreeNode(Object value) {
        return value.getClass().getName().contains(".jackson.databind.node.");
    }

    private static boolean isPlainValue(Object value) {
        return value instanceof String
                || value instanceof Integer
                || value instanceof Long
                || value instanceof Boolean
                || value instanceof Enum<?>;
    }

    private @Nullable String compareContents(Object original, Object copy, boolean isErased) {
        if (original instanceof Map<?, ?> map && copy instanceof Map<?, ?> other) {
            return compareMaps(map, other, isErased);
        }
        Collection<?> elements = elementsOf(original);
        Collection<?> otherElements = elementsOf(copy);
        if (elements != null && otherElements != null) {
            return prefix("[]", compareElements(elements, otherElements, isErased));
        }
        Class<?> type = original.getClass();
        if (isErased
                && type != copy.getClass()
                && !ScalarClasses.contains(type)
                && ClassModel.isPlatform(copy.getClass())) {
            return compareAlone.apply(original);
        }
        if (ClassModel.isPlatform(type) || type.isArray()) {
            return areEqualPlatformValues(original, copy) ? null : "";
        }
        if (isSameTree(original, copy)) {
            return null;
        }
        if (type != copy.getClass()) {
            return "";
        }
        // A class with its own serializer may have fields that are only caches
        boolean isEqual = !model.isBean(type) && original.equals(copy);
        return isEqual ? null : compareFields(original, copy);
    }

    /** The nodes of a JSON tree differ in the classes of their numbers. */
    private static boolean isSameTree(Object original, Object copy) {
        return isTreeNode(original) && original.toString().equals(copy.toString());
    }

    private @Nullable String compareFields(Object original, Object copy) {
        for (Field field : ClassModel.fieldsOf(original.getClass())) {
            String difference = findDifference(
                    ReflectionUtils.getField(field, original),
                    ReflectionUtils.getField(field, copy),
                    ErasedTypes.isErased(field));
            if (difference != null) {
                return "." + field.getName() + difference;
            }
        }
        return null;
    }

    @SuppressWarnings("JavaUtilDate")
    private static boolean areEqualPlatformValues(Object original, Object copy) {
        if (original instanceof Date date && copy instanceof Date other) {
            // An entity may hold a Timestamp in a field of the type Date
            return date.getTime() == other.getTime() && submillisOf(date) == submillisOf(other);
        }
        if (original instanceof Calendar calendar && copy instanceof Calendar other) {
            return calendar.compareTo(other) == 0 && calendar.getTimeZone().hasSameRules(other.getTimeZone());
        }
        // Classes such as AtomicLong and StringBuilder have no equals
        return Objects.deepEquals(original, copy)
                || (original.getClass() == copy.getClass()
                        && original.toString().equals(copy.toString()));
    }

    private static int submillisOf(Date date) {
        return date instanceof Timestamp timestamp ? timestamp.getNanos() % 1_000_000 : 0;
    }

    private @Nullable String compareMaps(Map<?, ?> original, Map<?, ?> copy, boolean isErased) {
        Map<?, ?> remaining = new HashMap<>(copy);
        for (Map.Entry<?, ?> entry : original.entrySet()) {
            Object key = entry.getKey();
            Object copyKey = isErased && !remaining.containsKey(key) ? String.valueOf(key) : key;
            Object value = entry.getValue();
            String difference;
            if (remaining.containsKey(copyKey) || value == null) {
                difference = findDifference(value, remaining.remove(copyKey), isErased);
            } else {
                difference = isErased ? compareAlone.apply(value) : "";
            }
            if (difference != null) {
                return "[]" + difference;
            }
        }
        return isErased || remaining.isEmpty() ? null : "[]";
    }

    private static @Nullable Collection<?> elementsOf(Object value) {
        if (value instanceof Collection<?> collection) {
            return collection;
        }
        return value.getClass().isArray() && !(value instanceof byte[])
                ? Arrays.asList(ObjectUtils.toObjectArray(value))
                : null;
    }

    private @Nullable String compareElements(Collection<?> original, Collection<?> copy, boolean isErased) {
        if (original.size() != copy.size()) {
            return "";
        }
        if (copy instanceof Set<?>) {
            return compareUnordered(original, copy, isErased);
        }
        Iterator<?> copies = copy.iterator();
        for (Object element : original) {
            String difference = findDifference(element, copies.next(), isErased);
            if (difference != null) {
                return difference;
            }
        }
        return null;
    }

    private @Nullable String compareUnordered(Collection<?> original, Collection<?> copy, boolean isErased) {
        Map<@Nullable Object, @Nullable Object> unmatched = new HashMap<>();
        copy.forEach(element -> unmatched.put(element, element));
        for (Object element : original) {
            String difference = unmatched.containsKey(element)
                    ? findDifference(element, unmatched.remove(element), isErased)
                    : removeCounterpart(element, unmatched.values(), isErased);
            if (difference != null) {
                return difference;
            }
        }
        return null;
    }

    private @Nullable String removeCounterpart(
            @Nullable Object element, Collection<@Nullable Object> candidates, boolean isErased) {
        String difference = "";
        for (Iterator<@Nullable Object> iterator = candidates.iterator(); difference != null && iterator.hasNext(); ) {
            difference = findDifference(element, iterator.next(), isErased);
            if (difference == null) {
                iterator.remove();
            }
        }
        return difference;
    }

    private static @Nullable String prefix(String segment, @Nullable String difference) {
        return difference == null ? null : segment + difference;
    }

    /** Loaded only if Hibernate is present. */
    private static final class Entities {

        /** Returns null for a lazy value that is not loaded, and therefore was not written. */
        static @Nullable Object unproxy(Object value) {
            return Hibernate.isInitialized(value) ? Hibernate.unproxy(value) : null;
        }
    }
}
