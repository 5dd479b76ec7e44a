package io.coordination.stomp;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The objects that are reachable from a root object through the fields of this library's classes and through JDK
 * collections.
 */
final class ReachableObjects {

    /** The estimated size of an object's header and fields, plus its entry in a collection. */
    private static final int OBJECT_BYTES = 64;

    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    private ReachableObjects() {}

    /**
     * Collects the objects that are reachable from the root. Does not follow references to the excluded objects, which
     * belong to the test.
     */
    static ReachableObjects from(Object root, Object... excluded) {
        ReachableObjects reachable = new ReachableObjects();
        Collections.addAll(reachable.visited, excluded);
        reachable.visit(root);
        for (Object other : excluded) {
            reachable.visited.remove(other);
        }
        return reachable;
    }

    <T> List<T> ofType(Class<T> type) {
        return visited.stream().filter(type::isInstance).map(type::cast).toList();
    }

    long bytes() {
        return visited.stream()
                .mapToLong(object -> OBJECT_BYTES + contentBytes(object))
                .sum();
    }

    private static int contentBytes(Object object) {
        if (object instanceof byte[] bytes) {
            return bytes.length;
        } else if (object instanceof ByteBuffer buffer) {
            return buffer.capacity();
        } else if (object instanceof StringBuilder text) {
            return text.capacity();
        }
        return object instanceof String text ? 2 * text.length() : 0;
    }

    private void visit(Object object) {
        if (object == null || !visited.add(object)) {
            return;
        } else if (object instanceof Collection<?> collection) {
            collection.forEach(this::visit);
        } else if (object instanceof Map<?, ?> map) {
            map.keySet().forEach(this::visit);
            map.values().forEach(this::visit);
        } else if (object instanceof Selector selector) {
            // The next selection drops cancelled keys
            selector.keys().stream().filter(SelectionKey::isValid).forEach(key -> visit(key.attachment()));
        } else if (object.getClass().getName().startsWith("io.coordination.")) {
            visitFields(object);
        }
    }

    private void visitFields(Object object) {
        for (Field field : object.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
                try {
                    field.setAccessible(true);
                    visit(field.get(object));
                } catch (IllegalAccessException e) {
                    throw new AssertionError(e);
                }
            }
        }
    }
}
