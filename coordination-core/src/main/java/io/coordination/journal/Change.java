package io.coordination.journal;

import io.coordination.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A write to one step of a durable operation in the journal. It is skipped if the step no longer exists.
 *
 * @hidden
 */
@Internal
public record Change(Intent step, Kind kind) {

    /**
     * The kinds of change. All except {@link #UNDONE} also detach the step from its locks.
     *
     * @hidden
     */
    public enum Kind {
        /**
         * The step's rollback has run, or must not run. Unless the step is a root, its operation id is released.
         */
        UNDONE,
        /** Closes the step. It keeps its operation id and its end record until the retention period expires. */
        KEEP,
        /** Like {@link #KEEP}, but releases the operation id. */
        KEEP_WITHOUT_ID,
        /** Deletes the step and its end record. */
        DELETE
    }

    static Change forClose(Intent step, @Nullable End verdict) {
        return new Change(step, verdict != null && verdict.isStepKept(step.id()) ? Kind.KEEP : Kind.KEEP_WITHOUT_ID);
    }
}
