package io.coordination.operation;

import org.jspecify.annotations.Nullable;

/**
 * How an attempt has ended. The journal, the rollback, the caller's result and the locks all follow this value.
 *
 * @param failure null only if the attempt has succeeded
 */
record AttemptOutcome(
        Kind kind,
        BodyOutcome body,
        @Nullable Object value,
        @Nullable Throwable failure) {

    enum Kind {
        SUCCEEDED,
        /** The body has returned, but its transaction was rolled back. The caller gets the value, and the rollback runs. */
        DISCARDED,
        FAILED,
        /** The caller gets the failure, but the work may be committed. It is neither undone nor retried. */
        IN_DOUBT
    }

    /** Returns the outcome after an interceptor has recorded it, or has failed to do so. */
    AttemptOutcome withFailure(@Nullable Throwable recorded) {
        return recorded == failure ? this : new AttemptOutcome(Kind.FAILED, body, value, recorded);
    }

    /** Returns the exception for the caller, or null if the caller gets the value. */
    @Nullable
    Throwable thrown() {
        return kind == Kind.DISCARDED ? null : failure;
    }
}
