package io.coordination.causal;

import io.coordination.CoordinationException;
import io.coordination.Internal;
import org.jspecify.annotations.Nullable;

/** Thrown when a message is not published. */
public class MessageRefusedException extends CoordinationException {

    public enum Reason {
        /** Other instances are behind and did not catch up in time. */
        NO_ROOM,
        /** This instance has not joined yet, or is catching up. */
        NOT_JOINED,
        /** The message exceeds the maximum size. */
        TOO_LARGE,
        /** The payload cannot be serialized, or the topic has no name. */
        INVALID,
        /** The synchronizer is closed. */
        CLOSED,
        /** The message was to be published with a transaction that was rolled back. */
        ROLLED_BACK
    }

    private static final long serialVersionUID = 1;

    private final Reason reason;

    MessageRefusedException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** @hidden */
    @Internal
    protected MessageRefusedException(MessageRefusedException original, String message, @Nullable Throwable cause) {
        this(original.reason, message, cause);
    }

    public Reason reason() {
        return reason;
    }
}
