package io.coordination;

import org.jspecify.annotations.Nullable;

/**
 * Base class of the exceptions that this library throws. Each message states what happened, which name it concerns, and
 * what to do.
 */
public abstract class CoordinationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message and an optional cause.
     *
     * @param message what happened, and what to do
     * @param cause the cause, or {@code null} if there is none
     */
    protected CoordinationException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
