package io.coordination.causal;

import io.coordination.CoordinationException;

/**
 * Thrown when a message was published but not confirmed by all processes in time. The message is still sent to the
 * remaining processes.
 */
public final class NotConfirmedException extends CoordinationException {

    private static final long serialVersionUID = 1;

    private final transient MessageId message;

    /** Creates an exception. {@code problem} completes a sentence that starts with "The message" and the message id. */
    public NotConfirmedException(MessageId message, String problem) {
        super("The message " + message + " " + problem, null);
        this.message = message;
    }

    public MessageId message() {
        return message;
    }
}
