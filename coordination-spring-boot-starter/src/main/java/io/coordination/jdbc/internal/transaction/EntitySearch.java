package io.coordination.jdbc.internal.transaction;

import jakarta.persistence.Entity;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;

/** Searches a value for JPA entities, through its fields and elements. */
final class EntitySearch {

    /** More objects than a stored result can have. */
    private static final int MAX_OBJECTS = 100_000;

    private EntitySearch() {}

    static boolean containsEntity(@Nullable Object value) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> remaining = new ArrayDeque<>();
        Consumer<@Nullable Object> add = found -> {
            if (found != null && seen.size() < MAX_OBJECTS && seen.add(found)) {
                remaining.add(found);
            }
        };
        add.accept(value);
        while (!remaining.isEmpty()) {
            Object next = remaining.remove();
            if (AnnotationUtils.findAnnotation(next.getClass(), Entity.class) != null) {
                return true;
            }
            forEachReference(next, add);
        }
        return false;
    }

    private static void forEachReference(Object value, Consumer<@Nullable Object> action) {
        if (value instanceof Collection<?> elements) {
            elements.forEach(action);
        } else if (value instanceof Map<?, ?> map) {
            map.values().forEach(action);
        } else if (value instanceof Object[] elements) {
            Arrays.stream(elements).forEach(action);
        } else if (value instanceof Optional<?> optional) {
            optional.ifPresent(action);
        } else if (!value.getClass().getName().startsWith("java.")) {
            ReflectionUtils.doWithFields(
                    value.getClass(),
                    field -> action.accept(field.get(value)),
                    field -> !Modifier.isStatic(field.getModifiers())
                            && !Modifier.isTransient(field.getModifiers())
                            && !field.getType().isPrimitive()
                            && field.trySetAccessible());
        }
    }
}
