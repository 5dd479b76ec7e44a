package io.coordination.journal;

import java.lang.reflect.Type;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A codec that stores a single string and prefixes it with a marker when it is read, so that a rollback can detect that
 * it is part of a recovery. All calls have the same fingerprint.
 *
 * @param shouldFail whether reading a value should currently fail, as it might in another version of the application
 */
record MarkingValueCodec(BooleanSupplier shouldFail) implements ValueCodec {

    static final String READ_MARKER = "stored ";

    @Override
    public void requireReadable(Type type) {}

    @Override
    public String write(List<? extends @Nullable Object> values, List<Type> types) {
        return String.valueOf(values.get(0));
    }

    @Override
    public List<@Nullable Object> read(String text, List<Type> types) {
        if (shouldFail.getAsBoolean()) {
            throw new IllegalArgumentException("unreadable");
        }
        return List.of(READ_MARKER + text);
    }

    @Override
    public String fingerprint(List<? extends @Nullable Object> values) {
        return "same";
    }
}
