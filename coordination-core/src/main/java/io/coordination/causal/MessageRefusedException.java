package io.coordination.causal;

import io.coordination.CoordinationException;
import org.jspecify.annotations.Nullable;

/** A message was not published. */
public final class MessageRefusedException extends CoordinationException {

    public enum Reason {
        /** Others are behind, and did not catch up in time. */
        NO_ROOM,
        /** This process has not begun to take part, or catches up. */
        NOT_JOINED,
        /** It is larger than a message can be. */
        TOO_LARGE,
        /** Its payload cannot be written, or its topic has no name. */
        INVALID,
        /** The synchronizer is closed. */
        CLOSED,
        /** It was to leave with a transaction, which was rolled back. */
        ROLLED_BACK
    }

    private static final long serialVersionUID = 1;

    private final Reason reason;

    MessageRefusedException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
