package io.coordination.channel;

import io.coordination.CoordinationException;
import org.jspecify.annotations.Nullable;

/** Thrown when instances cannot communicate with the current configuration. */
public final class LinkException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message describes the problem and its remedy. */
    public LinkException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
