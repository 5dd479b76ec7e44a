package io.coordination.work.internal;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if this version of the application cannot read a value without losing or inventing a part of it, although
 * another version may. The message names the field and the remedy, and contains no stored value.
 */
public final class IncompatibleValueException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    public IncompatibleValueException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
