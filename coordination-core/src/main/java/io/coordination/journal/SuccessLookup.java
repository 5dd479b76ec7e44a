package io.coordination.journal;

import io.coordination.operation.internal.StoredSuccesses;
import io.coordination.work.internal.CallerContext;
import java.util.Comparator;

/** Finds successful calls in the journal. */
record SuccessLookup(JournalContext context, DefinitionRegistry definitions) implements StoredSuccesses {

    /** The id of an annotated operation begins with its name. An id from code may belong to any operation. */
    @Override
    public boolean contains(String id, CallerContext caller) {
        return definitions.names().stream()
                .sorted(Comparator.comparing(name -> !id.startsWith(name + ":")))
                .anyMatch(name -> contains(name, id, caller));
    }

    @Override
    public boolean contains(String name, String id, CallerContext caller) {
        DurableDefinition definition = definitions.find(name);
        if (definition == null) {
            return false;
        }
        try {
            String current = context.journal().get().findStepId(name, id);
            String stepId = current == null ? definition.findStepByFormerName(id) : current;
            return stepId != null
                    && context.readAttempt(Intent.attemptIdOf(stepId)).hasResult(stepId, caller);
        } catch (RuntimeException failure) {
            throw DurableOperationException.unavailable("The outcome of " + id + " cannot be looked up", failure);
        }
    }
}
