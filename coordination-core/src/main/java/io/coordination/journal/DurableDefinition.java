package io.coordination.journal;

import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a durable operation: how its arguments and result are stored, and how it is undone.
 *
 * @param rollback null if there is nothing to undo
 */
record DurableDefinition(
        String name,
        List<String> formerNames,
        List<Type> argumentTypes,
        Type resultType,
        @Nullable DurableRollback<List<@Nullable Object>> rollback,
        ValueCodec codec,
        int maximumSize) {

    /** Serializes the arguments, or returns an empty string if no rollback needs them. */
    String writeArguments(List<? extends @Nullable Object> arguments) {
        return rollback == null ? "" : write("arguments", () -> codec.write(arguments, argumentTypes));
    }

    String fingerprint(List<? extends @Nullable Object> arguments) {
        return runCodec("arguments", () -> codec.fingerprint(arguments));
    }

    List<@Nullable Object> readArguments(String text) {
        return codec.read(text, argumentTypes);
    }

    String writeResult(@Nullable Object result) {
        return result == null || resultType == Void.class
                ? ""
                : write("result", () -> codec.write(List.of(result), List.of(resultType)));
    }

    @Nullable
    Object readResult(String text) {
        return text.isEmpty() || resultType == Void.class
                ? null
                : codec.read(text, List.of(resultType)).get(0);
    }

    private String errorPrefix(String part) {
        return "The " + part + " of the durable operation \"" + name + "\" ";
    }

    private String runCodec(String part, Supplier<String> writer) {
        try {
            return writer.get();
        } catch (RuntimeException ex) {
            throw new DurableOperationException(
                    DurableOperationException.Reason.NOT_STORABLE,
                    errorPrefix(part) + "must be readable from JSON as the declared types."
                            + " Use records or plain values, such as ids. " + ex.getMessage(),
                    ex);
        }
    }

    private String write(String part, Supplier<String> writer) {
        String text = runCodec(part, writer);
        if (text.length() > maximumSize) {
            throw new DurableOperationException(
                    DurableOperationException.Reason.NOT_STORABLE,
                    errorPrefix(part) + "must have at most " + maximumSize + " bytes as JSON, but had " + text.length()
                            + ". Pass an id instead of the data, or raise coordination.operations.durable.maximum-size.",
                    null);
        }
        return text;
    }
}
