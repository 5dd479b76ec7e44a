package io.coordination.journal;

/** The parts of this package that calls share. */
record Parts(JournalContext context, Owner owner, Definitions definitions, Closings closings, Recovery recovery) {

    Journal journal() {
        return context.journal().get();
    }
}
