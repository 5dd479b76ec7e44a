package io.coordination.state;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of a write to a {@link SharedState}. The status is COMMITTED if the write succeeded, and the reason for
 * the failure otherwise. The cause is the exception, if any.
 */
record WriteOutcome(TransitionStatus status, @Nullable Throwable cause) {

    static final WriteOutcome WRITTEN = new WriteOutcome(TransitionStatus.COMMITTED, null);
    static final WriteOutcome CONFLICT = new WriteOutcome(TransitionStatus.CONFLICT, null);

    boolean isWritten() {
        return status == TransitionStatus.COMMITTED;
    }
}
