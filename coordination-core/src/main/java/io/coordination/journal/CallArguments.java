package io.coordination.journal;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of one call, as they were before its body.
 *
 * @param json empty if no rollback needs them
 * @param fingerprint only a call with an id needs it
 */
record CallArguments(Definition definition, String json, Supplier<String> fingerprint) {

    /** @param hasId false also if the call gets its id later */
    static CallArguments of(Definition definition, List<@Nullable Object> values, boolean hasId) {
        String json = definition.writeArguments(values);
        if (!hasId && !json.isEmpty()) {
            return new CallArguments(definition, json, () -> definition.fingerprint(definition.readArguments(json)));
        }
        String fingerprint = definition.fingerprint(values);
        return new CallArguments(definition, json, () -> fingerprint);
    }
}
