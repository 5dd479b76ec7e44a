package io.coordination.journal;

import io.coordination.CoordinationException;
import io.coordination.runtime.LogText;
import org.jspecify.annotations.Nullable;

/** Thrown when the journal refuses a call or a lock, or decides against the outcome of a body. */
public final class DurableOperationException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    /** The kinds of failure. */
    public enum Reason {
        /** The id belongs to a call with other arguments. The body has not run. */
        OTHER_ARGUMENTS,
        /** Arguments or a result are too large or cannot be read back, or an operation has too many steps. */
        NOT_STORABLE,
        /** The operation has succeeded earlier, but its stored result does not fit the declared type. The body has not run. */
        UNREADABLE_RESULT,
        /** An earlier operation with this id or lock could not be undone yet. The work has not begun. */
        UNFINISHED,
        /** The journal did not answer. The operation has not succeeded, and is undone if it had begun. */
        JOURNAL_UNAVAILABLE,
        /** The operation has not succeeded, and is undone: an instance has taken it over, or its transaction was rolled back. */
        ABORTED,
        /** The database has not confirmed the success. The operation has either succeeded or is undone; a call with the same id finds out. */
        OUTCOME_UNKNOWN
    }

    private final Reason reason;

    DurableOperationException(Reason reason, String message, @Nullable Throwable cause) {
        super(LogText.of(message), cause);
        this.reason = reason;
    }

    static DurableOperationException unavailable(String consequence, RuntimeException failure) {
        return failure instanceof DurableOperationException known
                ? known
                : new DurableOperationException(
                        Reason.JOURNAL_UNAVAILABLE,
                        consequence
                                + ", as the journal of durable operations is unavailable. The cause says why. Try again when it is available.",
                        failure);
    }

    public Reason reason() {
        return reason;
    }
}
