package io.coordination.state;

import io.coordination.CoordinationException;

/** Thrown when a shared state cannot be read. */
public final class SharedStateException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    SharedStateException(String message) {
        super(message, null);
    }

    SharedStateException(String message, Throwable cause) {
        super(message, cause);
    }
}
