package io.coordination.causal.internal;

import io.coordination.causal.MessageType;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.Utf8;
import java.lang.reflect.TypeVariable;
import java.time.temporal.Temporal;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The header that tells apart the payloads whose {@link TypeNames} are equal: namesakes, and generic types with other
 * contents. Each line has the path of a place in the payload, and the classes there; see {@code tests/compatibility/FORMATS.md}.
 * A place without a line matches every listener.
 */
public final class ClassesHeader {

    public static final String NAME = Headers.OWN_PREFIX + "classes";

    /** Precedes a name from {@link MessageType}, which stands for every class that has it. */
    static final String CHOSEN = "=";

    /** Precedes a kind of JDK values. */
    static final String KIND = "#";

    private ClassesHeader() {}

    /** Leaves out the deepest places if the header is full. */
    public static String write(PayloadShape root, int maxBytes) {
        StringJoiner header = new StringJoiner("\n");
        Queue<Map.Entry<String, PayloadShape>> remaining = new ArrayDeque<>(List.of(Map.entry("", root)));
        int bytes = 0;
        while (!remaining.isEmpty() && bytes <= maxBytes) {
            Map.Entry<String, PayloadShape> place = remaining.remove();
            String classes = describe(place.getValue());
            String line = place.getKey() + "," + classes;
            bytes += Utf8.length(line) + 1;
            if (classes != null && bytes <= maxBytes) {
                header.add(line);
            }
            place.getValue()
                    .arguments
                    .forEach((variable, shape) ->
                            stepsTo(variable).forEach(step -> remaining.add(Map.entry(place.getKey() + step, shape))));
        }
        return header.toString();
    }

    /** Returns null if the values may be read as any type, as maps and JSON trees are. */
    private static @Nullable String describe(PayloadShape shape) {
        if (shape.classes.isEmpty()) {
            return null;
        } else if (shape.classes.stream().allMatch(type -> kindOf(type) != null)) {
            return shape.classes.stream().map(ClassesHeader::kindOf).distinct().collect(Collectors.joining(","));
        } else if (shape.classes.stream().map(TypeNames::namedSupertypes).anyMatch(List::isEmpty)) {
            return null;
        }
        return shape.commonTypes().stream()
                .flatMap(type -> hasChosenName(type)
                        ? TypeNames.declaredBy(type).stream().map(CHOSEN::concat)
                        : Stream.of(type.getName()))
                .collect(Collectors.joining(","));
    }

    /** Returns null for a class that has a name, or that a listener declares to get every value. */
    static @Nullable String kindOf(Class<?> type) {
        for (Class<?> kind :
                List.of(String.class, Number.class, Boolean.class, UUID.class, Temporal.class, List.class)) {
            if (kind.isAssignableFrom(type) && type.getName().startsWith("java.")) {
                return KIND + kind.getSimpleName();
            }
        }
        return null;
    }

    static boolean hasChosenName(Class<?> type) {
        return type.getDeclaredAnnotation(MessageType.class) != null;
    }

    /** Returns the end of the path to a type argument, for each name of its class. */
    static List<String> stepsTo(TypeVariable<?> variable) {
        if (!(variable.getGenericDeclaration() instanceof Class<?> owner)) {
            return List.of();
        } else if (owner == Collection.class || owner == Map.class) {
            return List.of(owner == Map.class ? "{}" : "[]");
        }
        int index = List.of(owner.getTypeParameters()).indexOf(variable);
        return TypeNames.declaredBy(owner).stream()
                .map(name -> "/" + name + "." + index)
                .toList();
    }

    /** Returns the classes by path. */
    static Map<String, List<String>> read(String header) {
        Map<String, List<String>> places = new HashMap<>();
        header.lines()
                .map(line -> List.of(line.split(",", -1)))
                .filter(parts -> parts.size() > 1)
                .forEach(parts -> places.put(parts.get(0), parts.subList(1, parts.size())));
        return places;
    }

    /** Returns the logical name of one of those classes. A local class has a number before its simple name. */
    static String nameOf(String entry) {
        return entry.startsWith(CHOSEN) || entry.startsWith(KIND)
                ? entry.substring(1)
                : entry.substring(Math.max(entry.lastIndexOf('.'), entry.lastIndexOf('$')) + 1)
                        .replaceFirst("^\\d+", "");
    }
}
