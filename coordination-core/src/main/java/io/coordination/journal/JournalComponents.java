package io.coordination.journal;

/** The components of this package that all calls share. */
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
