package io.coordination.spring.internal.json;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.function.Predicate;
import org.hibernate.Hibernate;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds a field that has a value, and lacks it in the copy that was read from JSON. A value that Jackson writes may come
 * back in another form, such as rounded, as long as its JSON stays the same. It does not rely on {@code equals}, which
 * many classes lack or base on an id. Not thread-safe.
 */
final class ObjectComparison {

    /** Stands for a copy that cannot be compared. Then only the fields that are not written count as lost. */
    static final Object NO_COPY = new Object();

    private static final boolean HAS_HIBERNATE =
            ClassUtils.isPresent("org.hibernate.Session", ObjectComparison.class.getClassLoader());
    private static final List<Object> UNSET = List.of(0, 0L, false);

    /** The property of a field that a getter of another name may write. */
    private static final String UNNAMED = "\0";

    private final Mapper mapper;
    private final ClassModel model;
    private final Predicate<String> hasSameJson;
    private final Predicate<String> isOmitted;
    private final Predicate<Object> mayBecomeMap;
    private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>(4);

    /** Whether a scalar may have lost its class; see {@link ScalarClasses}. */
    boolean hasUntypedScalars;

    /** Whether the lost field is one that the application keeps out of JSON. */
    boolean isLossHidden;

    /**
     * @param hasSameJson whether the copy writes a property as the value did; the empty name stands for all of it
     * @param isOmitted whether an inclusion rule has left a property out
     */
    ObjectComparison(
            Mapper mapper,
            ClassModel model,
            Predicate<String> hasSameJson,
            Predicate<String> isOmitted,
            Predicate<Object> mayBecomeMap) {
        this.mapper = mapper;
        this.model = model;
        this.hasSameJson = hasSameJson;
        this.isOmitted = isOmitted;
        this.mayBecomeMap = mayBecomeMap;
    }

    /**
     * Returns the path of the first lost value, such as {@code .lines[].price}, or null if there is none.
     *
     * @param property the name in JSON that the value is written under, or null if it is not written
     */
    @Nullable
    String findLoss(@Nullable Object value, @Nullable Object valueOfCopy, @Nullable String property) {
        Object original = unwrap(value);
        Object copy = unwrap(valueOfCopy);
        if (original == copy) {
            return null;
        } else if (original == null || isEmpty(original)) {
            boolean isInvented = copy != null && !isEmpty(copy) && property != null && !property.equals(UNNAMED);
            return isInvented && !isIntact(property) ? "" : null;
        } else if (copy == null
                || (UNSET.contains(copy) && original.getClass() == copy.getClass() && !original.equals(copy))) {
            return property != null && isOmitted.test(property) && isIntact(property) ? null : "";
        } else if (original instanceof Map<?, ?> || elementsOf(original) != null || model.isBean(original.getClass())) {
            // A pair that has been compared before ends a cycle
            return copies.put(original, copy) == copy ? null : compareContents(original, copy, property);
        }
        hasUntypedScalars |= copy != NO_COPY && original.getClass() != copy.getClass();
        // Classes such as AtomicLong and StringBuilder have no equals
        boolean isKept = copy == NO_COPY
                || Objects.deepEquals(original, copy)
                || isIntact(property)
                || (original.getClass() == copy.getClass()
                        && original.toString().equals(copy.toString()));
        return isKept ? null : "";
    }

    private boolean isIntact(@Nullable String property) {
        return property != null && hasSameJson.test(property);
    }

    /** Returns null for a lazy value that is not loaded. */
    private static @Nullable Object unwrap(@Nullable Object value) {
        Object content =
                value instanceof AtomicReference<?> reference ? reference.get() : ObjectUtils.unwrapOptional(value);
        return !HAS_HIBERNATE ? content : Hibernate.isInitialized(content) ? Hibernate.unproxy(content) : null;
    }

    private static boolean isEmpty(Object value) {
        return (ObjectUtils.isEmpty(value) && !(value instanceof byte[]))
                || value.getClass() == Object.class
                || value instanceof Lock;
    }

    private @Nullable String compareContents(Object original, Object copy, @Nullable String property) {
        if (original instanceof Map<?, ?> map) {
            Map<?, ?> other = copy instanceof Map<?, ?> read ? new HashMap<>(read) : Map.of();
            Map<String, @Nullable Object> byText = new HashMap<>();
            other.forEach((key, value) -> byText.put(String.valueOf(key), value));
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                Object key = entry.getKey();
                boolean hasKey = !other.isEmpty() && other.containsKey(key);
                boolean isKept = hasKey
                        || copy == NO_COPY
                        || ObjectUtils.isEmpty(entry.getValue())
                        || (mayBecomeMap.test(map) && isIntact(property));
                String loss = isKept
                        ? findLoss(
                                entry.getValue(),
                                hasKey ? other.get(key) : byText.getOrDefault(String.valueOf(key), NO_COPY),
                                property)
                        : "";
                if (loss != null) {
                    return "[]" + loss;
                }
            }
            return null;
        }
        Collection<?> elements = elementsOf(original);
        if (elements != null) {
            return compareElements(elements, copy, property);
        }
        if (copy == NO_COPY || (copy instanceof Map<?, ?> && mayBecomeMap.test(original))) {
            hasUntypedScalars |= model.hasUntypedValues(original.getClass());
            return compareFields(original, NO_COPY, property);
        }
        boolean hasClass = original.getClass() == copy.getClass()
                || (original.getClass().isAnonymousClass() && copy.getClass().isInstance(original));
        return hasClass ? compareFields(original, copy, property) : "";
    }

    private @Nullable String compareFields(Object original, Object copy, @Nullable String outer) {
        Class<?> type = original.getClass();
        for (Field field : ClassModel.fieldsOf(type)) {
            Object value = unwrap(ReflectionUtils.getField(field, original));
            boolean isUnwritten = outer == null || model.unwrittenFieldsOf(type).contains(field);
            String name = model.propertiesByField(type).get(field);
            String property = isUnwritten
                    ? null
                    : name != null ? name : model.hasRole(field, type, MemberRole.ANY_GETTER) ? outer : UNNAMED;
            Object other = field.getDeclaringClass().isInstance(copy)
                    ? ReflectionUtils.getField(field, copy)
                    : copy == NO_COPY && !isUnwritten
                            ? NO_COPY
                            : field.getType().isPrimitive()
                                    ? Array.get(Array.newInstance(field.getType(), 1), 0)
                                    : null;
            String loss = findLoss(value, other, property);
            if (loss != null
                    && !(name != null && isIntact(property) && model.hasRole(field, type, MemberRole.OWN_FORMAT))) {
                isLossHidden |= loss.isEmpty() && model.hasRole(field, type, MemberRole.HIDDEN);
                return "." + field.getName() + loss;
            }
        }
        return null;
    }

    private static @Nullable Collection<?> elementsOf(Object value) {
        return value instanceof Object[] array
                ? Arrays.asList(array)
                : value instanceof Collection<?> collection ? collection : null;
    }

    private @Nullable String compareElements(Collection<?> original, Object copy, @Nullable String property) {
        Collection<?> copied = elementsOf(copy);
        if (copied == null ? copy != NO_COPY && !isIntact(property) : copied.size() != original.size()) {
            return "[]";
        }
        Collection<?> own = original;
        if (copied instanceof Set<?> && property != null) {
            Map<@Nullable Object, Long> ranks = new HashMap<>();
            original.forEach(element -> ranks.put(element, (long) ranks.size()));
            ranks.keySet().retainAll(new HashSet<>(copied));
            own = sort(original, ranks);
            copied = sort(copied, ranks);
        }
        Iterator<?> others = (copied == null ? Collections.nCopies(own.size(), NO_COPY) : copied).iterator();
        for (Object element : own) {
            String loss = findLoss(element, others.next(), property);
            if (loss != null) {
                return "[]" + loss;
            }
        }
        return null;
    }

    /** An element without an equal one in the other set is ranked by its JSON. */
    private Collection<?> sort(Collection<?> elements, Map<@Nullable Object, Long> ranks) {
        elements.forEach(element -> ranks.computeIfAbsent(
                element,
                key -> PlainJson.contentHash(
                        mapper.readPlain(mapper.write(Collections.singletonList(key))), new HashMap<>())));
        return elements.stream().sorted(Comparator.comparing(ranks::get)).toList();
    }
}
