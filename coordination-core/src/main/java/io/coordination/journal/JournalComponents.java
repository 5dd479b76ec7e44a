package io.coordination.journal;

/** The components that all durable operation calls share. */
record JournalComponents(
        JournalContext context,
        Owner owner,
        DefinitionRegistry definitions,
        AttemptCloser attemptCloser,
        Recovery recovery) {

    Journal journal() {
        return context.journal().get();
    }
}
