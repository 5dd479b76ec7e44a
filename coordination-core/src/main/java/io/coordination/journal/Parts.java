package io.coordination.journal;

/** The components of this package that all calls share. */
record Parts(JournalContext context, Owner owner, Definitions definitions, Closings closings, Recovery recovery) {

    Journal journal() {
        return context.journal().get();
    }
}
