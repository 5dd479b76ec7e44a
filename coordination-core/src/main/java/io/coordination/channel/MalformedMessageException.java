package io.coordination.channel;

/**
 * Thrown when bytes from another process are not a valid message for their destination. The bytes have had no effect.
 */
public final class MalformedMessageException extends Exception {

    private static final long serialVersionUID = 1L;

    /** Creates an exception without a stack trace, so that malformed input is cheap to reject. */
    public MalformedMessageException(String message) {
        super(message, null, false, false);
    }
}
