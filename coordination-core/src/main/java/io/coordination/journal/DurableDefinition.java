package io.coordination.journal;

import io.coordination.journal.internal.Fingerprint;
import io.coordination.journal.internal.Parameter;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.work.internal.CallerContext;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.IncompatibleValueException;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The definition of a durable operation: how its arguments and result are stored, and how it is undone.
 *
 * @param rollback null if there is nothing to undo
 * @param rollbackUsesResult whether there is a rollback that can read the result
 */
record DurableDefinition(
        String name,
        List<String> formerNames,
        List<Parameter> parameters,
        Type resultType,
        @Nullable DurableRollback<List<@Nullable Object>> rollback,
        boolean rollbackUsesResult,
        Function<List<? extends @Nullable Object>, Fingerprint> fingerprinter,
        JournalContext context) {

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    private static final String NAMES = Headers.OWN_PREFIX + "names";

    /** The length of one byte of UTF-8 after the journal has escaped it. */
    private static final int MAX_ESCAPED_BYTES = 3;

    /** Every release fails to read this as a result, because the array is empty. */
    private static final StoredValues NOT_STORED = new StoredValues("[]", Headers.NONE);

    /** Serializes the arguments with the caller's context, unless no rollback needs them. */
    StoredValues writeArguments(List<? extends @Nullable Object> arguments) {
        if (rollback == null) {
            return refuseFailure("arguments", "must be complete in their fingerprint. ", () -> {
                requireNoLoss(context.codec().get().findUnwrittenValue(arguments));
                return StoredValues.NONE;
            });
        }
        StoredValues values = write("arguments", arguments, parameters);
        return refuseFailure(
                "arguments",
                "cannot be stored with their headers. ",
                () -> new StoredValues(values.json(), context.workContext().saveForRollback(name))
                        .with(StoredValues.NOTES, values.header(StoredValues.NOTES))
                        .with(NAMES, byName().storedNames()));
    }

    /** The id of an annotated operation is prefixed with its name. */
    @Nullable
    String findStepByFormerName(String id) {
        boolean hasName = id.startsWith(name + ":");
        return formerNames.stream()
                .map(former ->
                        context.journal().get().findStepId(former, hasName ? former + id.substring(name.length()) : id))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    CallerContext saveCaller() {
        return refuseFailure("context", "cannot be saved. ", context.workContext()::saveCaller);
    }

    Fingerprint fingerprint(List<? extends @Nullable Object> arguments) {
        return runCodec("arguments", () -> fingerprinter.apply(arguments));
    }

    List<@Nullable Object> readArguments(StoredValues stored) {
        return byName().read(stored.header(NAMES), storedParameters -> read(stored, storedParameters));
    }

    private ArgumentsByName byName() {
        return new ArgumentsByName(parameters);
    }

    /**
     * Serializes a result. If that fails and the operation has no rollback, its effect cannot be undone. It then counts
     * as successful, so that its id stays in use.
     */
    StoredValues writeResult(@Nullable Object result) {
        if (result == null || resultType == Void.class) {
            return StoredValues.NONE;
        }
        try {
            return write("result", List.of(result), resultParameter());
        } catch (DurableOperationException notStorable) {
            if (rollback != null) {
                throw notStorable;
            }
            log.warn(
                    "{} The call succeeds, but a repeated call with its id fails instead of getting the result.",
                    notStorable.getMessage());
            return NOT_STORED;
        }
    }

    @Nullable
    Object readResult(String text) {
        StoredValues stored = StoredValues.parse(text);
        if (stored.json().isEmpty() || resultType == Void.class) {
            return null;
        }
        if (stored.json().equals(NOT_STORED.json())) {
            throw new IncompatibleValueException(
                    "Its result was too large or could not be written, so only the first caller has received it.",
                    null);
        }
        return read(stored, resultParameter()).get(0);
    }

    private List<Parameter> resultParameter() {
        return List.of(Parameter.unnamed(resultType));
    }

    private List<@Nullable Object> read(StoredValues stored, List<Parameter> storedParameters) {
        return context.codec().get().read(stored.json(), storedParameters, stored.header(StoredValues.NOTES));
    }

    private StoredValues write(String part, List<? extends @Nullable Object> values, List<Parameter> declared) {
        ValueCodec codec = context.codec().get();
        int maxSize = context.settings().maximumSize();
        int maxLength = MAX_ESCAPED_BYTES * maxSize;
        String json = runCodec(part, () -> codec.writeAtMost(values, Parameter.typesOf(declared), maxLength));
        StoredValues stored = json == null ? null : new StoredValues(json, Headers.NONE);
        if (stored == null || stored.size() > maxSize) {
            throw notStorable(
                    part,
                    "must have at most " + maxSize + " bytes as JSON, but had "
                            + (stored == null ? "far more" : stored.size())
                            + ". Pass an id instead of the data, or raise coordination.operations.durable.maximum-size.",
                    null);
        }
        Verification verification = runCodec(part, () -> codec.verify(values, declared, stored.json()));
        return refuseFailure(part, "must stay unchanged in the journal. ", () -> {
            requireNoLoss(verification.loss());
            return stored.with(StoredValues.NOTES, verification.notes());
        });
    }

    private static void requireNoLoss(@Nullable String loss) {
        if (loss != null) {
            throw new IllegalArgumentException(loss);
        }
    }

    private <T extends @Nullable Object> T runCodec(String part, Supplier<T> call) {
        return refuseFailure(
                part,
                "must be readable from JSON as the declared types. Use records or plain values, such as ids. ",
                call);
    }

    private <T extends @Nullable Object> T refuseFailure(String part, String requirement, Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException failure) {
            throw notStorable(part, requirement + failure.getMessage(), failure);
        }
    }

    private DurableOperationException notStorable(String part, String problem, @Nullable Throwable cause) {
        return new DurableOperationException(
                DurableOperationException.Reason.NOT_STORABLE, subject(part) + " " + problem, cause);
    }

    private String subject(String part) {
        return "The " + part + " of the durable operation \"" + name + "\"";
    }
}
