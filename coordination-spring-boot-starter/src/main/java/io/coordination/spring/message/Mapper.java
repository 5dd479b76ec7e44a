package io.coordination.spring.message;

import io.coordination.channel.Body;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The Jackson features that the codecs need, independent of the Jackson version. A mapper reads only declared types,
 * never class names. It ignores unknown properties and treats missing numbers as zero. Implementations are thread-safe
 * and throw unchecked exceptions.
 */
interface Mapper {

    byte[] write(Object value);

    /** Fails if further tokens follow the value. */
    @Nullable
    Object read(byte[] array, int offset, int length, Type type);

    /** Reads an array, using the type given for each index. Requires a {@linkplain #forJournal journal mapper}. */
    List<@Nullable Object> readElements(String json, IntFunction<Type> typeAt);

    /**
     * Reads JSON as maps, lists, strings, booleans and exact numbers, regardless of the application's configuration.
     */
    @Nullable
    Object readPlain(byte[] json);

    /** Returns whether a JSON object has a property with a matching name. Nested objects are not searched. */
    boolean hasProperty(Body json, Predicate<String> name);

    /** Returns whether null or empty properties may be omitted from the JSON. */
    boolean omitsProperties();

    /**
     * Returns the names and aliases of a class's properties, or an empty list if its JSON structure cannot be derived
     * from the class.
     */
    List<String> propertyNames(Type type);

    ResolvedType resolve(Type type);

    /** Returns the reason why this type cannot be deserialized, or null if it can. */
    @Nullable
    Exception findDefinitionFailure(Type type);

    /** Returns a mapper that writes compact ASCII, and times as ISO text with their zones. */
    Mapper forJournal();

    /**
     * Returns a mapper that writes property names in lower case, and converts values and keys of the given classes to
     * strings with the given functions.
     */
    Mapper forFingerprints(Map<Class<?>, Function<Object, String>> converters);

    /**
     * A type with its type arguments.
     *
     * @param content the element type of an array, collection, map or optional
     * @param memberType resolves the type variables in a member's type
     */
    record ResolvedType(
            String name, Class<?> rawClass, @Nullable Type content, UnaryOperator<Type> memberType) {}
}
