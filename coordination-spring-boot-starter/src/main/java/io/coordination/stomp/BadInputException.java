package io.coordination.stomp;

import io.coordination.channel.Cause;

/** Signals that the remote end sent invalid input. Never thrown outside this package. */
final class BadInputException extends Exception {

    private static final long serialVersionUID = 1L;

    final Cause kind;
    final String reason;

    /** @param reason may contain arbitrary text from the remote end */
    BadInputException(Cause kind, String reason) {
        super(TextSanitizer.sanitizeReason(reason), null, false, false);
        this.kind = kind;
        this.reason = TextSanitizer.sanitizeReason(reason);
    }

    static BadInputException malformed(String reason) {
        return new BadInputException(Cause.MALFORMED, reason);
    }
}
