package io.coordination.journal;

import io.coordination.journal.internal.Fingerprint;
import io.coordination.work.internal.CallerContext;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a call's arguments and context, taken before its body runs.
 *
 * @param values empty if no rollback needs them
 * @param fingerprint supplies the fingerprint, which only a call with an id needs
 */
record CallArguments(
        DurableDefinition definition,
        StoredValues values,
        Supplier<Fingerprint> fingerprint,
        CallerContext caller,
        String user) {

    /**
     * Takes a snapshot of the arguments.
     *
     * @param hasId whether the call already has an id; false if it is assigned one only later
     */
    static CallArguments of(
            DurableDefinition definition, List<@Nullable Object> arguments, boolean hasId, String user) {
        StoredValues values = definition.writeArguments(arguments);
        CallerContext caller = definition.saveCaller();
        if (!hasId && !values.json().isEmpty()) {
            return new CallArguments(
                    definition, values, () -> definition.fingerprint(definition.readArguments(values)), caller, user);
        }
        Fingerprint fingerprint = definition.fingerprint(arguments);
        return new CallArguments(definition, values, () -> fingerprint, caller, user);
    }

    /** @param earlierUser empty if the earlier call has named none */
    boolean mayGetResultOf(String earlierUser) {
        return earlierUser.isEmpty() || earlierUser.equals(user);
    }
}
