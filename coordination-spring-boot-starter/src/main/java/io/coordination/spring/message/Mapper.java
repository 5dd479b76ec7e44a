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
 * The part of Jackson that the codecs need, in either generation. A mapper reads only declared types, never a class name. It ignores unknown properties, and takes a
 * missing number as zero. Safe for any thread. Failures are unchecked exceptions.
 */
interface Mapper {

    byte[] write(Object value);

    /** Fails if further tokens follow the value. */
    @Nullable
    Object read(byte[] array, int offset, int length, Type type);

    /** Reads an array, each element as the type for its index. Needs a mapper {@linkplain #forJournal for the journal}. */
    List<@Nullable Object> readElements(String json, IntFunction<Type> typeAt);

    /** Reads JSON as maps, lists, strings, booleans and exact numbers, whatever the application has configured. */
    @Nullable
    Object readPlain(byte[] json);

    /** Tells whether a JSON object has a property with such a name. Nested objects do not count. */
    boolean hasProperty(Body json, Predicate<String> name);

    /** Tells whether null or empty properties may be missing from the JSON. */
    boolean omitsProperties();

    /** Returns the names and aliases of a class's properties, or none if its JSON is not known from the class. */
    List<String> propertyNames(Type type);

    Resolved resolve(Type type);

    /** Returns the reason why no JSON can be read as this type, or null if there is none. */
    @Nullable
    Exception definitionFailure(Type type);

    /** Returns a mapper that writes compact ASCII, and times as ISO text with their zones. */
    Mapper forJournal();

    /** Returns a mapper that writes property names in lower case, and values and keys of these classes as the given texts. */
    Mapper forFingerprints(Map<Class<?>, Function<Object, String>> texts);

    /**
     * A type with its type arguments.
     *
     * @param content the type of the elements of an array, a collection, a map or an optional
     * @param memberType resolves the variables in the type of a member
     */
    record Resolved(
            String name, Class<?> rawClass, @Nullable Type content, UnaryOperator<Type> memberType) {}
}
