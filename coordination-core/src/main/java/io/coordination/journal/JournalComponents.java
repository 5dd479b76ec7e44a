package io.coordination.journal;

/** The components of this package that all calls share. */
record JournalComponents(
        JournalContext context, Owner owner, Definitions definitions, AttemptCloser closings, Recovery recovery) {

    Journal journal() {
        return context.journal().get();
    }
}
