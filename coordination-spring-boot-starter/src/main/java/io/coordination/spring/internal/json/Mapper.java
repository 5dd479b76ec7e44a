package io.coordination.spring.internal.json;

import io.coordination.runtime.internal.LimitedOutput;
import java.io.OutputStream;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The Jackson features that the codecs need, independent of the Jackson version. A mapper reads only declared types,
 * never class names. It ignores unknown properties and treats missing numbers as zero, and keeps the zones of times.
 * Implementations are thread-safe and throw unchecked exceptions.
 */
public interface Mapper {

    void write(Object value, OutputStream output);

    default byte[] write(Object value) {
        return Objects.requireNonNull(writeAtMost(value, Integer.MAX_VALUE));
    }

    /** Stops at the limit, and returns null then. */
    default byte @Nullable [] writeAtMost(Object value, int maxBytes) {
        return LimitedOutput.collect(maxBytes, output -> write(value, output));
    }

    /** Fails if further tokens follow the value. */
    @Nullable
    Object read(byte[] array, int offset, int length, Type type);

    /**
     * Reads a value, and reports the properties that its classes neither have nor ignore by name.
     *
     * @param scalarClasses the class to read each string, number and boolean as, in document order. Null leaves the
     *     choice to Jackson
     */
    @Nullable
    Object read(byte[] json, Type type, List<@Nullable Class<?>> scalarClasses, Set<String> unknownProperties);

    /** Reads a value with null in place of unknown enum constants and subtypes. */
    @Nullable
    Object readPartially(byte[] json, Type type);

    /** Returns the names of the properties that lead to the place where reading has failed. */
    List<String> pathOf(RuntimeException failure);

    /**
     * Returns the name of the field or getter behind each written property, by the property's name. Returns null if
     * the class is not written as a bean.
     */
    @Nullable
    Map<String, String> writtenProperties(Class<?> type);

    JacksonView inspect(Class<?> type);

    /** Writes a value with the application's settings alone and under a JSON view, as in the body of a response. */
    byte[] writeAsApplication(Object value, @Nullable Class<?> view);

    /** Returns a map with these entries. Under a JSON view, Jackson writes what the function returns for it instead. */
    Map<?, ?> withViews(Map<?, ?> entries, Function<Class<?>, Object> inView);

    /**
     * Reads JSON as maps, lists, strings, booleans and exact numbers, regardless of the application's configuration.
     */
    @Nullable
    Object readPlain(byte[] json);

    /** Returns whether null or empty properties may be omitted from the JSON. */
    boolean omitsProperties();

    /**
     * Returns the names and aliases of a class's properties, or an empty list if its JSON structure cannot be derived
     * from the class.
     */
    List<String> propertyNames(Type type);

    ResolvedType resolve(Type type);

    /** Reads the JSON, and returns the failure if that is due to the type and not to the JSON. */
    @Nullable
    Exception findDefinitionFailure(Type type, String json);

    /** Returns a mapper that writes compact ASCII, and times as ISO text. */
    Mapper forJournal();

    /**
     * Returns a mapper that writes property names in lower case, and times in the application's time zone if it has
     * one. It converts map keys of the given classes to strings with the given functions.
     */
    Mapper forFingerprints(Map<Class<?>, Function<Object, String>> keyConverters);

    /** Returns a mapper that converts values of the given classes to strings with the given functions. */
    Mapper convertingValues(Map<Class<?>, Function<Object, String>> converters);

    /** Returns a mapper that writes every property that can be set, even if it is null or empty, and no other. */
    Mapper writingAllFields();

    /**
     * A type with its type arguments.
     *
     * @param content the element type of an array, collection, map or optional
     * @param memberType resolves the type variables in a member's type
     */
    record ResolvedType(
            String name, Class<?> rawClass, @Nullable Type content, UnaryOperator<Type> memberType) {}
}
