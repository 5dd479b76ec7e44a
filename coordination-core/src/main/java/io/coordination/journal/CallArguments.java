package io.coordination.journal;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a call's arguments, taken before its body runs.
 *
 * @param json the serialized arguments; empty if no rollback needs them
 * @param fingerprint supplies the fingerprint, which only a call with an id needs
 */
record CallArguments(DurableDefinition definition, String json, Supplier<String> fingerprint) {

    /**
     * Takes a snapshot of the arguments.
     *
     * @param hasId whether the call already has an id; false if it is assigned one only later
     */
    static CallArguments of(DurableDefinition definition, List<@Nullable Object> values, boolean hasId) {
        String json = definition.writeArguments(values);
        if (!hasId && !json.isEmpty()) {
            return new CallArguments(definition, json, () -> definition.fingerprint(definition.readArguments(json)));
        }
        String fingerprint = definition.fingerprint(values);
        return new CallArguments(definition, json, () -> fingerprint);
    }
}
