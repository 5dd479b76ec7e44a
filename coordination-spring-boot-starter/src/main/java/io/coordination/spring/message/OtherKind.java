package io.coordination.spring.message;

import io.coordination.channel.Body;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes JSON of another type by its properties, as a payload does not name its type.
 *
 * @param own properties that only the declared type has
 * @param foreign properties that only the other type has
 */
record OtherKind(Mapper mapper, Set<String> own, Set<String> foreign) implements Predicate<Body> {

    /** Returns null if one type may be a part of the other one. */
    static @Nullable OtherKind of(Mapper mapper, Type declared, Type other) {
        if (mapper.omitsProperties()) {
            // A missing property may just be empty
            return null;
        }
        Set<String> own = properties(mapper, declared);
        Set<String> foreign = properties(mapper, other);
        own.removeIf(foreign::remove);
        return own.isEmpty() || foreign.isEmpty() ? null : new OtherKind(mapper, own, foreign);
    }

    /** Empty for types whose JSON is not known from their class. */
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
