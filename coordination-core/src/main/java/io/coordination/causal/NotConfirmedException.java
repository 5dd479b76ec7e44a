package io.coordination.causal;

import io.coordination.CoordinationException;

/** A message was published, but not confirmed by all processes in time. It is still sent to the others. */
public final class NotConfirmedException extends CoordinationException {

    private static final long serialVersionUID = 1;

    private final transient MessageId message;

    /** Takes the rest of a sentence that begins with the message. */
    public NotConfirmedException(MessageId message, String problem) {
        super("The message " + message + " " + problem, null);
        this.message = message;
    }

    public MessageId message() {
        return message;
    }
}
