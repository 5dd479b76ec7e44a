package io.coordination.journal;

import io.coordination.Internal;
import io.coordination.journal.internal.Fingerprint;
import io.coordination.journal.internal.Parameter;
import io.coordination.work.internal.IncompatibleValueException;
import io.coordination.work.internal.TypeProblems;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serializes arguments and results for the journal, and deserializes them by their declared types. Implementations must
 * be thread-safe, and report failures as unchecked exceptions.
 *
 * @hidden
 */
@Internal
public interface ValueCodec {

    /** Throws an exception if values of the given type cannot be deserialized. */
    void requireReadable(Type type);

    /** {@return the fields of a type that are not written, each with its remedy} */
    default List<String> findUnwrittenFields(Type type) {
        return List.of();
    }

    /** {@return the fields of a type that are not written or not read, each with its remedy} */
    default List<String> findLostFields(Type type) {
        return findUnwrittenFields(type);
    }

    /** {@return what is reported about a type at startup} */
    default TypeProblems findProblems(Type type) {
        return new TypeProblems(null, findLostFields(type));
    }

    /** {@return a value that is left out of the JSON, and so of the fingerprint, or null if there is none} */
    default @Nullable String findUnwrittenValue(List<? extends @Nullable Object> values) {
        return null;
    }

    /** {@return the values as a JSON array in ASCII} */
    String write(List<? extends @Nullable Object> values, List<Type> types);

    /** Like {@link #write}, but may stop and return null if the text is longer than the limit. */
    default @Nullable String writeAtMost(List<? extends @Nullable Object> values, List<Type> types, int maxLength) {
        return write(values, types);
    }

    /**
     * Reads values back that have just been written, and compares the objects. Throws an exception if even their JSON
     * differs.
     */
    default Verification verify(List<? extends @Nullable Object> values, List<Parameter> parameters, String text) {
        return Verification.NONE;
    }

    List<@Nullable Object> read(String text, List<Type> types);

    /**
     * Reads values with the {@link Verification#notes} of their writer.
     *
     * @throws IncompatibleValueException if a part of a value would be lost or invented
     */
    default List<@Nullable Object> read(String text, List<Parameter> parameters, String notes) {
        return read(text, Parameter.typesOf(parameters));
    }

    /** {@return a fingerprint of at most 64 ASCII characters, which is the same for equal values in all processes} */
    String fingerprint(List<? extends @Nullable Object> values);

    /** {@return a function that computes both fingerprints for the arguments of these parameters} */
    default Function<List<? extends @Nullable Object>, Fingerprint> fingerprinter(List<Parameter> parameters) {
        return values -> new Fingerprint(fingerprint(values), "", portable -> false);
    }
}
