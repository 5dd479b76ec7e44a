package io.coordination.spring.message;

import io.coordination.channel.Body;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the JSON of another type by its properties, because payloads carry no type name.
 *
 * @param own properties that only the declared type has
 * @param foreign properties that only the other type has
 */
record OtherTypeDetector(Mapper mapper, Set<String> own, Set<String> foreign) implements Predicate<Body> {

    /** Returns null if one type's properties may be a subset of the other's. */
    static @Nullable OtherTypeDetector of(Mapper mapper, Type declared, Type other) {
        if (mapper.omitsProperties()) {
            // A missing property may have been omitted because it was empty
            return null;
        }
        Set<String> own = properties(mapper, declared);
        Set<String> foreign = properties(mapper, other);
        own.removeIf(foreign::remove);
        return own.isEmpty() || foreign.isEmpty() ? null : new OtherTypeDetector(mapper, own, foreign);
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
        return !mapper.hasProperty(payload, own::contains) && mapper.hasProperty(payload, foreign::contains);
    }
}
