package io.coordination.journal;

import org.jspecify.annotations.Nullable;

/** A write to one step. A step that no longer exists is left out. */
public record Change(Intent step, Kind kind) {

    /** The writes. All but the first also remove the step from its locks. */
    public enum Kind {
        /** Its rollback has run, and is not needed again. Unless it is a root, its operation id is free. */
        UNDONE,
        /** Closes it. It keeps its operation id and its end until the end of the retention. */
        KEEP,
        /** As {@link #KEEP}, and its operation id is free. */
        KEEP_WITHOUT_ID,
        /** Deletes it, with its end. */
        DELETE
    }

    static Change closing(Intent step, @Nullable End verdict) {
        return new Change(step, verdict != null && verdict.keeps(step.id()) ? Kind.KEEP : Kind.KEEP_WITHOUT_ID);
    }
}
