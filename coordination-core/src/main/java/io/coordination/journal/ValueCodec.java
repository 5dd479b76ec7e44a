package io.coordination.journal;

import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes arguments and results for the journal, and reads them by their declared types. Safe for any thread. Failures are unchecked exceptions. */
public interface ValueCodec {

    /** Throws if no value of a type can be read. */
    void requireReadable(Type type);

    /** {@return the values as ASCII text} Throws if {@link #read} would not return values that are the same. */
    String write(List<? extends @Nullable Object> values, List<Type> types);

    List<@Nullable Object> read(String text, List<Type> types);

    /** {@return at most 64 ASCII characters that equal values share in all processes} */
    String fingerprint(List<? extends @Nullable Object> values);
}
