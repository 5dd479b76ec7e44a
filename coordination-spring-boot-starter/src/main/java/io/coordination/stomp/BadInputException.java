package io.coordination.stomp;

import io.coordination.channel.Cause;

/** The other end sent something that is not allowed. Never leaves the package. */
final class BadInputException extends Exception {

    private static final long serialVersionUID = 1L;

    final Cause kind;
    final String reason;

    /** @param reason may contain any text of the other end */
    BadInputException(Cause kind, String reason) {
        super(Texts.reason(reason), null, false, false);
        this.kind = kind;
        this.reason = Texts.reason(reason);
    }

    static BadInputException malformed(String reason) {
        return new BadInputException(Cause.MALFORMED, reason);
    }
}
