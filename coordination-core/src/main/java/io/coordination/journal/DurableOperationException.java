package io.coordination.journal;

import io.coordination.CoordinationException;
import io.coordination.Internal;
import io.coordination.runtime.LogText;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the journal rejects a call or a lock acquisition, or when an operation fails because of the journal even
 * though its body has returned.
 */
public class DurableOperationException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    /** The kinds of failure. */
    public enum Reason {
        /** The id belongs to a call with different arguments, or of another tenant or user. The body has not run. */
        OTHER_ARGUMENTS,
        /** Arguments or a result are too large or cannot be read back, or an operation has too many steps. */
        NOT_STORABLE,
        /**
         * The operation has already succeeded, but its result could not be stored or does not match the declared type.
         * The body has not run.
         */
        UNREADABLE_RESULT,
        /** An earlier operation with this id or lock could not be undone yet. The body has not run. */
        UNFINISHED,
        /** The journal did not respond. The operation has not succeeded, and is undone if it had begun. */
        JOURNAL_UNAVAILABLE,
        /**
         * The operation has not succeeded and is undone, because an instance took it over or its transaction was rolled
         * back.
         */
        ABORTED,
        /**
         * The database did not confirm that the success record was committed. The operation has either succeeded or
         * will be undone. Call it again with the same id to find out which.
         */
        OUTCOME_UNKNOWN
    }

    private final Reason reason;

    DurableOperationException(Reason reason, String message, @Nullable Throwable cause) {
        super(LogText.of(message), cause);
        this.reason = reason;
    }

    /** @hidden */
    @Internal
    protected DurableOperationException(DurableOperationException original, String message, @Nullable Throwable cause) {
        this(original.reason, message, cause);
    }

    static DurableOperationException unavailable(String consequence, RuntimeException failure) {
        return failure instanceof DurableOperationException existing
                ? existing
                : new DurableOperationException(
                        Reason.JOURNAL_UNAVAILABLE,
                        consequence + " because the journal of durable operations is unavailable."
                                + " See the cause for details, and retry when the journal is available.",
                        failure);
    }

    public Reason reason() {
        return reason;
    }
}
