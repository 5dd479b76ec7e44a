package io.coordination.spring.internal.json;

import io.coordination.channel.Body;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the JSON of another type by its properties, for payloads that no type name tells apart.
 *
 * @param declaredOnly properties that only the declared type has
 * @param otherOnly properties that only the other type has
 */
public record TypeMismatchDetector(Mapper mapper, Set<String> declaredOnly, Set<String> otherOnly)
        implements Predicate<Body> {

    /** Returns null if one type's properties may be a subset of the other's. */
    public static @Nullable TypeMismatchDetector of(Mapper mapper, Type declared, Type other) {
        if (mapper.omitsProperties()) {
            // A missing property may have been omitted because it was empty
            return null;
        }
        Set<String> declaredOnly = properties(mapper, declared);
        Set<String> otherOnly = properties(mapper, other);
        declaredOnly.removeIf(otherOnly::remove);
        return declaredOnly.isEmpty() || otherOnly.isEmpty()
                ? null
                : new TypeMismatchDetector(mapper, declaredOnly, otherOnly);
    }

    /** Returns an empty set if the JSON structure cannot be derived from the class. */
    private static Set<String> properties(Mapper mapper, Type declared) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        if (!mapper.resolve(declared).rawClass().getName().startsWith("java.")) {
            names.addAll(mapper.propertyNames(declared));
        }
        return names;
    }

    @Override
    public boolean test(Body payload) {
        return mapper.readPlain(payload.bytes()) instanceof Map<?, ?> object
                && object.keySet().stream().noneMatch(declaredOnly::contains)
                && object.keySet().stream().anyMatch(otherOnly::contains);
    }
}
